package io.jofka.node.admin.kafka;

import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.MetadataServices;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.AdminHandling;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.DeleteTopicsRequestData;
import org.apache.kafka.common.message.DeleteTopicsRequestData.DeleteTopicState;
import org.apache.kafka.common.message.DeleteTopicsResponseData;
import org.apache.kafka.common.message.DeleteTopicsResponseData.DeletableTopicResult;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/** DeleteTopics, by name or, from version 6, by id (KIP-516). */
final class DeleteTopicsHandler {
    private static final short FIRST_VERSION_WITH_IDS = 6;
    private static final short FIRST_VERSION_WITH_DISABLED = 3;
    private static final String NAMED_TWICE = "the topic is named more than once";

    private final TopicAdmin topics;
    private final MetadataImages images;
    private final KafkaLimits limits;
    private final Optional<String> deletionRejection;

    DeleteTopicsHandler(MetadataServices metadata, KafkaLimits limits) {
        this.topics = metadata.topics();
        this.images = metadata.images();
        this.limits = limits;
        this.deletionRejection = metadata.configs().deletionRejection();
    }

    HandlerReply handle(DeleteTopicsRequestData request, RequestContext call) {
        DeleteTopicsResponseData response = new DeleteTopicsResponseData();
        List<DeleteTopicState> asked = call.version() >= FIRST_VERSION_WITH_IDS
                ? request.topics()
                : request.topicNames().stream()
                        .map(name -> new DeleteTopicState().setName(name))
                        .toList();
        if (deletionRejection.isPresent()) {
            asked.forEach(state -> reject(response, state, disabled(call), deletionRejection.get()));
            return new HandlerReply.Now(response);
        }
        List<DeleteTopicState> states = filterAuthorized(rejectDuplicates(asked, response), call, response);
        List<Integer> partitions = states.stream()
                .map(state ->
                        topic(state).map(topic -> topic.partitions().size()).orElse(0))
                .toList();
        List<TopicKey> refs = states.stream()
                .map(state -> new TopicKey(
                        Optional.ofNullable(state.name()),
                        state.name() == null ? Optional.of(TopicIds.of(state.topicId())) : Optional.empty(),
                        Optional.empty()))
                .toList();
        int timeoutMs = AdminHandling.timeout(request.timeoutMs(), limits.adminTimeoutMs());
        return new HandlerReply.Later(topics.deleteTopics(refs, false, timeoutMs)
                .thenApply(gone -> {
                    for (int i = 0; i < states.size(); i++) {
                        if (gone.outcomes().get(i) instanceof Outcome.Ok<RemovedTopic>) {
                            call.changedPartitions(partitions.get(i));
                        }
                    }
                    return response(response, states, gone.outcomes(), call);
                }));
    }

    /** Refuses entries that do not name one topic in one way, and topics that are named more than once. */
    private List<DeleteTopicState> rejectDuplicates(List<DeleteTopicState> asked, DeleteTopicsResponseData response) {
        Map<Object, List<DeleteTopicState>> byTopic = new LinkedHashMap<>();
        for (DeleteTopicState state : asked) {
            if ((state.name() == null) == state.topicId().equals(Uuid.ZERO_UUID)) {
                reject(response, state, Errors.INVALID_REQUEST, "specify either the topic name or the topic id");
            } else {
                Object topic = state.name() == null ? state.topicId() : state.name();
                byTopic.computeIfAbsent(topic, _ -> new ArrayList<>()).add(state);
            }
        }
        List<DeleteTopicState> once = new ArrayList<>();
        for (List<DeleteTopicState> same : byTopic.values()) {
            DeleteTopicState state = same.getFirst();
            Optional<TopicImage> topic = topic(state);
            Optional<Uuid> alsoById = topic.map(found -> TopicIds.of(found.id()))
                    .filter(id -> state.name() != null && byTopic.containsKey(id));
            if (same.size() > 1) {
                reject(response, state, Errors.INVALID_REQUEST, NAMED_TWICE);
            } else if (alsoById.isPresent()) {
                once.add(state.duplicate().setTopicId(alsoById.get()));
            } else if (state.name() != null
                    || topic.filter(found -> byTopic.containsKey(found.name())).isEmpty()) {
                once.add(state);
            }
        }
        return once;
    }

    /** Also refuses topics that were given by both name and id: the answer tells the id only to who may delete them. */
    private List<DeleteTopicState> filterAuthorized(
            List<DeleteTopicState> states, RequestContext call, DeleteTopicsResponseData response) {
        List<DeleteTopicState> permitted = new ArrayList<>();
        for (DeleteTopicState state : states) {
            Optional<String> name =
                    Optional.ofNullable(state.name()).or(() -> topic(state).map(TopicImage::name));
            if (name.isEmpty() && !call.client().access().mayDo(AclOperation.DELETE, Resource.CLUSTER)) {
                // the controller may know the id already, and would delete the topic without a check
                reject(response, state, Errors.UNKNOWN_TOPIC_ID, Errors.UNKNOWN_TOPIC_ID.message());
            } else if (name.isPresent() && !call.permits(ResourceType.TOPIC, name.get())) {
                Errors error = Errors.TOPIC_AUTHORIZATION_FAILED;
                Uuid id = state.name() == null ? state.topicId() : Uuid.ZERO_UUID;
                response.responses().add(result(state.name(), id, error, error.message()));
            } else if (state.name() != null && !state.topicId().equals(Uuid.ZERO_UUID)) {
                reject(response, state, Errors.INVALID_REQUEST, NAMED_TWICE);
            } else {
                permitted.add(state);
            }
        }
        return permitted;
    }

    private Optional<TopicImage> topic(DeleteTopicState state) {
        ClusterImage image = images.current();
        return state.name() == null ? image.topic(TopicIds.of(state.topicId())) : image.topic(state.name());
    }

    private static Errors disabled(RequestContext call) {
        return call.version() < FIRST_VERSION_WITH_DISABLED ? Errors.INVALID_REQUEST : Errors.TOPIC_DELETION_DISABLED;
    }

    private static HandlerReply response(
            DeleteTopicsResponseData response,
            List<DeleteTopicState> states,
            List<Outcome<RemovedTopic>> outcomes,
            RequestContext call) {
        for (int i = 0; i < states.size(); i++) {
            DeleteTopicState state = states.get(i);
            AdminHandling.report(
                    outcomes.get(i),
                    deleted -> response.responses()
                            .add(result(deleted.name(), TopicIds.of(deleted.id()), Errors.NONE, null)),
                    (error, message) -> reject(
                            response, state, error == Errors.POLICY_VIOLATION ? disabled(call) : error, message));
        }
        return new HandlerReply.Now(response);
    }

    private static void reject(
            DeleteTopicsResponseData response, DeleteTopicState state, Errors error, String message) {
        response.responses().add(result(state.name(), state.topicId(), error, message));
    }

    private static DeletableTopicResult result(@Nullable String name, Uuid id, Errors error, @Nullable String message) {
        return new DeletableTopicResult()
                .setName(name)
                .setTopicId(id)
                .setErrorCode(error.code())
                .setErrorMessage(message);
    }
}
