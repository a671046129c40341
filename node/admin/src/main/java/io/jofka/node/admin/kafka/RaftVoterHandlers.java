package io.jofka.node.admin.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.QuorumAdmin;
import io.jofka.node.controller.QuorumAdmin.ChangeResult;
import io.jofka.node.controller.QuorumAdmin.Quorum;
import io.jofka.node.controller.QuorumAdmin.Voter;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.KafkaErrors;
import io.jofka.node.kafka.handler.TopicIds;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.AddRaftVoterRequestData;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterRequestData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * AddRaftVoter and RemoveRaftVoter (KIP-853). A voter is identified by its node id and the id of its metadata
 * directory.
 */
record RaftVoterHandlers(QuorumAdmin quorum, MetadataImages images) {
    private record Problem(Errors error, @Nullable String message) {
        static final Problem NONE = new Problem(Errors.NONE, null);
    }

    HandlerReply add(AddRaftVoterRequestData request, RequestContext call) {
        return new HandlerReply.Later(change(request.clusterId(), request.voterId(), request.voterDirectoryId(), true)
                .thenApply(problem -> new HandlerReply.Now(new AddRaftVoterResponseData()
                        .setErrorCode(problem.error().code())
                        .setErrorMessage(problem.message()))));
    }

    HandlerReply remove(RemoveRaftVoterRequestData request, RequestContext call) {
        return new HandlerReply.Later(change(request.clusterId(), request.voterId(), request.voterDirectoryId(), false)
                .thenApply(problem -> new HandlerReply.Now(new RemoveRaftVoterResponseData()
                        .setErrorCode(problem.error().code())
                        .setErrorMessage(problem.message()))));
    }

    private CompletableFuture<Problem> change(@Nullable String clusterId, int node, Uuid directory, boolean votes) {
        String known = images.current().clusterId();
        if (clusterId != null && !clusterId.equals(known)) {
            return CompletableFuture.completedFuture(
                    new Problem(Errors.INCONSISTENT_CLUSTER_ID, "The cluster id is " + known + "."));
        }
        if (node < 0 || directory.equals(Uuid.ZERO_UUID)) {
            return CompletableFuture.completedFuture(
                    new Problem(Errors.INVALID_REQUEST, "A voter needs a node id and a directory id."));
        }
        if (quorum.controllers().listed().size() == 1
                && images.current().nodes().size() == 1) {
            // the answer of a Kafka whose quorum is static
            return CompletableFuture.completedFuture(new Problem(
                    Errors.UNSUPPORTED_VERSION, "This node is alone. List more controllers in server.cluster.peers."));
        }
        return change(node, directory, votes);
    }

    private CompletableFuture<Problem> change(int node, Uuid directory, boolean votes) {
        return quorum.quorum()
                .thenCompose(seen -> problem(seen, node, directory, votes)
                        .map(CompletableFuture::completedFuture)
                        .orElseGet(() -> quorum.setVoter(node, votes, false).thenApply(RaftVoterHandlers::problem)));
    }

    private static Optional<Problem> problem(Quorum seen, int node, Uuid directory, boolean votes) {
        boolean voter = has(seen.voters(), node, directory);
        if (votes) {
            return voter
                    ? Optional.of(new Problem(Errors.DUPLICATE_VOTER, "Node " + node + " is already a voter."))
                    : has(seen.observers(), node, directory)
                            ? Optional.empty()
                            : Optional.of(new Problem(
                                    Errors.INVALID_REQUEST,
                                    "Node " + node + " is not an observer with directory id " + directory + "."));
        }
        return voter
                ? Optional.empty()
                : Optional.of(new Problem(
                        Errors.VOTER_NOT_FOUND,
                        "Node " + node + " is not a voter with directory id " + directory + "."));
    }

    private static boolean has(List<Voter> nodes, int node, Uuid directory) {
        String id = TopicIds.of(directory).toString();
        return nodes.stream()
                .anyMatch(one -> one.nodeId() == node && one.directoryId().equals(id));
    }

    private static Problem problem(ChangeResult handled) {
        return switch (handled) {
            case ChangeResult.Done _ -> Problem.NONE;
            case ChangeResult.Rejected(Fault fault, String detail, String _) ->
                new Problem(KafkaErrors.forAdmin(fault), detail);
        };
    }
}
