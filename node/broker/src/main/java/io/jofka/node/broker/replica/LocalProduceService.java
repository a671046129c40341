package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.AppendCheck;
import io.jofka.node.broker.BatchOrder;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.RecordCheck;
import io.jofka.node.broker.replica.BatchValidation.Validated;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.partition.FirstSequence;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/** Produces to the partitions that this node leads. Thread-safe. */
final class LocalProduceService implements ProduceService {
    private static final System.Logger LOGGER = System.getLogger(LocalProduceService.class.getName());
    private static final long NANOS_PER_MS = 1_000_000L;

    private final PartitionLookup partitions;
    private final IsolationCheck isolation;
    private final BatchValidation validation;
    private final Clock clock;
    private final BrokerMetrics metrics;
    private final List<AppendCheck> checks = new CopyOnWriteArrayList<>();
    private volatile RecordCheck.Source recordChecks = (_, _) -> null;

    LocalProduceService(
            PartitionLookup partitions,
            IsolationCheck isolation,
            BatchValidation validation,
            Clock clock,
            BrokerMetrics metrics) {
        this.partitions = partitions;
        this.isolation = isolation;
        this.validation = validation;
        this.clock = clock;
        this.metrics = metrics;
    }

    @Override
    public CompletableFuture<ProduceOutcome> produce(
            TopicPartition partition, ByteBuffer batches, ProduceOptions options) {
        long deadlineNanos = clock.nanos() + options.timeoutMs() * NANOS_PER_MS;
        PartitionLookup.Found found = partitions.find(partition);
        if (!(found instanceof PartitionLookup.Found.Here)) {
            notStored(partition, batches, options);
        }
        return produce(found, batches, options, deadlineNanos, true);
    }

    private static void notStored(TopicPartition partition, ByteBuffer batches, ProduceOptions options) {
        options.order().ifPresent(check -> check.notStored(partition, batches));
    }

    @Override
    public boolean isQuick(TopicPartition partition, ByteBuffer batches) {
        return partitions.find(partition) instanceof PartitionLookup.Found.Here(LeaderReplica leader)
                && !BatchValidation.needsCodec(batches, leader.settings())
                && recordChecks.begin(partition, false) == null;
    }

    @Override
    public CompletableFuture<?> whenQueueDrained(TopicPartition partition) {
        return partitions.find(partition) instanceof PartitionLookup.Found.Here here
                ? here.leader().whenQueueDrained()
                : CompletableFuture.completedFuture(true);
    }

    private CompletableFuture<ProduceOutcome> produce(
            PartitionLookup.Found found,
            ByteBuffer batches,
            ProduceOptions options,
            long deadlineNanos,
            boolean mayBlock) {
        return switch (found) {
            case PartitionLookup.Found.Here h -> append(h.leader(), batches, options, deadlineNanos, mayBlock);
            case PartitionLookup.Found.NotHere n -> rejected(new ProduceOutcome.Rejected(n.fault(), n.detail()));
            case PartitionLookup.Found.Opening o ->
                o.opened().thenCompose(later -> {
                    if (deadlineNanos - clock.nanos() <= 0) {
                        return rejected(new ProduceOutcome.Rejected(
                                Fault.LEADER_NOT_AVAILABLE, "The partition did not open in time."));
                    }
                    return produce(later, batches, options.delayed(options.timeoutMs()), deadlineNanos, false);
                });
        };
    }

    /** Appends only during this leadership, even if this node leads the partition again later. */
    CompletableFuture<ProduceOutcome> produce(LeaderReplica leader, ByteBuffer batches, ProduceOptions options) {
        return append(leader, batches, options, clock.nanos() + options.timeoutMs() * NANOS_PER_MS, false);
    }

    private CompletableFuture<ProduceOutcome> append(
            LeaderReplica leader, ByteBuffer batches, ProduceOptions options, long deadlineNanos, boolean mayBlock) {
        if (options.acks() == Acks.ALL && isolation.isIsolated(leader)) {
            notStored(leader.partition(), batches, options);
            return rejected(new ProduceOutcome.Rejected(
                    Fault.LEADER_NOT_AVAILABLE,
                    "The leader is isolated from the controllers and from at least one in-sync replica."));
        }
        RecordCheck content = null;
        Validated validated;
        try {
            content = recordChecks.begin(leader.partition(), mayBlock);
            validated = runAppendChecks(
                    leader, validation.validate(batches, options, leader.settings(), clock.wallMs(), content));
        } catch (RuntimeException bug) {
            LOGGER.log(System.Logger.Level.ERROR, "checking records for " + leader.partition() + " failed", bug);
            validated =
                    new Validated.Bad(new ProduceOutcome.Rejected(Fault.INTERNAL, "The records could not be checked."));
        }
        return switch (validated) {
            case Validated.Bad(ProduceOutcome.Rejected why) -> {
                notStored(leader.partition(), batches, options);
                yield rejected(withLogStart(leader, why));
            }
            case Validated.Good good ->
                content == null || options.duplicateOnly()
                        ? submit(leader, good, options, deadlineNanos)
                        : submitChecked(leader, good, options, deadlineNanos, content);
        };
    }

