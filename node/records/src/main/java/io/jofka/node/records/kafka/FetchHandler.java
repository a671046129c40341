package io.jofka.node.records.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.TrafficListener;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.KafkaLimits;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.BrokerEndpoints;
import io.jofka.node.kafka.handler.TopicAccess;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.storage.LogSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.message.FetchRequestData;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;

/**
 * Fetch: returns whole batches directly from the segment files, using sessions for consumers of many partitions.
 * Followers do not use this API.
 */
record FetchHandler(
        FetchService service,
        MetadataImages images,
        KafkaLimits limits,
        TrafficListener traffic,
        FetchSessions sessions) {
    private static final short FIRST_VERSION_WITH_IDS = 13;
    private static final int DEBUGGING_REPLICA_ID = -2;

    HandlerReply handle(FetchRequestData request, RequestContext call) {
        boolean byId = call.version() >= FIRST_VERSION_WITH_IDS;
        FetchSessions.FetchContext fetchContext = sessions.newContext(request, byId);
        return switch (fetchContext) {
            case FetchSessions.FetchContext.Rejected(Errors error) ->
                new HandlerReply.Now(new FetchResponseData().setErrorCode(error.code()));
            case FetchSessions.FetchContext.Full everything ->
                fetch(
                        everything.topics(),
                        request,
                        call,
                        response -> sessions.maybeOpenSession(everything, byId, response));
            case FetchSessions.FetchContext.Incremental incremental ->
                fetch(
                        incremental.topics(),
                        request,
                        call,
                        response -> incremental.session().updateResponse(response, false));
        };
    }

    private HandlerReply fetch(
            List<FetchTopic> topics,
            FetchRequestData request,
            RequestContext call,
            Consumer<FetchResponseData> applySession) {
        ClusterImage image = images.current();
        List<FetchPosition> positions = new ArrayList<>();
        List<FetchResponseBuilder.Slot> slots = new ArrayList<>();
        List<String> readable = new ArrayList<>();
        int topicIndex = -1;
        for (FetchTopic topic : topics) {
            topicIndex++;
            Optional<TopicImage> known = call.version() >= FIRST_VERSION_WITH_IDS
                    ? image.topic(TopicIds.of(topic.topicId()))
                    : image.topic(topic.topic());
            // also for the topics of a session, since ACLs may have changed
            boolean permitted = TopicAccess.permits(call, known, topic.topic());
            known.filter(_ -> permitted).ifPresent(found -> readable.add(found.name()));
            for (FetchPartition partition : topic.partitions()) {
                Fault fault = permitted ? check(known, partition, request, call) : Fault.FORBIDDEN;
                if (fault == null) {
                    slots.add(FetchResponseBuilder.Slot.fetched(topicIndex, topic, partition, positions.size()));
                    positions.add(position(known.orElseThrow(), partition));
                } else {
                    slots.add(FetchResponseBuilder.Slot.failed(topicIndex, topic, partition, fault));
                }
            }
        }
        Isolation isolation = IsolationLevels.of(request.isolationLevel()).orElse(Isolation.READ_COMMITTED);
        int waitMs = Math.clamp(request.maxWaitMs(), 0, limits.maxFetchWaitMs());
        int maxBytes =
                Math.clamp(request.maxBytes(), 0, call.client().throttle().maxFetchBytes(limits.maxFetchBytes()));
        int minBytes = Math.clamp(request.minBytes(), 0, maxBytes);
        FetchRequest wanted = new FetchRequest(positions, minBytes, maxBytes, waitMs, isolation);
        List<FetchOutcome> outcomes = positions.isEmpty()
                ? List.of()
                : call.client()
                        .interruptibly(() -> read(wanted, request, call.client().listener()));
        if (waitMs > 0 && !readable.stream().allMatch(name -> call.permits(ResourceType.TOPIC, name))) {
            // a permission was revoked during the wait
            FetchResponseBuilder.closeUnusedSlices(outcomes, 0);
            return fetch(topics, request.setMaxWaitMs(0), call, applySession);
        }
        recordTraffic(positions, outcomes, call.clientId());
        return FetchResponseBuilder.of(
                slots,
                outcomes,
                isolation,
                call.version(),
                new BrokerEndpoints(image, call.client().listener()),
                applySession);
    }

    private List<FetchOutcome> read(FetchRequest wanted, FetchRequestData request, String listener) {
        if (isReplicaVerification(request)) {
            return service.fetchLocal(wanted);
        }
        if (request.rackId().isEmpty()) {
            return service.fetch(wanted);
        }
        return service.fetchRackAware(
                wanted,
                id -> images.current()
                        .node(id)
                        .filter(node -> node.rack().equals(request.rackId())
                                && node.endpoints().containsKey(listener))
                        .isPresent());
    }

    private void recordTraffic(List<FetchPosition> positions, List<FetchOutcome> outcomes, String client) {
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i) instanceof FetchOutcome.Data data
                    && !data.slice().isEmpty()) {
                LogSlice slice = data.slice();
                long from = Math.max(slice.baseOffset(), positions.get(i).offset());
                traffic.fetched(positions.get(i).partition(), client, "", slice.nextOffset() - from, slice.sizeBytes());
            }
        }
    }

    /** Whether the client is kafka-replica-verification, which reads from every replica. Consumers may not. */
    private static boolean isReplicaVerification(FetchRequestData request) {
        return Math.min(request.replicaId(), request.replicaState().replicaId()) == DEBUGGING_REPLICA_ID;
    }

    private static @Nullable Fault check(
            Optional<TopicImage> topic, FetchPartition partition, FetchRequestData request, RequestContext call) {
        if (IsolationLevels.of(request.isolationLevel()).isEmpty()) {
            return Fault.INVALID_PARAMETER;
        }
        if (topic.isEmpty()) {
            return call.version() >= FIRST_VERSION_WITH_IDS ? Fault.UNKNOWN_TOPIC_ID : Fault.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (topic.get().partition(partition.partition()).isEmpty()) {
            return Fault.UNKNOWN_TOPIC_OR_PARTITION;
        }
        if (Math.max(request.replicaId(), request.replicaState().replicaId()) < 0) {
            return null;
        }
        // what Kafka answers to a follower that it does not know
        return partition.currentLeaderEpoch() < 0 ? Fault.NOT_LEADER : Fault.UNKNOWN_LEADER_EPOCH;
    }

    private static FetchPosition position(TopicImage topic, FetchPartition partition) {
        return new FetchPosition(
                new TopicPartition(topic.id(), partition.partition()),
                partition.fetchOffset(),
                Math.max(-1, partition.currentLeaderEpoch()),
                Math.max(-1, partition.lastFetchedEpoch()),
                Math.max(0, partition.partitionMaxBytes()));
    }
}
