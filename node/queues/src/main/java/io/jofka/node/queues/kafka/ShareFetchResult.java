package io.jofka.node.queues.kafka;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.SliceRecords;
import io.jofka.node.kafka.handler.BrokerEndpoints;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.queues.coordinator.QueueReader;
import io.jofka.node.queues.coordinator.Undelivered;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.server.Platform;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.StorageFailure;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData.AcquiredRecords;
import org.apache.kafka.common.message.ShareFetchResponseData.PartitionData;
import org.apache.kafka.common.message.ShareFetchResponseData.ShareFetchableTopicResponse;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Builds the response to a ShareFetch. It names a record as acquired only if it has its batch: otherwise the client would
 * acknowledge the record as a gap. Owned by one thread.
 */
final class ShareFetchResult {
    /** Size limit of a response whose slices are copied into one buffer; the client's limit is 50 MiB by default. */
    private static final int MAX_COPIED_BYTES = 2 << 20;

    private final Platform platform;
    private final RequestContext call;
    private final ShareFetchResponseData response = new ShareFetchResponseData();
    private final Map<TopicPartition, PartitionData> partitions = new HashMap<>();
    private final List<SliceRecords> slices = new ArrayList<>();
    private long bytes;
    /** The leader epoch that the last read returned. */
    private int leaderEpoch;

    ShareFetchResult(Platform platform, RequestContext call, int lockMs) {
        this.platform = platform;
        this.call = call;
        response.setAcquisitionLockTimeoutMs(lockMs);
    }

    /** Adds the partition to the response if it lacks it. */
    PartitionData of(TopicPartition partition) {
        return partitions.computeIfAbsent(partition, _ -> {
            Uuid topic = TopicIds.of(partition.topicId());
            if (response.responses().find(topic) == null) {
                response.responses().add(new ShareFetchableTopicResponse().setTopicId(topic));
            }
            PartitionData data =
                    new PartitionData().setPartitionIndex(partition.partition()).setRecords(MemoryRecords.EMPTY);
            response.responses().find(topic).partitions().add(data);
            return data;
        });
    }

    void fail(TopicPartition partition, Errors error) {
        PartitionData data = of(partition).setErrorCode(error.code()).setErrorMessage(error.message());
        if (error != Errors.NOT_LEADER_OR_FOLLOWER) {
            return;
        }
        ClusterImage image = platform.images().current();
        data.currentLeader().setLeaderId(-1).setLeaderEpoch(-1);
        new BrokerEndpoints(image, call.client().listener())
                .leader(image.topic(partition.topicId()), partition.partition())
                .ifPresent(leader -> {
                    BrokerEndpoints.Broker broker = leader.broker();
                    data.currentLeader().setLeaderId(broker.id()).setLeaderEpoch(leader.epoch());
                    if (response.nodeEndpoints().find(broker.id()) == null) {
                        response.nodeEndpoints()
                                .add(new ShareFetchResponseData.NodeEndpoint()
                                        .setNodeId(broker.id())
                                        .setHost(broker.host())
                                        .setPort(broker.port())
                                        .setRack(broker.rack()));
                    }
                });
    }

    /** Adds the batches of locked records, as far as they can be read and fit. */
    void addRecords(String group, List<Range> locked, int maxBytes, Undelivered undelivered) {
        Map<Partition, List<Range>> byPartition = locked.stream()
                .sorted(Comparator.comparingLong(Range::getFirst))
                .collect(Collectors.groupingBy(Range::getPartition, LinkedHashMap::new, Collectors.toList()));
        byPartition.forEach((partition, ranges) -> {
            List<LogSlice> read = new ArrayList<>(1);
            PartitionData data = of(Ids.of(partition));
            try {
                ranges.forEach(range -> read(range, maxBytes, read, data, undelivered));
            } finally {
                attach(data, read, ranges, undelivered);
            }
            long records = data.acquiredRecords().stream()
                    .mapToLong(one -> one.lastOffset() - one.firstOffset() + 1)
                    .sum();
            platform.traffic()
                    .fetched(
                            Ids.of(partition),
                            call.clientId(),
                            group,
                            records,
                            data.records().sizeInBytes());
        });
    }

