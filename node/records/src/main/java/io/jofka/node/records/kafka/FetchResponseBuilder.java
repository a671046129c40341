package io.jofka.node.records.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.SliceRecords;
import io.jofka.node.kafka.handler.BrokerEndpoints;
import io.jofka.node.kafka.handler.KafkaErrors;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.message.FetchRequestData.FetchTopic;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.message.FetchResponseData.EpochEndOffset;
import org.apache.kafka.common.message.FetchResponseData.FetchableTopicResponse;
import org.apache.kafka.common.message.FetchResponseData.LeaderIdAndEpoch;
import org.apache.kafka.common.message.FetchResponseData.NodeEndpoint;
import org.apache.kafka.common.message.FetchResponseData.PartitionData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/** Builds a fetch response from outcomes, in the order of the request. Owned by one thread. */
final class FetchResponseBuilder {
    private static final short FIRST_VERSION_WITH_DIVERGENCE = 12;
    private static final short FIRST_VERSION_WITH_ENDPOINTS = 16;

    private final Isolation isolation;
    private final short version;
    private final BrokerEndpoints endpoints;
    private final FetchResponseData response = new FetchResponseData();
    private final List<SliceRecords> slices = new ArrayList<>();
    private boolean hasRecords;

    /** A partition of the request: the index of its outcome, or -1 and the fault found before the fetch. */
    record Slot(int topicIndex, FetchTopic topic, FetchPartition partition, int outcome, FetchOutcome rejection) {
        static Slot fetched(int topicIndex, FetchTopic topic, FetchPartition partition, int outcome) {
            return new Slot(topicIndex, topic, partition, outcome, rejected(Fault.INTERNAL));
        }

        static Slot failed(int topicIndex, FetchTopic topic, FetchPartition partition, Fault fault) {
            return new Slot(topicIndex, topic, partition, -1, rejected(fault));
        }

        private static FetchOutcome rejected(Fault fault) {
            return new FetchOutcome.Rejected(fault, "", PartitionOffsets.UNKNOWN);
        }
    }

    private FetchResponseBuilder(Isolation isolation, short version, BrokerEndpoints endpoints) {
        this.isolation = isolation;
        this.version = version;
        this.endpoints = endpoints;
    }

    /**
     * Takes ownership of the slices. They are part of the reply, or closed if this method throws.
     *
     * @param applySession adapts the finished response to the client's fetch session
     */
    static HandlerReply of(
            List<Slot> slots,
            List<FetchOutcome> outcomes,
            Isolation isolation,
            short version,
            BrokerEndpoints endpoints,
            Consumer<FetchResponseData> applySession) {
        FetchResponseBuilder answer = new FetchResponseBuilder(isolation, version, endpoints);
        boolean built = false;
        try {
            answer.build(slots, outcomes);
            applySession.accept(answer.response);
            built = true;
            return new HandlerReply.WithSlices(answer.response, answer.slices);
        } finally {
            if (!built) {
                answer.slices.forEach(SliceRecords::close);
                closeUnusedSlices(outcomes, answer.slices.size());
            }
        }
    }

    /** Closes slices that were not added to the response. Each data outcome has one slice, in order. */
    static void closeUnusedSlices(List<FetchOutcome> outcomes, int taken) {
        int seen = 0;
        for (FetchOutcome outcome : outcomes) {
            if (outcome instanceof FetchOutcome.Data data && seen++ >= taken) {
                data.slice().close();
            }
        }
    }

    private void build(List<Slot> slots, List<FetchOutcome> outcomes) {
        for (FetchOutcome outcome : outcomes) {
            hasRecords |= outcome.hasRecords();
        }
        int currentTopic = -1;
        List<PartitionData> current = new ArrayList<>();
        for (Slot slot : slots) {
            if (slot.topicIndex() != currentTopic) {
                currentTopic = slot.topicIndex();
                current = new ArrayList<>(slot.topic().partitions().size());
                response.responses()
                        .add(new FetchableTopicResponse()
                                .setTopic(slot.topic().topic())
                                .setTopicId(slot.topic().topicId())
                                .setPartitions(current));
            }
            current.add(partition(slot, slot.outcome() < 0 ? slot.rejection() : outcomes.get(slot.outcome())));
        }
    }

