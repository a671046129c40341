package io.jofka.node.consensus;

import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.feature.SupportedVersionRange;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.network.ListenerName;
import org.apache.kafka.common.utils.Time;
import org.apache.kafka.raft.Endpoints;
import org.apache.kafka.raft.KafkaRaftClient;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;
import org.apache.kafka.server.common.KRaftVersion;
import org.apache.kafka.snapshot.RawSnapshotWriter;
import org.apache.kafka.snapshot.RecordsSnapshotWriter;

/**
 * Converts voters to the engine's format. The engine requires an address for every node but never connects to it:
 * messages are sent by node id, so the address only encodes the id.
 */
final class VoterDirectory {
    static final ListenerName LISTENER = new ListenerName("PEER");
    private static final String HOST = "node-";
    private static final int VOTERS_BYTES = 1_024;

    private VoterDirectory() {}

    static InetSocketAddress address(int node) {
        return InetSocketAddress.createUnresolved(HOST + node, 1);
    }

    /**
     * Node id of a destination. Bootstrap voters have no valid id in the engine, so theirs is taken from the host name.
     */
    static int id(Node destination) {
        return destination.id() >= 0
                ? destination.id()
                : Integer.parseInt(destination.host().substring(HOST.length()));
    }

    static Endpoints endpoints(int node) {
        return Endpoints.fromInetSocketAddresses(java.util.Map.of(LISTENER, address(node)));
    }

    static SupportedVersionRange versions() {
        return new SupportedVersionRange((short) 0, KRaftVersion.LATEST_PRODUCTION.featureLevel());
    }

    /** This node's answer when asked whether it can become a voter (KIP-853); without a supported version it cannot. */
    static ApiVersionsResponseData apiVersions(boolean mayJoin) {
        ApiVersionsResponseData response = new ApiVersionsResponseData();
        if (!mayJoin) {
            return response;
        }
        response.supportedFeatures()
                .add(new ApiVersionsResponseData.SupportedFeatureKey()
                        .setName(KRaftVersion.FEATURE_NAME)
                        .setMinVersion(versions().min())
                        .setMaxVersion(versions().max()));
        return response;
    }

    /** The directory id of a voter, derived from the cluster and node ids so that all nodes know it without asking. */
    static UUID directoryId(String clusterId, int node) {
        return UUID.nameUUIDFromBytes((clusterId + "/" + node).getBytes(StandardCharsets.UTF_8));
    }

    /** The initial voters of a new cluster, as seen by the node that owns the given folder. */
    static VoterSet voters(List<Integer> voters, String clusterId, int ownNode, UUID ownDirectory) {
        return VoterSet.fromMap(voters.stream()
                .collect(Collectors.toMap(
                        node -> node,
                        node -> voter(node, node == ownNode ? ownDirectory : directoryId(clusterId, node)))));
    }

    static VoterSet.VoterNode voter(int node, UUID directory) {
        return VoterSet.VoterNode.of(ReplicaKey.of(node, RaftEngine.uuid(directory)), endpoints(node), versions());
    }

    /** Writes the first snapshot of a new log. */
    static void write(VoterSet voters, RawSnapshotWriter checkpoint) {
        write(voters, checkpoint, Collections.emptyIterator());
    }

    /** Writes a snapshot without a running engine. */
    static void write(VoterSet voters, RawSnapshotWriter checkpoint, Iterator<byte[]> records) {
        try (RecordsSnapshotWriter<byte[]> writer = new RecordsSnapshotWriter.Builder()
                .setTime(Time.SYSTEM)
                .setMaxBatchSizeBytes(records.hasNext() ? KafkaRaftClient.MAX_BATCH_SIZE_BYTES : VOTERS_BYTES)
                .setKraftVersion(KRaftVersion.KRAFT_VERSION_1)
                .setVoterSet(Optional.of(voters))
                .setRawSnapshotWriter(checkpoint)
                .build(new ByteSerde())) {
            RaftReplica.writeAll(writer, records);
        }
    }

    static List<InetSocketAddress> bootstrap(RaftConfig config) {
        return config.voters().stream().map(VoterDirectory::address).toList();
    }
}
