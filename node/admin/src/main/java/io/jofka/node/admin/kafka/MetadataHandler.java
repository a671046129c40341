package io.jofka.node.admin.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.controller.TopicAdmin.TopicSpec;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaConfig;
import io.jofka.node.kafka.RateLimitedLog;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.AutoCreation;
import io.jofka.node.kafka.handler.BrokerEndpoints;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.internals.Topic;
import org.apache.kafka.common.message.MetadataRequestData;
import org.apache.kafka.common.message.MetadataRequestData.MetadataRequestTopic;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.Errors;

/**
 * Metadata: topics by name or id, from this node's image. If the client and the configuration allow it, missing topics
 * are created. As with Kafka, the response calls them unknown and the client's next request finds them.
 */
final class MetadataHandler {
    private static final int MAX_CREATED_AT_ONCE = 100;
    private static final int CREATE_TIMEOUT_MS = 15_000;
    private static final short FIRST_VERSION_WITH_IDS = 12;

    /** Clients of these versions, such as kafkajs, do not ask again for an unknown topic: they get the new one at once. */
    private static final short LAST_VERSION_WITH_CREATED = 6;

    private final KafkaConfig config;
    private final MetadataImages images;
    private final TopicAdmin topics;
    private final MetadataServices metadata;
    private final RateLimitedLog log;

    MetadataHandler(KafkaConfig config, MetadataServices metadata, Clock clock) {
        this.config = config;
        this.images = metadata.images();
        this.topics = metadata.topics();
        this.metadata = metadata;
        this.log = new RateLimitedLog(clock);
    }

    HandlerReply handle(MetadataRequestData request, RequestContext call) {
        ClusterImage image = images.current();
        MetadataResponseBuilder response = builder(image, request, call);
        if (request.topics() == null || (call.version() == 0 && request.topics().isEmpty())) {
            image.topics().stream()
                    .filter(topic -> call.isVisible(ResourceType.TOPIC, topic.name()))
                    .forEach(response::addTopic);
            return new HandlerReply.Now(response.build());
        }
        List<Uuid> ids = request.topics().stream()
                .map(MetadataRequestTopic::topicId)
                .filter(id -> !id.equals(Uuid.ZERO_UUID))
                .distinct()
                .toList();
        boolean nameless = request.topics().stream().anyMatch(topic -> topic.name() == null);
        if (ids.isEmpty() ? nameless : call.version() < FIRST_VERSION_WITH_IDS) {
            return new HandlerReply.Now(MetadataResponseBuilder.invalid(request));
        }
        if (!ids.isEmpty()) {
            // as in Kafka, names do not count in a request with ids
            ids.forEach(id -> addById(response, image, id, call));
            return new HandlerReply.Now(response.build());
        }
        List<TopicSpec> missing = addByName(response, image, request, call);
        HandlerReply reply = new HandlerReply.Now(response.build());
        return missing.isEmpty()
                ? reply
                : new HandlerReply.Later(
                        topics.createTopics(missing, false, CREATE_TIMEOUT_MS).thenApply(made -> {
                            report(missing, made.outcomes(), call);
                            return call.version() > LAST_VERSION_WITH_CREATED ? reply : afterCreation(request, call);
                        }));
    }

    private HandlerReply afterCreation(MetadataRequestData request, RequestContext call) {
        ClusterImage image = images.current();
        MetadataResponseBuilder response = builder(image, request, call);
        addByName(response, image, request, call);
        return new HandlerReply.Now(response.build());
    }

    private MetadataResponseBuilder builder(ClusterImage image, MetadataRequestData request, RequestContext call) {
        return new MetadataResponseBuilder(
                new BrokerEndpoints(image, call.client().listener()), request, call, config.nodeId());
    }

    /** Returns the topics to create. */
    private List<TopicSpec> addByName(
            MetadataResponseBuilder response, ClusterImage image, MetadataRequestData request, RequestContext call) {
        List<TopicSpec> missing = new ArrayList<>();
        for (String name : request.topics().stream()
                .map(MetadataRequestTopic::name)
                .distinct()
                .toList()) {
            Optional<TopicImage> topic = image.topic(name);
            Optional<TopicSpec> spec = topic.isEmpty() && request.allowAutoTopicCreation()
                    ? AutoCreation.spec(metadata, name)
                    : Optional.empty();
            if (!call.permits(ResourceType.TOPIC, name)) {
                response.addDenied(name);
            } else if (topic.isPresent()) {
                response.addTopic(topic.get());
            } else if (!Topic.isValid(name)) {
                response.addMissing(name, Errors.INVALID_TOPIC_EXCEPTION);
            } else if (spec.isEmpty() || missing.size() == MAX_CREATED_AT_ONCE) {
                response.addMissing(name, Errors.UNKNOWN_TOPIC_OR_PARTITION);
            } else if (call.client().access().permits(ApiKeys.CREATE_TOPICS, ResourceType.TOPIC, name)) {
                response.addMissing(name, Errors.UNKNOWN_TOPIC_OR_PARTITION);
                missing.add(spec.get());
            } else {
                response.addDenied(name);
            }
        }
        return missing;
    }

    /** Counts new partitions for the client's quota, and logs failures, which the response cannot carry. */
    private void report(List<TopicSpec> asked, List<Outcome<CreatedTopic>> outcomes, RequestContext call) {
        for (int i = 0; i < asked.size(); i++) {
            switch (outcomes.get(i)) {
                case Outcome.Ok<CreatedTopic>(CreatedTopic created) -> call.changedPartitions(created.partitions());
                case Outcome.Rejected<CreatedTopic> no -> {
                    if (no.fault() != Fault.TOPIC_ALREADY_EXISTS) {
                        log.warn(
                                "Topic " + asked.get(i).name() + " cannot be created automatically: " + no.detail(),
                                null);
                    }
                }
            }
        }
    }

    private static void addById(MetadataResponseBuilder response, ClusterImage image, Uuid id, RequestContext call) {
        Optional<TopicImage> topic = image.topic(TopicIds.of(id));
        if (topic.isEmpty()) {
            response.addIdError(id, Errors.UNKNOWN_TOPIC_ID);
        } else if (!call.permits(ResourceType.TOPIC, topic.get().name())) {
            response.addIdError(id, Errors.TOPIC_AUTHORIZATION_FAILED);
        } else {
            response.addTopic(topic.get());
        }
    }
}
