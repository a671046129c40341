package io.jofka.node.admin.kafka;

import io.jofka.node.broker.LeaderElections;
import io.jofka.node.broker.LeaderElections.Elected;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.ClusterAdmin.ElectionRequest;
import io.jofka.node.controller.ClusterAdmin.PartitionRef;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.AdminHandling;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders.Election;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.apache.kafka.common.message.ElectLeadersRequestData;
import org.apache.kafka.common.message.ElectLeadersResponseData;
import org.apache.kafka.common.message.ElectLeadersResponseData.PartitionResult;
import org.apache.kafka.common.message.ElectLeadersResponseData.ReplicaElectionResult;
import org.apache.kafka.common.protocol.Errors;

/** ElectLeaders: preferred elections (KIP-183), or unclean ones, which accept data loss (KIP-460). */
record ElectLeadersHandler(LeaderElections elections, MetadataImages images, KafkaLimits limits) {
    private static final byte PREFERRED = 0;
    private static final byte UNCLEAN = 1;

    HandlerReply handle(ElectLeadersRequestData request, RequestContext call) {
        boolean all = request.topicPartitions() == null;
        Map<String, ReplicaElectionResult> topics = new LinkedHashMap<>();
        List<PartitionRef> named = new ArrayList<>();
        if (all) {
            images.current().topics().forEach(topic -> results(topics, topic.name()));
        } else {
            for (var topic : request.topicPartitions()) {
                results(topics, topic.topic());
                topic.partitions().forEach(partition -> named.add(new PartitionRef(topic.topic(), partition)));
            }
        }
        ElectLeadersResponseData response = new ElectLeadersResponseData();
        if (request.electionType() != PREFERRED && request.electionType() != UNCLEAN) {
            short invalid = Errors.INVALID_REQUEST.code();
            named.forEach(partitionId -> results(topics, partitionId.topic())
                    .add(new PartitionResult()
                            .setPartitionId(partitionId.partition())
                            .setErrorCode(invalid)));
            return new HandlerReply.Now(
                    response.setErrorCode(invalid).setReplicaElectionResults(List.copyOf(topics.values())));
        }
        Election kind = request.electionType() == UNCLEAN ? Election.UNCLEAN : Election.PREFERRED;
        List<PartitionRef> partitionIds = all
                ? elections.partitionsNeedingElection(kind)
                : named.stream().distinct().toList();
        int timeoutMs = AdminHandling.timeout(request.timeoutMs(), limits.adminTimeoutMs());
        List<ElectionRequest> electionRequests = partitionIds.stream()
                .map(partitionId -> new ElectionRequest(partitionId, -1))
                .toList();
        return new HandlerReply.Later(elections
                .elect(kind, electionRequests, false, timeoutMs)
                .thenApply(answer -> {
                    Map<PartitionRef, Outcome<Elected>> outcomes = new HashMap<>();
                    for (int i = 0; i < partitionIds.size(); i++) {
                        outcomes.put(partitionIds.get(i), answer.outcomes().get(i));
                    }
                    for (PartitionRef partitionId : all ? partitionIds : named) {
                        PartitionResult result = result(partitionId, Objects.requireNonNull(outcomes.get(partitionId)));
                        // if the client named no partitions, those that need no election are omitted, as in Kafka
                        if (!all || result.errorCode() != Errors.ELECTION_NOT_NEEDED.code()) {
                            results(topics, partitionId.topic()).add(result);
                        }
                    }
                    return new HandlerReply.Now(response.setReplicaElectionResults(List.copyOf(topics.values())));
                }));
    }

    private static List<PartitionResult> results(Map<String, ReplicaElectionResult> topics, String topic) {
        return topics.computeIfAbsent(topic, name -> new ReplicaElectionResult().setTopic(name))
                .partitionResult();
    }

    private static PartitionResult result(PartitionRef partitionId, Outcome<Elected> outcome) {
        PartitionResult result = new PartitionResult().setPartitionId(partitionId.partition());
        AdminHandling.report(
                outcome,
                _ -> {},
                (error, message) -> result.setErrorCode(error.code()).setErrorMessage(message));
        return result;
    }
}