    private PartitionData partition(Slot slot, FetchOutcome outcome) {
        PartitionData answer = new PartitionData()
                .setPartitionIndex(slot.partition().partition())
                .setRecords(MemoryRecords.EMPTY);
        if (!isUnknownOrDenied(outcome)) {
            answer.setAbortedTransactions(null);
        }
        switch (outcome) {
            case FetchOutcome.Data data -> {
                SliceRecords records = new SliceRecords(data.slice());
                slices.add(records);
                setOffsets(answer, data.offsets()).setRecords(records);
                if (isolation == Isolation.READ_COMMITTED) {
                    answer.setAbortedTransactions(data.aborted().stream()
                            .map(aborted -> new AbortedTransaction()
                                    .setProducerId(aborted.producerId())
                                    .setFirstOffset(aborted.firstOffset()))
                            .toList());
                }
            }
            case FetchOutcome.Diverged diverged
            when slot.partition().lastFetchedEpoch() > diverged.offsets().leaderEpoch() ->
                setOffsets(answer, PartitionOffsets.UNKNOWN).setErrorCode(Errors.OFFSET_OUT_OF_RANGE.code());
            case FetchOutcome.Diverged diverged -> {
                setOffsets(answer, diverged.offsets());
                if (version >= FIRST_VERSION_WITH_DIVERGENCE) {
                    answer.setDivergingEpoch(new EpochEndOffset()
                            .setEpoch(diverged.end().epoch())
                            .setEndOffset(diverged.end().endOffset()));
                }
            }
            // Redirects to the leader too, since after an error, older versions of librdkafka stay with the follower.
            case FetchOutcome.Rejected rejected
            when endpoints.leaderError(rejected.readReplica()) == Errors.NONE ->
                setOffsets(answer, rejected.offsets()).setPreferredReadReplica(rejected.readReplica());
            // As in Kafka. This can last long, and an error keeps some consumers from reading their other partitions.
            case FetchOutcome.Rejected rejected
            when rejected.fault() == Fault.NOT_ENOUGH_REPLICAS
                    || rejected.isLoading()
                    || (rejected.needsStore() && hasRecords) -> setOffsets(answer, rejected.offsets());
            case FetchOutcome.Rejected rejected -> {
                Errors error = KafkaErrors.forFetch(rejected.fault());
                setOffsets(answer, PartitionOffsets.UNKNOWN).setErrorCode(error.code());
                addCurrentLeader(slot, answer, error);
            }
        }
        return answer;
    }

    private static boolean isUnknownOrDenied(FetchOutcome outcome) {
        return outcome instanceof FetchOutcome.Rejected rejected
                && (rejected.fault() == Fault.UNKNOWN_TOPIC_OR_PARTITION
                        || rejected.fault() == Fault.UNKNOWN_TOPIC_ID
                        || rejected.fault() == Fault.FORBIDDEN);
    }

    private static PartitionData setOffsets(PartitionData answer, PartitionOffsets offsets) {
        return answer.setHighWatermark(offsets.highWatermark())
                .setLastStableOffset(offsets.lastStableOffset())
                .setLogStartOffset(offsets.logStartOffset());
    }

    /** Adds the current leader, so that the client does not need a metadata request (KIP-951). */
    private void addCurrentLeader(Slot slot, PartitionData answer, Errors error) {
        boolean moved = error == Errors.NOT_LEADER_OR_FOLLOWER || error == Errors.FENCED_LEADER_EPOCH;
        if (version < FIRST_VERSION_WITH_ENDPOINTS || !moved) {
            return;
        }
        Optional<TopicImage> topic =
                endpoints.image().topic(TopicIds.of(slot.topic().topicId()));
        endpoints.leader(topic, answer.partitionIndex()).ifPresent(leader -> {
            BrokerEndpoints.Broker broker = leader.broker();
            answer.setCurrentLeader(
                    new LeaderIdAndEpoch().setLeaderId(broker.id()).setLeaderEpoch(leader.epoch()));
            if (response.nodeEndpoints().find(broker.id()) == null) {
                response.nodeEndpoints()
                        .add(new NodeEndpoint()
                                .setNodeId(broker.id())
                                .setHost(broker.host())
                                .setPort(broker.port())
                                .setRack(broker.rack()));
            }
        });
    }
}
