package io.jofka.node.rest;

import io.jofka.api.batch.BatchCheck;
import io.jofka.api.batch.BatchChecks;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.Replica;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.OffsetService.Query;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.ProduceService.Transaction;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.broker.ReplicaDescriptions.LeaderDescription;
import io.jofka.node.broker.ReplicaDescriptions.LogEnd;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.broker.TransactionAdmission.Producer;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.partition.ProducerEntry;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.Log.EpochEnd;
import io.jofka.node.storage.Log.TimestampedOffset;
import io.jofka.node.storage.LogSlice;
import io.jofka.node.storage.log.LogDirectory;
import java.nio.ByteBuffer;
import java.nio.channels.WritableByteChannel;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * The log of all partitions in memory, with real record batches: offsets, producer sequences, delete-records, waiting
 * fetches. One lock; a partition can be told to fail.
 */
public final class MemoryLog implements ProduceService, FetchService, OffsetService, ReplicaDescriptions {
    private final Set<TopicPartition> delayed = new HashSet<>();
    private final Map<TopicPartition, Partition> partitions = new ConcurrentHashMap<>();
    private TransactionAdmission admission =
            (_, _) -> CompletableFuture.completedFuture(new TransactionAdmission.Response.Admitted(1));

    private static final class Partition {
        final List<ByteBuffer> batches = new ArrayList<>();
        final List<AbortedTransaction> aborted = new ArrayList<>();
        final Map<Long, ProduceOutcome.Appended> lastByProducer = new ConcurrentHashMap<>();
        final Map<Long, BatchHeader> lastHeader = new ConcurrentHashMap<>();
        long start;
        long end;
        ProduceOutcome failure = new ProduceOutcome.Rejected(Fault.INTERNAL, "");
        boolean fails;
        boolean offline;
        Runnable onAppend = () -> {};
        /** What fetches show; all that there is from the next append on. */
        long shownEnd = Long.MAX_VALUE;

        /** Fetches from this offset on are refused. */
        long readableEnd = Long.MAX_VALUE;

        int unanswered;
        /** Last offset of a batch that is damaged and has no copy. */
        long lost = -1;
    }

    private Partition of(TopicPartition partition) {
        return partitions.computeIfAbsent(partition, p -> new Partition());
    }

    public synchronized void fail(TopicPartition partition, Fault fault, String detail) {
        of(partition).failure = new ProduceOutcome.Rejected(fault, detail);
        of(partition).fails = true;
    }

    /** Every append of the partition has this outcome, whatever the log does. */
    public synchronized void fail(TopicPartition partition, ProduceOutcome outcome) {
        of(partition).failure = outcome;
        of(partition).fails = true;
    }

    /** The next appends are done, but their outcome is not known. */
    public synchronized void loseResponses(TopicPartition partition, int count) {
        of(partition).unanswered = count;
    }

    /** As a new leader that lacks replicas: it serves the records below this offset, and refuses further fetches. */
    public synchronized void serveOnlyBelow(TopicPartition partition, long offset) {
        of(partition).readableEnd = offset;
    }

    /** As a new leader that has all records and does not know yet that they are committed. */
    public synchronized void forgetHighWatermark(TopicPartition partition) {
        of(partition).shownEnd = of(partition).start;
    }

    /** Runs after the next appends of this partition. */
    public synchronized void onAppend(TopicPartition partition, Runnable action) {
        of(partition).onAppend = action;
    }

    /** Whether fetches of the partition are refused. */
    public synchronized void offline(TopicPartition partition, boolean offline) {
        of(partition).offline = offline;
        notifyAll();
    }

    /** Damages the batch that ends with this offset. */
    public synchronized void lose(TopicPartition partition, long lastOffset) {
        of(partition).lost = lastOffset;
    }

    /** Removes the batch that starts at this offset, as compaction does. */
    public synchronized void compact(TopicPartition partition, long baseOffset) {
        of(partition).batches.removeIf(batch -> batch.getLong(0) == baseOffset);
    }

    /** The next append arrives late, so that one that does not wait for it overtakes it. */
    public synchronized void delayNext(TopicPartition partition) {
        delayed.add(partition);
    }

    public synchronized void heal(TopicPartition partition) {
        of(partition).fails = false;
    }

    public synchronized void aborted(TopicPartition partition, AbortedTransaction transaction) {
        of(partition).aborted.add(transaction);
    }

    /** Appends bytes as they are, with the next offset; control batches come this way. */
    public synchronized long appendRaw(TopicPartition partition, ByteBuffer batch) {
        Partition log = of(partition);
        ByteBuffer copy =
                ByteBuffer.allocate(batch.remaining()).put(batch.duplicate()).flip();
        BatchFields.setBaseOffset(copy, 0, log.end);
        BatchFields.setLeaderEpoch(copy, 0, 1);
        log.batches.add(copy);
        long base = log.end;
        log.end = BatchHeader.read(copy, 0).nextOffset();
        notifyAll();
        return base;
    }