    /** A batch that fails the check may have passed it before, and its producer must then learn that it is stored. */
    private CompletableFuture<ProduceOutcome> submitChecked(
            LeaderReplica leader,
            Validated.Good good,
            ProduceOptions options,
            long deadlineNanos,
            RecordCheck content) {
        ProduceOutcome.Rejected why = content.rejection().orElse(null);
        if (why == null) {
            return submit(leader, good, options, deadlineNanos);
        }
        return submit(leader, good, options.asDuplicateOnly(), deadlineNanos).thenApply(outcome -> {
            if (outcome instanceof ProduceOutcome.Rejected rejected && rejected.fault() == Fault.INVALID_RECORD) {
                content.rejected();
                return withLogStart(leader, why);
            }
            return outcome;
        });
    }

    private static ProduceOutcome.Rejected withLogStart(LeaderReplica leader, ProduceOutcome.Rejected why) {
        return new ProduceOutcome.Rejected(
                why.fault(), why.detail(), why.recordErrors(), leader.offsets().logStartOffset());
    }

    private CompletableFuture<ProduceOutcome> submit(
            LeaderReplica leader, Validated.Good good, ProduceOptions options, long deadlineNanos) {
        int bytes = good.batches().remaining();
        CompletableFuture<ProduceOutcome> future =
                leader.append(good.batches(), good.headers(), options, deadlineNanos);
        BatchHeader first = good.headers().getFirst();
        if (options.first() == FirstSequence.ZERO && first.hasProducerId() && !first.isTransactional()) {
            future = future.thenApply(outcome -> LateRetry.resolve(leader, first, outcome));
        }
        if (future.isDone()) {
            recordOutcome(leader, options, future.resultNow(), bytes, good.headers());
        } else {
            var _ = future.thenAccept(outcome -> recordOutcome(leader, options, outcome, bytes, good.headers()));
        }
        return future;
    }

    void add(AppendCheck check) {
        checks.add(check);
    }

    void checkRecords(RecordCheck.Source source) {
        recordChecks = source;
    }

    private Validated runAppendChecks(LeaderReplica leader, Validated validated) {
        if (checks.isEmpty() || !(validated instanceof Validated.Good good)) {
            return validated;
        }
        for (AppendCheck check : checks) {
            Optional<ProduceOutcome.Rejected> rejection =
                    check.rejection(leader.partition(), good.batches().asReadOnlyBuffer());
            if (rejection.isPresent()) {
                return new Validated.Bad(rejection.get());
            }
        }
        return good;
    }

    private void recordOutcome(
            LeaderReplica leader,
            ProduceOptions options,
            ProduceOutcome outcome,
            int bytes,
            List<BatchHeader> headers) {
        count(outcome, bytes, headers);
        BatchOrder.Check check = options.order().orElse(null);
        if (check != null && !(outcome instanceof ProduceOutcome.Appended)) {
            check.notStored(leader.partition(), headers.getFirst());
        }
    }

    private void count(ProduceOutcome outcome, int bytes, List<BatchHeader> headers) {
        switch (outcome) {
            case ProduceOutcome.Appended a -> {
                if (a.duplicate()) {
                    metrics.duplicateBatches.increment();
                } else {
                    metrics.producedBytes.add(bytes);
                    metrics.producedRecords.add(a.lastOffset() - a.baseOffset() + 1);
                    metrics.producedBatches.add(headers.size());
                }
            }
            case ProduceOutcome.Rejected r -> metrics.rejectedProduces.increment();
            case ProduceOutcome.Unknown u -> metrics.unknownProduces.increment();
        }
    }

    private CompletableFuture<ProduceOutcome> rejected(ProduceOutcome.Rejected rejection) {
        metrics.rejectedProduces.increment();
        return CompletableFuture.completedFuture(rejection);
    }
}
