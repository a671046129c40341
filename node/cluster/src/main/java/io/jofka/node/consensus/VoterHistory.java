package io.jofka.node.consensus;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What a voter knows about the cluster's history. A voter with an empty folder asks for it, because it cannot
 * distinguish its first start from the loss of its disk.
 *
 * @param term latest Raft term known to the voter
 * @param leader the leader of that term known to the voter; -1 if none
 * @param logEnd its log end offset, exclusive
 */
record VoterHistory(Past past, int term, int leader, long logEnd) {
    private static final int SIZE = 1 + 2 * Integer.BYTES + Long.BYTES;

    enum Past {
        /** The log is empty: the voter has acknowledged nothing. */
        NONE(0),
        /** The log has records. */
        HISTORY(1),
        /** The voter has lost its folder and does not know what it has acknowledged. */
        LOST(2);

        private final int code;

        Past(int code) {
            this.code = code;
        }
    }

    /** This node's answer; throws while it is unknown. {@code running} is null when no engine is running. */
    static VoterHistory of(MetadataFolder.Membership membership, boolean isVoter, @Nullable RaftReplica running) {
        if (membership == MetadataFolder.Membership.LOST || membership == MetadataFolder.Membership.GUEST || !isVoter) {
            return new VoterHistory(Past.LOST, 0, -1, 0);
        }
        if (running != null) {
            return running.history();
        }
        if (membership == MetadataFolder.Membership.SETTLED) {
            throw new IllegalStateException("the metadata log is not running");
        }
        return new VoterHistory(Past.NONE, 0, -1, 0);
    }

    byte[] toBytes() {
        return ByteBuffer.allocate(SIZE)
                .put((byte) past.code)
                .putInt(term)
                .putInt(leader)
                .putLong(logEnd)
                .array();
    }

    /** @throws IllegalArgumentException if the bytes are not valid */
    static VoterHistory of(byte[] bytes) {
        for (Past past : Past.values()) {
            if (bytes.length == SIZE && bytes[0] == past.code) {
                ByteBuffer rest = ByteBuffer.wrap(bytes, 1, SIZE - 1);
                return new VoterHistory(past, rest.getInt(), rest.getInt(), rest.getLong());
            }
        }
        throw new IllegalArgumentException("invalid voter history");
    }
}
