package io.jofka.node.records.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.handler.KafkaErrors;
import io.jofka.node.kafka.handler.RequestedPartitions;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.storage.Log;
import java.util.Optional;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData;
import org.apache.kafka.common.message.OffsetForLeaderEpochRequestData.OffsetForLeaderPartition;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.EpochEndOffset;
import org.apache.kafka.common.message.OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult;
import org.apache.kafka.common.protocol.Errors;

/**
 * OffsetForLeaderEpoch: returns the end offset of an epoch, so that consumers can detect that records they read were
 * truncated (KIP-320).
 */
record OffsetForLeaderEpochHandler(OffsetService service, MetadataImages images) {
    HandlerReply handle(OffsetForLeaderEpochRequestData request, RequestContext call) {
        ClusterImage image = images.current();
        OffsetForLeaderEpochResponseData response = new OffsetForLeaderEpochResponseData();
        for (var topic : request.topics()) {
            Optional<TopicImage> known = image.topic(topic.topic());
            boolean permitted = call.permits(ResourceType.TOPIC, topic.topic());
            OffsetForLeaderTopicResult responses = new OffsetForLeaderTopicResult().setTopic(topic.topic());
            for (OffsetForLeaderPartition partition : topic.partitions()) {
                responses
                        .partitions()
                        .add(
                                permitted
                                        ? response(known, partition)
                                        : new EpochEndOffset()
                                                .setPartition(partition.partition())
                                                .setErrorCode(Errors.TOPIC_AUTHORIZATION_FAILED.code()));
            }
            response.topics().add(responses);
        }
        return new HandlerReply.Now(response);
    }

    private EpochEndOffset response(Optional<TopicImage> topic, OffsetForLeaderPartition partition) {
        EpochEndOffset answer = new EpochEndOffset().setPartition(partition.partition());
        Optional<TopicPartition> where = RequestedPartitions.find(topic, partition.partition());
        if (where.isEmpty()) {
            return answer.setErrorCode(
                    KafkaErrors.forFetch(Fault.UNKNOWN_TOPIC_OR_PARTITION).code());
        }
        int current = Math.max(-1, partition.currentLeaderEpoch());
        switch (service.endOffsetFor(where.get(), partition.leaderEpoch(), current)) {
            case Outcome.Ok<Log.EpochEnd>(Log.EpochEnd(int epoch, long endOffset)) ->
                answer.setLeaderEpoch(epoch).setEndOffset(endOffset);
            case Outcome.Rejected<Log.EpochEnd>(Fault fault, String detail, String _) ->
                answer.setErrorCode(KafkaErrors.forFetch(fault).code());
        }
        return answer;
    }
}
