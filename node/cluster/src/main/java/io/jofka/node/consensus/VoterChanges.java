package io.jofka.node.consensus;

import io.jofka.node.consensus.MetadataLog.VoterChange;
import io.jofka.node.consensus.MetadataLog.VoterOutcome;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.ReplicaKey;

/** Changes voters with the engine's own messages (KIP-853). Thread-safe. */
final class VoterChanges {
    /** How long the engine waits for the previous change and for the commit. */
    private static final int TIMEOUT_MS = 5_000;

    private static final System.Logger LOGGER = System.getLogger(VoterChanges.class.getName());

    private VoterChanges() {}

    static CompletableFuture<VoterOutcome> submit(RaftReplica replica, VoterChange change) {
        ApiMessage request = request(replica.identity().engineClusterId(), change);
        return replica.receive(RaftWire.request(request))
                .thenApply(bytes -> outcome(RaftWire.readResponse(request.apiKey(), bytes)))
                // an engine that stops or restarts does not respond
                .completeOnTimeout(VoterOutcome.UNKNOWN, TIMEOUT_MS + 500L, TimeUnit.MILLISECONDS);
    }

    static ApiMessage request(String clusterId, VoterChange change) {
        ReplicaKey key = ReplicaKey.of(change.node(), RaftEngine.uuid(change.directoryId()));
        return change.adds()
                ? RaftUtil.addVoterRequest(clusterId, TIMEOUT_MS, key, VoterDirectory.endpoints(change.node()), true)
                : RaftUtil.removeVoterRequest(clusterId, key);
    }

    static VoterOutcome outcome(ApiMessage response) {
        return switch (response) {
            case AddRaftVoterResponseData added -> outcome(added.errorCode(), added.errorMessage());
            case RemoveRaftVoterResponseData removed -> outcome(removed.errorCode(), removed.errorMessage());
            default -> VoterOutcome.UNKNOWN;
        };
    }

    private static VoterOutcome outcome(short code, String message) {
        Errors error = Errors.forCode(code);
        if (error != Errors.NONE) {
            LOGGER.log(System.Logger.Level.INFO, "the voter change failed with {0}: {1}", error, message);
        }
        return switch (error) {
            case NONE -> VoterOutcome.DONE;
            case NOT_LEADER_OR_FOLLOWER, FENCED_LEADER_EPOCH -> VoterOutcome.NOT_LEADER;
            case INVALID_REQUEST, UNSUPPORTED_VERSION -> VoterOutcome.NO_CONTROLLER;
            default -> VoterOutcome.UNKNOWN;
        };
    }
}
