package io.jofka.node.admin.kafka;

import io.jofka.node.common.Outcome;
import io.jofka.node.controller.ClusterAdmin;
import io.jofka.node.controller.ClusterAdmin.Move;
import io.jofka.node.controller.ClusterAdmin.PartitionRef;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.AdminHandling;
import io.jofka.node.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignablePartition;
import org.apache.kafka.common.message.AlterPartitionReassignmentsRequestData.ReassignableTopic;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignablePartitionResponse;
import org.apache.kafka.common.message.AlterPartitionReassignmentsResponseData.ReassignableTopicResponse;
import org.apache.kafka.common.protocol.Errors;

/** AlterPartitionReassignments: starts or cancels replica moves (KIP-455). */
record AlterPartitionReassignmentsHandler(ClusterAdmin cluster, MetadataImages images, KafkaLimits limits) {
    HandlerReply handle(AlterPartitionReassignmentsRequestData request, RequestContext call) {
        AlterPartitionReassignmentsResponseData response = new AlterPartitionReassignmentsResponseData()
                .setErrorMessage(null)
                .setAllowReplicationFactorChange(request.allowReplicationFactorChange());
        // a move that is repeated in the request is carried out once, and each mention gets its outcome
        Map<Move, List<ReassignablePartitionResponse>> moves = new LinkedHashMap<>();
        for (ReassignableTopic topic : request.topics()) {
            ReassignableTopicResponse results = new ReassignableTopicResponse().setName(topic.name());
            response.responses().add(results);
            for (ReassignablePartition partition : topic.partitions()) {
                ReassignablePartitionResponse result = new ReassignablePartitionResponse()
                        .setPartitionIndex(partition.partitionIndex())
                        .setErrorMessage(null);
                results.partitions().add(result);
                Move move = new Move(
                        new PartitionRef(topic.name(), partition.partitionIndex()),
                        Optional.ofNullable(partition.replicas()).map(List::copyOf));
                if (!request.allowReplicationFactorChange() && changesFactor(move)) {
                    reject(move, result);
                } else {
                    moves.computeIfAbsent(move, _ -> new ArrayList<>()).add(result);
                }
            }
        }
        int timeoutMs = AdminHandling.timeout(request.timeoutMs(), limits.adminTimeoutMs());
        return new HandlerReply.Later(cluster.moveReplicas(List.copyOf(moves.keySet()), false, timeoutMs)
                .thenApply(answer -> {
                    Iterator<Outcome<List<Integer>>> outcomes =
                            answer.outcomes().iterator();
                    moves.values()
                            .forEach(results -> AdminHandling.report(
                                    outcomes.next(),
                                    _ -> {},
                                    (error, message) -> results.forEach(result ->
                                            result.setErrorCode(error.code()).setErrorMessage(message))));
                    return new HandlerReply.Now(response);
                }));
    }

    /** As in Kafka, an unknown node is reported in preference to a changed replication factor. */
    private void reject(Move move, ReassignablePartitionResponse result) {
        move.target().orElseThrow().stream()
                .filter(node -> images.current().node(node).isEmpty())
                .findFirst()
                .ifPresentOrElse(
                        node -> result.setErrorCode(Errors.INVALID_REPLICA_ASSIGNMENT.code())
                                .setErrorMessage("there is no node " + node),
                        () -> result.setErrorCode(Errors.INVALID_REPLICATION_FACTOR.code())
                                .setErrorMessage("the request does not allow a change of the replication factor"));
    }

    private boolean changesFactor(Move move) {
        return move.target().isPresent()
                && images.current()
                        .topic(move.partitionRef().topic())
                        .flatMap(topic -> topic.partition(move.partitionRef().partition()))
                        .filter(partition -> originalReplicaCount(partition)
                                != move.target().get().size())
                        .isPresent();
    }

    private static int originalReplicaCount(PartitionImage partition) {
        return partition.replicas().size() - partition.adding().size();
    }
}
