package io.jofka.node.consensus;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.common.Network;
import io.jofka.node.consensus.proto.VoterDetails;
import java.nio.ByteBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import org.jspecify.annotations.Nullable;

/**
 * What a node knows about the quorum and its history. A node with an empty folder asks for it, because it cannot
 * distinguish its first start from the loss of its disk; the leader asks before it adds a voter.
 *
 * @param term latest Raft term known to the node
 * @param leader the leader of that term known to the node; -1 if none
 * @param logEnd its log end offset, exclusive
 */
record VoterHistory(Past past, int term, int leader, long logEnd, Details details) {
    private static final int SIZE = 1 + 2 * Integer.BYTES + Long.BYTES;
    private static final int REQUEST_MS = 1_000;

    enum Past {
        /** The log is empty: the node has acknowledged nothing. */
        NONE(0),
        /** The node votes, and its log has records. */
        HISTORY(1),
        /** The cluster has a history, but this folder does not vote, and cannot say what its node has acknowledged. */
        LOST(2);

        private final int code;

        Past(int code) {
            this.code = code;
        }
    }

    /**
     * @param listed the controllers in the node's settings
     * @param voters directory ids by node, from the last voter record of its log
     */
    record Details(long lineage, UUID directoryId, List<Integer> listed, Map<Integer, UUID> voters) {}

    /** This node's answer; throws while it is unknown. {@code running} is null when no engine is running. */
    static VoterHistory of(
            MetadataDirectory.Membership membership,
            ReplicaIdentity own,
            RaftConfig config,
            @Nullable RaftReplica running) {
        if (running != null) {
            return running.history();
        }
        if (membership.canStartWithoutRecovery()) {
            throw new IllegalStateException("the metadata log is not running");
        }
        Past past = membership == MetadataDirectory.Membership.NEW ? Past.NONE : Past.LOST;
        return new VoterHistory(
                past, 0, -1, 0, new Details(own.lineage(), own.directoryId(), config.voters(), Map.of()));
    }

    /** Completes with the answers that have arrived within a second; never fails. */
    static CompletableFuture<Map<Integer, VoterHistory>> request(Network net, Collection<Integer> nodes) {
        Map<Integer, VoterHistory> responses = new ConcurrentSkipListMap<>();
        // a node of version 0.1.0 leaves out the details if the request is empty
        return CompletableFuture.allOf(nodes.stream()
                        .map(node -> net.call(node, Network.Call.VOTER_HISTORY, new byte[] {1}, REQUEST_MS)
                                .thenAccept(bytes -> responses.put(node, of(bytes))))
                        .toArray(CompletableFuture<?>[]::new))
                .handle((_, _) -> responses);
    }

    /** Whether the cluster has a history, and this node knows its lineage. */
    boolean hasMetadata() {
        return past != Past.NONE && !details.voters().isEmpty();
    }

    /** Whether this node is the only voter of its log, and the other node's voters have it with another directory: two clusters with one id. */
    boolean isBootstrappedSeparately(int self, VoterHistory other) {
        Map<Integer, UUID> ours = details.voters();
        UUID theirs = other.details.voters().get(self);
        return ours.keySet().equals(Set.of(self))
                && lineage() == other.lineage()
                && theirs != null
                && !theirs.equals(ours.get(self));
    }

    long lineage() {
        return details.lineage();
    }

    byte[] encodeResponse() {
        byte[] more = encode(details);
        return ByteBuffer.allocate(SIZE + more.length)
                .put((byte) past.code)
                .putInt(term)
                .putInt(leader)
                .putLong(logEnd)
                .put(more)
                .array();
    }

    private static byte[] encode(Details details) {
        VoterDetails.Builder message = VoterDetails.newBuilder()
                .setLineage(details.lineage())
                .setDirectoryId(details.directoryId().toString())
                .addAllListed(details.listed());
        details.voters().forEach((node, directory) -> message.putVoters(node, directory.toString()));
        return message.build().toByteArray();
    }

    /** @throws IllegalArgumentException if the bytes are not valid */
    static VoterHistory of(byte[] bytes) {
        for (Past past : Past.values()) {
            if (bytes.length >= SIZE && bytes[0] == past.code) {
                ByteBuffer rest = ByteBuffer.wrap(bytes).position(1);
                return new VoterHistory(past, rest.getInt(), rest.getInt(), rest.getLong(), decode(rest));
            }
        }
        throw new IllegalArgumentException("invalid voter history");
    }

    private static Details decode(ByteBuffer rest) {
        try {
            VoterDetails message = VoterDetails.parseFrom(rest);
            Map<Integer, UUID> voters = new TreeMap<>();
            message.getVotersMap().forEach((node, directory) -> voters.put(node, UUID.fromString(directory)));
            return new Details(
                    message.getLineage(), UUID.fromString(message.getDirectoryId()), message.getListedList(), voters);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("invalid voter history", e);
        }
    }
}
