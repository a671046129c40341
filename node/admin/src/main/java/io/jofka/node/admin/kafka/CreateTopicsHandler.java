package io.jofka.node.admin.kafka;

import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.controller.TopicAdmin.TopicSpec;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.AdminHandling;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.TopicNames;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.CreateTopicsRequestData;
import org.apache.kafka.common.message.CreateTopicsRequestData.CreatableTopic;
import org.apache.kafka.common.message.CreateTopicsResponseData;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicConfigs;
import org.apache.kafka.common.message.CreateTopicsResponseData.CreatableTopicResult;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/** CreateTopics: one outcome per topic. What only the Kafka protocol can get wrong is refused here. */
record CreateTopicsHandler(MetadataServices metadata, KafkaLimits limits, KafkaConfigs configs) {
    private static final int UNSET = -1;

    HandlerReply handle(CreateTopicsRequestData request, RequestContext call) {
        CreateTopicsResponseData response = new CreateTopicsResponseData();
        List<TopicSpec> specs = new ArrayList<>();
        Set<String> names = new HashSet<>();
        Set<String> rejected = new HashSet<>();
        request.topics().stream()
                .map(CreatableTopic::name)
                .filter(name -> !names.add(name))
                .forEach(rejected::add);
        rejected.forEach(name -> reject(response, name, Errors.INVALID_REQUEST, "the topic is named more than once"));
        for (CreatableTopic topic : request.topics()) {
            if (rejected.contains(topic.name())) {
                continue;
            }
            Optional<ItemRejection> problem =
                    problem(topic).map(found -> nameProblem(topic.name()).orElse(found));
            if (!call.permits(ResourceType.TOPIC, topic.name())) {
                Errors error = Errors.TOPIC_AUTHORIZATION_FAILED;
                reject(response, topic.name(), error, error.message());
            } else if (problem.isEmpty()) {
                specs.add(spec(topic));
            } else {
                reject(
                        response,
                        topic.name(),
                        problem.get().error(),
                        problem.get().message());
            }
        }
        int timeoutMs = AdminHandling.timeout(request.timeoutMs(), limits.adminTimeoutMs());
        return new HandlerReply.Later(metadata.topics()
                .createTopics(specs, request.validateOnly(), timeoutMs)
                .thenApply(made -> response(response, specs, made.outcomes(), call, request.validateOnly())));
    }

    /** In the order of Kafka's checks. */
    private Optional<ItemRejection> problem(CreatableTopic topic) {
        if (topic.name().equals(Topic.CLUSTER_METADATA_TOPIC_NAME)) {
            return ItemRejection.of(Errors.INVALID_REQUEST, "the name is reserved for the metadata log");
        }
        Map<String, Optional<String>> last = new TreeMap<>();
        topic.configs().forEach(config -> last.put(config.name(), Optional.ofNullable(config.value())));
        for (var config : last.entrySet()) {
            Optional<String> problem = config.getValue().isEmpty()
                    ? Optional.of("configuration " + config.getKey() + " has no value")
                    : KafkaConfigs.topicProblem(
                            configs.images().current(),
                            config.getKey(),
                            config.getValue().get(),
                            Map.of());
            if (problem.isPresent()) {
                return ItemRejection.of(Errors.INVALID_CONFIG, problem.get());
            }
        }
        if (topic.assignments().isEmpty()) {
            return topic.replicationFactor() == 0 || topic.replicationFactor() < UNSET
                    ? ItemRejection.of(
                            Errors.INVALID_REPLICATION_FACTOR, "the replication factor must be above 0, or -1")
                    : Optional.empty();
        }
        if (topic.numPartitions() != UNSET || topic.replicationFactor() != UNSET) {
            return ItemRejection.of(
                    Errors.INVALID_REQUEST,
                    "the number of partitions and the replication factor must be -1 if an assignment is given");
        }
        Set<Integer> assigned = new HashSet<>();
        return topic.assignments().stream().allMatch(assignment -> assigned.add(assignment.partitionIndex()))
                ? Optional.empty()
                : ItemRejection.of(Errors.INVALID_REPLICA_ASSIGNMENT, "a partition is assigned more than once");
    }

    /** An invalid or existing name takes precedence over other errors. If there are none, the controller checks the name. */
    private Optional<ItemRejection> nameProblem(String name) {
        return metadata.images().current().topic(name).isPresent()
                ? ItemRejection.of(Errors.TOPIC_ALREADY_EXISTS, "Topic '" + name + "' already exists")
                : TopicNames.problem(name).map(problem -> new ItemRejection(Errors.INVALID_TOPIC_EXCEPTION, problem));
    }

    private static TopicSpec spec(CreatableTopic topic) {
        Map<Integer, List<Integer>> assignment = new HashMap<>();
        topic.assignments().forEach(a -> assignment.put(a.partitionIndex(), a.brokerIds()));
        Map<String, String> configs = new HashMap<>();
        topic.configs().forEach(config -> configs.put(config.name(), config.value()));
        return new TopicSpec(topic.name(), topic.numPartitions(), topic.replicationFactor(), assignment, configs);
    }

    private HandlerReply response(
            CreateTopicsResponseData response,
            List<TopicSpec> specs,
            List<Outcome<CreatedTopic>> outcomes,
            RequestContext call,
            boolean validateOnly) {
        for (int i = 0; i < specs.size(); i++) {
            String name = specs.get(i).name();
            // for Kafka, only a number below 1 is invalid; too many partitions break a policy
            Errors ofCount = specs.get(i).partitions() > 0 ? Errors.POLICY_VIOLATION : Errors.INVALID_PARTITIONS;
            AdminHandling.report(
                    outcomes.get(i),
                    created -> {
                        response.topics().add(created(created, call));
                        if (!validateOnly) {
                            call.changedPartitions(created.partitions());
                        }
                    },
                    (error, message) ->
                            reject(response, name, error == Errors.INVALID_PARTITIONS ? ofCount : error, message));
        }
        return new HandlerReply.Now(response);
    }

    private CreatableTopicResult created(CreatedTopic created, RequestContext call) {
        CreatableTopicResult result = new CreatableTopicResult()
                .setName(created.name())
                .setTopicId(TopicIds.of(created.id()))
                .setErrorMessage(null);
        if (!call.client().access().isVisible(ApiKeys.DESCRIBE_CONFIGS, ResourceType.TOPIC, created.name())) {
            return result.setTopicConfigErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code());
        }
        result.setNumPartitions(created.partitions()).setReplicationFactor((short) created.replicationFactor());
        configs.ofNewTopic(created.name(), created.configs())
                .forEach(config -> result.configs()
                        .add(new CreatableTopicConfigs()
                                .setName(config.key().name())
                                .setValue(config.value())
                                .setConfigSource(
                                        KafkaConfigs.source(config.source()).id())));
        return result;
    }

    private static void reject(CreateTopicsResponseData response, String name, Errors error, String message) {
        response.topics()
                .add(new CreatableTopicResult()
                        .setName(name)
                        .setErrorCode(error.code())
                        .setErrorMessage(message));
    }
}