    private void read(Range range, int maxBytes, List<LogSlice> read, PartitionData data, Undelivered undelivered) {
        long last = Undelivered.last(range);
        long offset = range.getFirst();
        while (offset <= last) {
            long covered =
                    read.isEmpty() ? 0 : Math.min(last + 1, read.getLast().nextOffset());
            if (covered > offset && QueueReader.isReplaced(platform.partitions().fetch(), range, leaderEpoch)) {
                offset = undelivered.absent(range, offset, QueueReader.REPLACED);
            } else if (covered > offset) {
                acquire(data, offset, covered - 1, range.getDeliveries());
                offset = covered;
            } else if (bytes >= (read.isEmpty() ? maxBytes : Math.min(maxBytes, MAX_COPIED_BYTES))) {
                undelivered.giveBack(range, offset);
                return;
            } else {
                int wanted = (int) Math.min(
                        Math.min(maxBytes - bytes, read.isEmpty() ? maxBytes : MAX_COPIED_BYTES),
                        range.getBytes() * (last + 1 - offset) / range.getCount());
                FetchOutcome outcome = QueueReader.fetch(
                        platform.partitions().fetch(), Ids.of(range.getPartition()), offset, Math.max(1, wanted));
                if (outcome instanceof FetchOutcome.Data found && !found.slice().isEmpty()) {
                    read.add(found.slice());
                    bytes += found.slice().sizeBytes();
                    leaderEpoch = found.offsets().leaderEpoch();
                } else {
                    offset = undelivered.absent(range, offset, QueueReader.absent(outcome, offset));
                }
            }
        }
    }

    private static void acquire(PartitionData data, long first, long last, int deliveries) {
        short count = (short) Math.min(Short.MAX_VALUE, deliveries);
        List<AcquiredRecords> all = data.acquiredRecords();
        if (!all.isEmpty()
                && all.getLast().lastOffset() + 1 == first
                && all.getLast().deliveryCount() == count) {
            all.getLast().setLastOffset(last);
        } else {
            all.add(new AcquiredRecords()
                    .setFirstOffset(first)
                    .setLastOffset(last)
                    .setDeliveryCount(count));
        }
    }

    private void attach(PartitionData data, List<LogSlice> read, List<Range> ranges, Undelivered undelivered) {
        try {
            if (!read.isEmpty()) {
                slices.add(new SliceRecords(join(read)));
                data.setRecords(slices.getLast());
            }
        } catch (StorageFailure unreadable) {
            data.acquiredRecords().clear();
            QueueReader.Found why = new QueueReader.Found.Unavailable(Fault.STORAGE_OFFLINE, "");
            ranges.forEach(range -> undelivered.absent(range, range.getFirst(), why));
        }
    }

    /** Takes over the slices. A single one is returned as it is, so that it is sent from its file. */
    private static LogSlice join(List<LogSlice> slices) {
        if (slices.size() == 1) {
            return slices.getFirst();
        }
        try {
            ByteBuffer all = ByteBuffer.allocate(
                    slices.stream().mapToInt(LogSlice::sizeBytes).sum());
            slices.forEach(slice -> all.put(slice.toBuffer()));
            return LogSlice.of(
                    all.flip(), slices.getFirst().baseOffset(), slices.getLast().nextOffset());
        } finally {
            slices.forEach(LogSlice::close);
        }
    }

    HandlerReply reply() {
        return new HandlerReply.WithSlices(response, slices);
    }

    /** Releases the slices; call it instead of {@link #reply}. */
    void discard() {
        slices.forEach(SliceRecords::close);
    }
}
