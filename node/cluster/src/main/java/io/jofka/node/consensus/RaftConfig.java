package io.jofka.node.consensus;

import java.nio.file.Path;
import java.util.List;

/**
 * Settings of a node's metadata log.
 *
 * @param directory the metadata folder; created and formatted if it does not exist
 * @param nodeId id of this node, 0 or more; cannot change after the first start
 * @param clusterId id of the cluster, the same on all nodes; empty for a single node, which generates one
 * @param voters the listed controllers, in ascending order: the first voters of a new cluster, and later those that are to
 *     become voters. The log says who votes
 * @param electionMs election timeout, 50 ms or more
 * @param fetchMs fetch timeout, 50 ms or more
 * @param segmentBytes size at which a new segment is rolled, 8 MiB or more
 */
public record RaftConfig(
        Path directory,
        int nodeId,
        String clusterId,
        List<Integer> voters,
        int electionMs,
        int fetchMs,
        int segmentBytes) {
    /** Leaves room to add replacements to five voters before the old ones are removed. */
    public static final int MAX_VOTERS = 7;

    private static final int MIN_SEGMENT_BYTES = 8 << 20;

    public RaftConfig {
        voters = List.copyOf(voters);
        if (nodeId < 0 || electionMs < 50 || fetchMs < 50 || segmentBytes < MIN_SEGMENT_BYTES || voters.isEmpty()) {
            throw new IllegalArgumentException("Raft configuration out of range");
        }
        if (clusterId.isEmpty() && !voters.equals(List.of(nodeId))) {
            throw new IllegalArgumentException("a cluster of several nodes needs a cluster id");
        }
    }

    public static RaftConfig defaults(Path directory, int nodeId) {
        return new RaftConfig(directory, nodeId, "", List.of(nodeId), 1_000, 2_000, MIN_SEGMENT_BYTES);
    }

    boolean isVoter() {
        return voters.contains(nodeId);
    }

    /** Whether this node is the only voter. */
    boolean isOnlyVoter() {
        return voters.equals(List.of(nodeId));
    }

    List<Integer> otherVoters() {
        return voters.stream().filter(node -> node != nodeId).toList();
    }
}
