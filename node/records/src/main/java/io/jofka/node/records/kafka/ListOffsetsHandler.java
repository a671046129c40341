package io.jofka.node.records.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.OffsetService.Query;
import io.jofka.node.broker.ParallelLookups;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.KafkaErrors;
import io.jofka.node.kafka.handler.RequestedPartitions;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.storage.Log.TimestampedOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.common.message.ListOffsetsRequestData;
import org.apache.kafka.common.message.ListOffsetsRequestData.ListOffsetsPartition;
import org.apache.kafka.common.message.ListOffsetsResponseData;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsPartitionResponse;
import org.apache.kafka.common.message.ListOffsetsResponseData.ListOffsetsTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ListOffsetsRequest;

/**
 * ListOffsets: latest (-1), earliest (-2), maximum timestamp (-3, KIP-734), or the first record at or after a time.
 * Without tiered storage, earliest-local (-4) is the same as earliest, and latest-tiered (-5) and
 * earliest-pending-upload (-6) have no offset.
 */
record ListOffsetsHandler(OffsetService service, MetadataImages images) {
    private static final short FIRST_VERSION_WITH_EPOCH = 4;
    private static final long NONE = -1;
    private static final List<Long> SPECIAL_TIMESTAMPS = List.of(-1L, -2L, -3L, -4L, -5L, -6L);
    private static final List<Integer> SPECIAL_MIN_VERSIONS = List.of(0, 0, 7, 8, 9, 11);
    private static final Map<Long, Query> TIERED = Map.of(
            ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP,
            Query.Tiered.EARLIEST_LOCAL,
            ListOffsetsRequest.LATEST_TIERED_TIMESTAMP,
            Query.Tiered.LATEST_REMOTE,
            ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP,
            Query.Tiered.EARLIEST_PENDING);

    HandlerReply handle(ListOffsetsRequestData request, RequestContext call) {
        ClusterImage image = images.current();
        Optional<Isolation> isolation = IsolationLevels.of(request.isolationLevel());
        ListOffsetsResponseData response = new ListOffsetsResponseData();
        service.awaitAcknowledged(request.topics().stream()
                .flatMap(topic -> topic.partitions().stream()
                        .filter(partition -> partition.timestamp() != ListOffsetsRequest.EARLIEST_TIMESTAMP)
                        .flatMap(partition ->
                                RequestedPartitions.find(image.topic(topic.name()), partition.partitionIndex())
                                        .stream()))
                .toList());
        Map<String, ListOffsetsPartitionResponse> answered = new HashMap<>();
        for (var topic : request.topics()) {
            Optional<TopicImage> known = image.topic(topic.name());
            boolean permitted = call.permits(ResourceType.TOPIC, topic.name());
            ListOffsetsTopicResponse responses = new ListOffsetsTopicResponse().setName(topic.name());
            response.topics().add(responses);
            for (ListOffsetsPartitionResponse answer : ParallelLookups.map(
                    isTiered(known),
                    topic.partitions(),
                    partition -> permitted
                            ? response(known, partition, isolation, call.version())
                            : new ListOffsetsPartitionResponse()
                                    .setPartitionIndex(partition.partitionIndex())
                                    .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()))) {
                String key = answer.partitionIndex() + " " + topic.name();
                ListOffsetsPartitionResponse first = answered.get(key);
                if (first == null) {

                    answered.put(key, answer);
                    responses.partitions().add(answer);
                } else if (permitted) {
                    first.setErrorCode(Errors.INVALID_REQUEST.code())
                            .setOffset(NONE)
                            .setTimestamp(NONE)
                            .setLeaderEpoch(-1);
                }
            }
        }
        return new HandlerReply.Now(response);
    }

    private ListOffsetsPartitionResponse response(
            Optional<TopicImage> topic, ListOffsetsPartition partition, Optional<Isolation> isolation, short version) {
        ListOffsetsPartitionResponse answer =
                new ListOffsetsPartitionResponse().setPartitionIndex(partition.partitionIndex());
        if (isolation.isEmpty()) {
            return answer.setErrorCode(Errors.INVALID_REQUEST.code());
        }
        if (isUnsupported(partition.timestamp(), version)) {
            return answer.setErrorCode(Errors.UNSUPPORTED_VERSION.code());
        }
        Optional<TopicPartition> where = RequestedPartitions.find(topic, partition.partitionIndex());
        if (where.isEmpty()) {
            return answer.setErrorCode(
                    KafkaErrors.forFetch(Fault.UNKNOWN_TOPIC_OR_PARTITION).code());
        }
        Optional<Query> query = query(partition.timestamp(), isTiered(topic));
        int epoch = Math.max(-1, partition.currentLeaderEpoch());
        switch (service.find(where.get(), query.orElseGet(Query.Earliest::new), isolation.get(), epoch)) {
            case Outcome.Ok<TimestampedOffset> _ when query.isEmpty() -> {}
            case Outcome.Ok<TimestampedOffset>(TimestampedOffset found) -> {
                answer.setOffset(found.offset()).setTimestamp(responseTimestamp(query.get(), found));
                if (version >= FIRST_VERSION_WITH_EPOCH && found.offset() >= 0) {
                    answer.setLeaderEpoch(found.leaderEpoch());
                }
            }
            case Outcome.Rejected<TimestampedOffset>(Fault fault, String detail, String _) ->
                answer.setErrorCode(KafkaErrors.forFetch(fault).code());
        }
        return answer;
    }

    private static long responseTimestamp(Query query, TimestampedOffset found) {
        return switch (query) {
            case Query.Earliest earliest -> NONE;
            case Query.Latest latest -> NONE;
            case Query.Tiered _, Query.Retained _ -> NONE;
            case Query.MaxTimestamp max -> found.timestampMs();
            case Query.AtTime at -> found.timestampMs();
        };
    }

    private boolean isTiered(Optional<TopicImage> topic) {
        return topic.flatMap(known -> TierTables.activation(images.current(), known.id()))
                .isPresent();
    }

    /** Empty for queries that have no result without tiered storage. */
    private static Optional<Query> query(long timestamp, boolean isTiered) {
        if (isTiered && TIERED.containsKey(timestamp)) {
            return Optional.of(TIERED.get(timestamp));
        }
        if (timestamp == ListOffsetsRequest.LATEST_TIERED_TIMESTAMP
                || timestamp == ListOffsetsRequest.EARLIEST_PENDING_UPLOAD_TIMESTAMP) {
            return Optional.empty();
        }
        if (timestamp == ListOffsetsRequest.EARLIEST_TIMESTAMP
                || timestamp == ListOffsetsRequest.EARLIEST_LOCAL_TIMESTAMP) {
            return Optional.of(new Query.Earliest());
        }
        if (timestamp == ListOffsetsRequest.LATEST_TIMESTAMP) {
            return Optional.of(new Query.Latest());
        }
        if (timestamp == ListOffsetsRequest.MAX_TIMESTAMP) {
            return Optional.of(new Query.MaxTimestamp());
        }
        return Optional.of(new Query.AtTime(timestamp));
    }

    private static boolean isUnsupported(long timestamp, short version) {
        int special = SPECIAL_TIMESTAMPS.indexOf(timestamp);
        return timestamp < 0 && (special < 0 || version < SPECIAL_MIN_VERSIONS.get(special));
    }
}
