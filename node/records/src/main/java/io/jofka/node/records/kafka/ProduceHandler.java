package io.jofka.node.records.kafka;

import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.BatchOrder;
import io.jofka.node.broker.BatchOrder.Arrival;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.ProduceService.Transaction;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.kafka.HandlerReply;
import io.jofka.node.kafka.RequestContext;
import io.jofka.node.kafka.ServedApi;
import io.jofka.node.kafka.handler.RequestedPartitions;
import io.jofka.node.kafka.handler.TopicAccess;
import io.jofka.node.kafka.handler.TopicIds;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.TopicImage;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.common.message.ProduceRequestData;
import org.apache.kafka.common.message.ProduceRequestData.PartitionProduceData;
import org.apache.kafka.common.message.ProduceRequestData.TopicProduceData;
import org.apache.kafka.common.record.internal.MemoryRecords;

/**
 * Produce: appends the batches of each partition directly from the request's memory. With acks=0, no response is sent,
 * and an error closes the connection, as in Kafka.
 */
final class ProduceHandler implements ServedApi.Handler<ProduceRequestData> {
    private static final int MAX_TIMEOUT_MS = 60_000;
    private static final short FIRST_VERSION_WITH_ZSTD = 7;
    private static final short FIRST_VERSION_WITH_IDS = 13;
    /** From this version on, a produce request adds its partition to the transaction (KIP-890). */
    private static final short FIRST_VERSION_WITH_TXN_V2 = 12;

    private final ProduceService service;
    private final MetadataImages images;
    private final Clock clock;
    private final BatchOrder order;

    ProduceHandler(ProduceService service, MetadataImages images, Clock clock) {
        this.order = new BatchOrder(() ->
                images.current().nodes().stream().filter(NodeImage::broker).count() > 1);
        this.service = service;
        this.images = images;
        this.clock = clock;
    }

    /** One partition of the request. */
    record Slot(
            int topicIndex,
            TopicProduceData topic,
            Optional<TopicImage> topicImage,
            PartitionProduceData data,
            CompletableFuture<ProduceOutcome> outcome) {
        int partition() {
            return data.index();
        }

        /** Empty if the topic or the partition does not exist. */
        Optional<TopicPartition> target() {
            return RequestedPartitions.find(topicImage, partition());
        }

        ByteBuffer batches() {
            return ProduceHandler.batches(data);
        }

        boolean hasFailed() {
            return outcome.isDone() && !(outcome.resultNow() instanceof ProduceOutcome.Appended);
        }

        /** Whether the batches were rejected because the partition's queue was full. */
        boolean isQueueFull() {
            return outcome.isDone()
                    && outcome.resultNow() instanceof ProduceOutcome.Rejected rejected
                    && rejected.fault() == Fault.OVERLOADED;
        }

        Slot with(CompletableFuture<ProduceOutcome> another) {
            return new Slot(topicIndex, topic, topicImage, data, another);
        }
    }