    @Override
    public synchronized CompletableFuture<ProduceOutcome> produce(
            TopicPartition partition, ByteBuffer batches, ProduceOptions options) {
        if (delayed.remove(partition)) {
            return CompletableFuture.supplyAsync(
                    () -> produce(partition, batches, options).join(),
                    CompletableFuture.delayedExecutor(500, TimeUnit.MILLISECONDS));
        }
        return CompletableFuture.completedFuture(
                switch (BatchChecks.structure(batches, 64 << 20)) {
                    case BatchCheck.Invalid invalid -> new ProduceOutcome.Rejected(invalid.fault(), invalid.detail());
                    case BatchCheck.Valid valid ->
                        options.transaction()
                                .flatMap(transaction -> rejection(
                                        partition, transaction, valid.headers().getFirst()))
                                .orElseGet(() -> append(partition, batches));
                });
    }

    private Optional<ProduceOutcome> rejection(TopicPartition partition, Transaction transaction, BatchHeader first) {
        Producer producer = new Producer(
                transaction.transactionalId(), first.producerId(), first.producerEpoch(), transaction.adds());
        return admission.admit(partition, producer).join()
                        instanceof TransactionAdmission.Response.Rejected(Fault fault, String detail)
                ? Optional.of(new ProduceOutcome.Rejected(fault, detail))
                : Optional.empty();
    }

    /** Sets the coordinator of transactions. */
    public synchronized void admitting(TransactionAdmission coordinator) {
        admission = coordinator;
    }

    private ProduceOutcome append(TopicPartition partition, ByteBuffer batches) {
        Partition log = of(partition);
        if (log.fails) {
            return log.failure;
        }
        return switch (BatchChecks.structure(batches, 64 << 20)) {
            case BatchCheck.Invalid invalid -> new ProduceOutcome.Rejected(invalid.fault(), invalid.detail());
            case BatchCheck.Valid valid -> append(partition, log, batches, valid.headers());
        };
    }

