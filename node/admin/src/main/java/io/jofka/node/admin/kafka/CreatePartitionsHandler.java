package io.jofka.node.admin.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.controller.TopicAdmin.ExpandedTopic;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.AdminHandling;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
import io.jofka.node.metadata.MetadataLimits;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.message.CreatePartitionsRequestData;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsAssignment;
import org.apache.kafka.common.message.CreatePartitionsRequestData.CreatePartitionsTopic;
import org.apache.kafka.common.message.CreatePartitionsResponseData;
import org.apache.kafka.common.message.CreatePartitionsResponseData.CreatePartitionsTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** CreatePartitions: adds partitions to topics (KIP-195). */
record CreatePartitionsHandler(TopicAdmin topics, MetadataImages images, KafkaLimits limits) {
    HandlerReply handle(CreatePartitionsRequestData request, RequestContext call) {
        CreatePartitionsResponseData response = new CreatePartitionsResponseData();
        List<PartitionIncrease> growths = new ArrayList<>();
        Set<String> names = new HashSet<>();
        Set<String> repeated = new HashSet<>();
        request.topics().stream()
                .map(CreatePartitionsTopic::name)
                .filter(name -> !names.add(name))
                .forEach(repeated::add);
        repeated.forEach(name -> add(response, name, Errors.INVALID_REQUEST, "the topic is named more than once"));
        for (CreatePartitionsTopic topic : request.topics()) {
            if (repeated.contains(topic.name())) {
                continue;
            }
            if (!call.permits(ResourceType.TOPIC, topic.name())) {
                Errors error = Errors.TOPIC_AUTHORIZATION_FAILED;
                add(response, topic.name(), error, error.message());
            } else if (assignsNothing(topic)) {
                add(
                        response,
                        topic.name(),
                        Errors.INVALID_REPLICA_ASSIGNMENT,
                        "assign each new partition, or send null");
            } else {
                List<CreatePartitionsAssignment> assignments =
                        topic.assignments() == null ? List.of() : topic.assignments();
                growths.add(new PartitionIncrease(
                        topic.name(),
                        topic.count(),
                        assignments.stream()
                                .map(CreatePartitionsAssignment::brokerIds)
                                .toList()));
            }
        }
        List<Integer> before = growths.stream()
                .map(growth -> images.current()
                        .topic(growth.topic())
                        .map(topic -> topic.partitions().size())
                        .orElse(0))
                .toList();
        int timeoutMs = AdminHandling.timeout(request.timeoutMs(), limits.adminTimeoutMs());
        return new HandlerReply.Later(topics.createPartitions(growths, request.validateOnly(), timeoutMs)
                .thenApply(grown -> {
                    for (int i = 0; i < growths.size() && !request.validateOnly(); i++) {
                        if (grown.outcomes().get(i) instanceof Outcome.Ok<ExpandedTopic>(ExpandedTopic done)) {
                            call.changedPartitions(done.totalPartitions() - before.get(i));
                        }
                    }
                    return response(response, growths, grown.outcomes());
                }));
    }

    /** Detects an empty assignment list, which the controller would treat as a request for automatic placement. */
    private boolean assignsNothing(CreatePartitionsTopic topic) {
        return topic.assignments() != null
                && topic.assignments().isEmpty()
                && images.current()
                        .topic(topic.name())
                        .filter(found -> found.partitions().size() < topic.count())
                        .isPresent();
    }

    private static HandlerReply response(
            CreatePartitionsResponseData response,
            List<PartitionIncrease> growths,
            List<Outcome<ExpandedTopic>> outcomes) {
        for (int i = 0; i < growths.size(); i++) {
            String name = growths.get(i).topic();
            boolean tooMany =
                    growths.get(i).totalPartitions() > MetadataLimits.defaults().maxPartitionsPerTopic();
            AdminHandling.report(
                    outcomes.get(i),
                    grown -> add(response, name, Errors.NONE, null),
                    (error, message) -> add(
                            response,
                            name,
                            tooMany && error == Errors.INVALID_PARTITIONS ? Errors.POLICY_VIOLATION : error,
                            message));
        }
        return new HandlerReply.Now(response);
    }

    private static void add(
            CreatePartitionsResponseData response, String name, Errors error, @Nullable String message) {
        response.results()
                .add(new CreatePartitionsTopicResult()
                        .setName(name)
                        .setErrorCode(error.code())
                        .setErrorMessage(message));
    }
}
