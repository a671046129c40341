package io.jofka.node.consensus;

import java.util.UUID;

/**
 * Identifies a replica of the metadata log. A folder that replaces a lost one is another replica (KIP-853).
 *
 * @param lineage 0, or the time in ms of the last {@link QuorumReset} of the cluster
 */
record ReplicaIdentity(String clusterId, long lineage, UUID directoryId) {
    /** The engine refuses messages with another cluster id, and so those of another lineage. */
    String engineClusterId() {
        return lineage == 0 ? clusterId : clusterId + "/" + lineage;
    }
}