    private ProduceOutcome append(
            TopicPartition partition, Partition log, ByteBuffer batches, List<BatchHeader> headers) {
        BatchHeader first = headers.getFirst();
        BatchHeader last = log.lastHeader.get(first.producerId());
        ProduceOutcome.Appended old = log.lastByProducer.get(first.producerId());
        if (first.hasProducerId()) {
            if (last != null
                    && old != null
                    && last.baseSequence() == first.baseSequence()
                    && last.producerEpoch() == first.producerEpoch()) {
                return new ProduceOutcome.Appended(old.baseOffset(), old.lastOffset(), -1, log.start, true);
            }
            if (last != null && first.producerEpoch() < last.producerEpoch()) {
                return new ProduceOutcome.Rejected(Fault.FENCED_PRODUCER, "A newer epoch exists.");
            }
            int expected = last == null || first.producerEpoch() > last.producerEpoch() ? 0 : last.lastSequence() + 1;
            if (first.baseSequence() != expected) {
                return new ProduceOutcome.Rejected(Fault.SEQUENCE_GAP, "Expected " + expected + ".");
            }
        }
        long base = log.end;
        log.shownEnd = Long.MAX_VALUE;
        int at = batches.position();
        for (BatchHeader header : headers) {
            appendRaw(partition, batches.slice(at, header.sizeBytes()));
            at += header.sizeBytes();
        }
        ProduceOutcome.Appended appended = new ProduceOutcome.Appended(base, log.end - 1, -1, log.start, false);
        log.onAppend.run();
        if (first.hasProducerId()) {
            log.lastHeader.put(first.producerId(), first);
            log.lastByProducer.put(first.producerId(), appended);
        }
        if (log.unanswered > 0) {
            log.unanswered--;
            return new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "The answer was lost.");
        }
        return appended;
    }

    @Override
    public synchronized List<FetchOutcome> fetch(FetchRequest request) {
        long deadline = System.nanoTime() + request.maxWaitMs() * 1_000_000L;
        while (true) {
            List<FetchOutcome> outcomes = new ArrayList<>();
            int bytes = 0;
            boolean rejected = false;
            for (FetchPosition position : request.positions()) {
                FetchOutcome outcome = fetchOne(position, request.maxBytes() - bytes);
                if (outcome instanceof FetchOutcome.Data data) {
                    bytes += data.slice().sizeBytes();
                } else {
                    rejected = true;
                }
                outcomes.add(outcome);
            }
            long left = (deadline - System.nanoTime()) / 1_000_000;
            if (bytes >= request.minBytes() || rejected || left <= 0) {
                return outcomes;
            }
            try {
                wait(left);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return outcomes;
            }
        }
    }

    private FetchOutcome fetchOne(FetchPosition position, int maxBytes) {
        Partition log = of(position.partition());
        PartitionOffsets now = offsetsOf(log);
        if (log.offline) {
            return new FetchOutcome.Rejected(Fault.LEADER_NOT_AVAILABLE, "No leader.", now);
        }
        if (position.offset() >= log.readableEnd) {
            return new FetchOutcome.Rejected(Fault.NOT_ENOUGH_REPLICAS, "The end is unknown.", now);
        }
        if (position.offset() < log.start || position.offset() > log.end) {
            return new FetchOutcome.Rejected(Fault.OFFSET_OUT_OF_RANGE, "Offset is not in the log.", now);
        }
        List<ByteBuffer> found = new ArrayList<>();
        int size = 0;
        long next = position.offset();
        for (ByteBuffer batch : log.batches) {
            BatchHeader header = BatchHeader.read(batch, 0);
            if (header.nextOffset() <= position.offset()) {
                continue;
            }
            if (header.lastOffset() == log.lost && found.isEmpty()) {
                return new FetchOutcome.Rejected(Fault.RECORDS_LOST, "The log is damaged.", now);
            }
            if (header.lastOffset() == log.lost || header.nextOffset() > Math.min(log.shownEnd, log.readableEnd)) {
                break;
            }
            int limit = Math.min(maxBytes, position.maxBytes());
            if (!found.isEmpty() && size + batch.remaining() > limit) {
                break;
            }
            found.add(batch);
            size += batch.remaining();
            next = header.nextOffset();
        }
        ByteBuffer all = ByteBuffer.allocate(size);
        found.forEach(batch -> all.put(batch.duplicate()));
        List<AbortedTransaction> aborted = log.aborted.stream()
                .filter(one -> one.lastOffset() >= position.offset())
                .toList();
        return new FetchOutcome.Data(new HeapSlice(all.flip(), next), now, aborted);
    }

    private static PartitionOffsets offsetsOf(Partition log) {
        long shown = Math.min(log.end, log.shownEnd);
        return new PartitionOffsets(log.start, shown, shown, log.end, 1);
    }

    @Override
    public synchronized Outcome<PartitionOffsets> offsets(TopicPartition partition, int currentLeaderEpoch) {
        return new Outcome.Ok<>(offsetsOf(of(partition)));
    }

    @Override
    public synchronized Outcome<TimestampedOffset> find(
            TopicPartition partition, Query query, Isolation isolation, int currentLeaderEpoch) {
        Partition log = of(partition);
        return new Outcome.Ok<>(
                switch (query) {
                    case Query.Earliest e -> new TimestampedOffset(log.start, -1, 1);
                    case Query.Latest l -> new TimestampedOffset(log.end, -1, 1);
                    case Query.Tiered tiered -> throw new IllegalArgumentException("not tiered");
                    case Query.Retained _ -> throw new IllegalArgumentException("no retention");
                    case Query.MaxTimestamp m -> new TimestampedOffset(log.end - 1, 0, 1);
                    case Query.AtTime at -> atTime(log, at.timestampMs());
                });
    }

    private static TimestampedOffset atTime(Partition log, long timestampMs) {
        for (ByteBuffer batch : log.batches) {
            for (var record :
                    io.jofka.api.batch.BatchReader.of(batch, 0, io.jofka.api.batch.InflationLimits.defaults())) {
                if (record.timestampMs() >= timestampMs && record.offset() >= log.start) {
                    return new TimestampedOffset(record.offset(), record.timestampMs(), 1);
                }
            }
        }
        return new TimestampedOffset(-1, -1, -1);
    }

    @Override
    public Outcome<EpochEnd> endOffsetFor(TopicPartition partition, int leaderEpoch, int currentLeaderEpoch) {
        throw new UnsupportedOperationException("REST does not ask");
    }

    @Override
    public synchronized CompletableFuture<Outcome<Long>> deleteRecords(TopicPartition partition, long beforeOffset) {
        Partition log = of(partition);
        log.start = Math.max(log.start, beforeOffset < 0 ? log.end : beforeOffset);
        return CompletableFuture.completedFuture(new Outcome.Ok<>(log.start));
    }

    private record HeapSlice(ByteBuffer bytes, long nextOffset) implements LogSlice {
        @Override
        public int sizeBytes() {
            return bytes.remaining();
        }

        @Override
        public long baseOffset() {
            return isEmpty() ? nextOffset : bytes.getLong(0);
        }

        @Override
        public long transferTo(int from, int count, WritableByteChannel target) {
            try {
                return target.write(bytes.slice(from, count));
            } catch (java.io.IOException e) {
                throw new java.io.UncheckedIOException(e);
            }
        }

        @Override
        public ByteBuffer toBuffer() {
            return bytes.duplicate();
        }

        @Override
        public void close() {
            // nothing is held
        }
    }

    // The data path describes no replicas.

    @Override
    public Optional<Replica> replica(TopicPartition partition) {
        return Optional.empty();
    }

    @Override
    public List<Replica> replicas() {
        return List.of();
    }

    @Override
    public List<LogDirectory> directories() {
        return List.of();
    }

    @Override
    public List<ProducerEntry> producers(TopicPartition partition) {
        return List.of();
    }

    @Override
    public List<Optional<LeaderDescription>> describeLeaders(List<TopicPartition> partitions) {
        return partitions.stream().map(_ -> Optional.<LeaderDescription>empty()).toList();
    }

    @Override
    public CompletableFuture<Optional<LogEnd>> logEnd(int node, TopicPartition partition) {
        return CompletableFuture.completedFuture(Optional.empty());
    }
}
