package io.jofka.sdk.admin;

import static io.jofka.sdk.admin.AdminRequests.path;

import io.jofka.api.model.MetadataLevel;
import io.jofka.api.model.RaftSnapshot;
import io.jofka.api.model.RaftStatus;
import io.jofka.api.model.TransferSpec;

/** The quorum that keeps the metadata log. See {@link Admin} for what all calls have in common. */
public final class QuorumAdmin {
    private final AdminRequests calls;

    QuorumAdmin(AdminRequests calls) {
        this.calls = calls;
    }

    /** Returns the state of the quorum, as seen by the node that responds. */
    public RaftStatus get() {
        return calls.get(RaftStatus.class, "/raft");
    }

    /** Writes a metadata snapshot now. */
    public RaftSnapshot createSnapshot() {
        return calls.sendIdempotent(RaftSnapshot.class, "POST", "/raft/snapshots", null);
    }

    /**
     * Lets the cluster use the metadata formats of this version, after which no node can go back to an earlier one.
     * Returns the new level of the metadata.
     */
    public int finishUpgrade() {
        return calls.sendIdempotent(MetadataLevel.class, "POST", "/raft/finish-upgrade", null)
                .level();
    }

    /** Transfers leadership of the quorum to another voter. Returns when that voter leads. */
    public RaftStatus transferLeadership(int node) {
        return calls.change(RaftStatus.class, "POST", "/raft/transfer-leadership", new TransferSpec(node));
    }

    /** Adds a controller to the voters. */
    public RaftStatus addVoter(int node) {
        return calls.change(RaftStatus.class, "POST", path("/raft/voters/{}", node), null);
    }

    /** Removes a controller from the voters. */
    public RaftStatus removeVoter(int node) {
        return calls.change(RaftStatus.class, "DELETE", path("/raft/voters/{}", node), null);
    }
}