    @Override
    public boolean isQuick(ProduceRequestData request, RequestContext call) {
        ClusterImage image = images.current();
        for (TopicProduceData topic : request.topicData()) {
            Optional<TopicImage> known = find(image, topic, call);
            for (PartitionProduceData partition : topic.partitionData()) {
                TopicPartition target =
                        RequestedPartitions.find(known, partition.index()).orElse(null);
                if (target == null || !service.isQuick(target, batches(partition))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static Optional<TopicImage> find(ClusterImage image, TopicProduceData topic, RequestContext call) {
        return call.version() >= FIRST_VERSION_WITH_IDS
                ? image.topic(TopicIds.of(topic.topicId()))
                : image.topic(topic.name());
    }

    @Override
    public HandlerReply handle(ProduceRequestData request, RequestContext call) {
        if (request.transactionalId() != null) {
            call.require(ResourceType.TRANSACTIONAL_ID, request.transactionalId());
        }
        ClusterImage image = images.current();
        List<Slot> slots = new ArrayList<>(1);
        int timeoutMs = Math.clamp(request.timeoutMs(), 1, MAX_TIMEOUT_MS);
        boolean full = false;
        int topicIndex = -1;
        for (TopicProduceData topic : request.topicData()) {
            topicIndex++;
            Optional<TopicImage> known = find(image, topic, call);
            boolean permitted = TopicAccess.permits(call, known, topic.name());
            for (PartitionProduceData partition : topic.partitionData()) {
                CompletableFuture<ProduceOutcome> outcome = permitted
                        ? produce(request, call, known, partition, timeoutMs)
                        : rejected(Fault.FORBIDDEN, "the client may not write to the topic");
                Slot slot = new Slot(topicIndex, topic, known, partition, outcome);
                if (slot.hasFailed()) {
                    reportNotStored(slot, orderCheck(call));
                }
                full |= slot.isQueueFull();
                slots.add(slot);
            }
        }
        return full
                ? new HandlerReply.Blocked(() -> {
                    slots.replaceAll(new FullQueueRetry(request, call, timeoutMs)::retry);
                    return reply(request, call, slots);
                })
                : reply(request, call, slots);
    }

    /**
     * Retries batches that were rejected because their partition's queue was full, as soon as there is room. An
     * overload error would make many producers drop the records. Instead, they are slowed down, because their
     * connection is not read in the meantime. The response is sent within the timeout of the request.
     */
    private final class FullQueueRetry {
        private final ProduceRequestData request;
        private final RequestContext call;
        private final long endNanos;
        private final long reserveMs;

        FullQueueRetry(ProduceRequestData request, RequestContext call, int timeoutMs) {
            this.request = request;
            this.call = call;
            this.endNanos = clock.nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
            this.reserveMs = timeoutMs / 4;
        }

        private int remainingMs() {
            return (int) TimeUnit.NANOSECONDS.toMillis(endNanos - clock.nanos());
        }

        Slot retry(Slot slot) {
            Slot last = slot;
            while (last.isQueueFull() && remainingMs() > reserveMs && awaitQueueCapacity(slot)) {
                last = slot.with(produce(request, call, slot.topicImage(), slot.data(), Math.max(1, remainingMs())));
            }
            return last;
        }

        /** Waits for room in the queue. Returns false on timeout or if the node is stopping. */
        private boolean awaitQueueCapacity(Slot slot) {
            TopicPartition partition =
                    new TopicPartition(slot.topicImage().orElseThrow().id(), slot.partition());
            return call.client().interruptibly(() -> {
                try {
                    service.whenQueueDrained(partition)
                            .get(Math.max(1, remainingMs() - reserveMs), TimeUnit.MILLISECONDS);
                    return true;
                } catch (TimeoutException | ExecutionException e) {
                    return false;
                } catch (InterruptedException e) {
                    Thread.currentThread().interrupt();
                    return false;
                }
            });
        }
    }

    private HandlerReply reply(ProduceRequestData request, RequestContext call, List<Slot> slots) {
        boolean done = true;
        for (Slot slot : slots) {
            done &= slot.outcome().isDone();
        }
        if (done) {
            return response(request, call, slots);
        }
        if (slots.size() == 1) {
            return new HandlerReply.Later(
                    slots.getFirst().outcome().thenApply(outcome -> response(request, call, slots)));
        }
        CompletableFuture<?>[] all = slots.stream().map(Slot::outcome).toArray(CompletableFuture<?>[]::new);
        return new HandlerReply.Later(CompletableFuture.allOf(all).thenApply(none -> response(request, call, slots)));
    }

    private CompletableFuture<ProduceOutcome> produce(
            ProduceRequestData request,
            RequestContext call,
            Optional<TopicImage> known,
            PartitionProduceData partition,
            int timeoutMs) {
        String transactionalId = request.transactionalId();
        if (known.isEmpty()) {
            return call.version() >= FIRST_VERSION_WITH_IDS
                    ? rejected(Fault.UNKNOWN_TOPIC_ID, "the topic id does not exist")
                    : rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, "the topic does not exist");
        }
        TopicImage topic = known.get();
        if (topic.partition(partition.index()).isEmpty()) {
            return rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, "the partition does not exist");
        }
        if (request.acks() < -1 || request.acks() > 1) {
            return rejected(Fault.INVALID_PARAMETER, "acks must be 0, 1 or -1");
        }
        if (topic.internal()) {
            return rejected(Fault.INVALID_TOPIC, "only nodes can write to internal topics");
        }
        ByteBuffer batches = batches(partition);
        if (batches.remaining() < BatchFields.LOG_OVERHEAD
                || BatchFields.sizeAt(batches, batches.position()) > batches.remaining()) {
            return rejected(
                    Fault.INVALID_RECORD, "a produce request must have a whole record batch for each partition");
        }
        if (call.version() < FIRST_VERSION_WITH_ZSTD && isZstd(batches)) {
            return rejected(Fault.UNSUPPORTED_COMPRESSION, "zstd requires produce version 7 or newer");
        }
        boolean addsPartition = transactionalId != null && call.version() >= FIRST_VERSION_WITH_TXN_V2;
        return service.produce(
                new TopicPartition(topic.id(), partition.index()),
                batches,
                ProduceOptions.pipelined(
                        // otherwise a transaction could be committed and still lose records
                        isTransactional(batches) ? Acks.ALL : acks(request.acks()),
                        timeoutMs,
                        Optional.ofNullable(transactionalId).map(id -> new Transaction(id, addsPartition)),
                        // such a producer starts each transaction with sequence 0
                        addsPartition && isTransactional(batches) ? Optional.empty() : Optional.of(orderCheck(call))));
    }

    private static ByteBuffer batches(PartitionProduceData data) {
        return data.records() instanceof MemoryRecords records ? records.buffer() : ByteBuffer.allocate(0);
    }

    private static Acks acks(short acks) {
        return switch (acks) {
            case 0 -> Acks.NONE;
            case 1 -> Acks.LEADER;
            default -> Acks.ALL;
        };
    }

    private static boolean isZstd(ByteBuffer batches) {
        return (attributes(batches) & BatchFields.CODEC_MASK) == Compression.ZSTD.id();
    }

    static boolean isTransactional(ByteBuffer batches) {
        return (attributes(batches) & BatchFields.TRANSACTIONAL_FLAG) != 0;
    }

    /** The attributes of the first batch, which is not validated yet; 0 if it has no header. */
    private static int attributes(ByteBuffer batches) {
        int start = batches.position();
        return batches.remaining() >= BatchFields.HEADER_SIZE
                        && batches.get(start + BatchFields.MAGIC) == BatchFields.CURRENT_MAGIC
                ? batches.getShort(start + BatchFields.ATTRIBUTES)
                : 0;
    }

    private static CompletableFuture<ProduceOutcome> rejected(Fault fault, String detail) {
        return CompletableFuture.completedFuture(new ProduceOutcome.Rejected(fault, detail));
    }

    private BatchOrder.Check orderCheck(RequestContext call) {
        return new BatchOrder.Check(
                order, call.client().openedNanos(), call.pipelined() ? Arrival.PIPELINED : Arrival.ALONE);
    }

    private static void reportNotStored(Slot slot, BatchOrder.Check check) {
        slot.target()
                .ifPresentOrElse(
                        target -> check.notStored(target, slot.batches()),
                        () -> check.notStored(slot.partition(), slot.batches()));
    }

    private HandlerReply response(ProduceRequestData request, RequestContext call, List<Slot> slots) {
        ProduceResponseBuilder response = new ProduceResponseBuilder(
                call.version(), request, call.client().listener());
        for (Slot slot : slots) {
            if (slot.hasFailed()) {
                reportNotStored(slot, orderCheck(call));
            }
            response.add(slot.hasFailed() ? withConfirmedGap(slot) : slot, images);
        }
        if (request.acks() != 0) {
            return new HandlerReply.Now(response.response());
        }
        response.failure().ifPresent(reason -> call.client().disconnect("produce with acks=0 failed: " + reason));
        return HandlerReply.NONE;
    }

    /** See {@link BatchOrder#confirmsGap}. */
    private Slot withConfirmedGap(Slot slot) {
        return slot.outcome().resultNow() instanceof ProduceOutcome.Rejected gap
                        && gap.fault() == Fault.SEQUENCE_GAP
                        && !order.confirmsGap(slot.target().orElseThrow(), slot.batches())
                ? slot.with(rejected(Fault.LEADER_NOT_AVAILABLE, gap.detail()))
                : slot;
    }
}
