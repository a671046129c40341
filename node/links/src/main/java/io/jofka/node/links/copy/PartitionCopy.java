package io.jofka.node.links.copy;

import io.jofka.api.batch.BadBatch;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.replica.PartitionLeadership;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceRequest;
import io.jofka.node.links.machine.CopyMachine;
import io.jofka.node.links.machine.CopyStep;
import io.jofka.node.links.machine.SourceBatch;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.TopicCopy;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Runs the {@link CopyMachine} of one partition that this node leads. Confined to the thread of its {@link Copier}. */
final class PartitionCopy implements SourceRequest {
    private static final long RETRY_BACKOFF_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long START_PERIOD_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Copying waits while the followers, or the disk, are this far behind. */
    private static final long MAX_UNCOMMITTED_BYTES = 16L << 20;

    private final CopyContext context;
    private final TopicPartition id;
    private final SourcePartition source;
    private final PartitionLeadership leadership;
    private final LongConsumer traffic;
    private final UnaryOperator<CopyStep> limit;
    private TopicCopy copy;
    private CopyMachine.Topic topic;
    private @Nullable CopyMachine machine;
    private String problem = "";
    private long retryAtNanos;
    private long startAtNanos;
    private long uncommittedFrom;
    private long uncommittedBytes;

    /**
     * @param traffic is told the size of each response
     * @param limit may hold back batches
     */
    PartitionCopy(
            CopyContext context,
            TopicCopy copy,
            CopyMachine.Topic topic,
            TopicPartition id,
            PartitionLeadership leadership,
            LongConsumer traffic,
            UnaryOperator<CopyStep> limit) {
        this.context = context;
        this.copy = copy;
        this.topic = topic;
        this.id = id;
        this.source = new SourcePartition(copy.name(), id.partition());
        this.leadership = leadership;
        this.traffic = traffic;
        this.limit = limit;
        this.retryAtNanos = nanos();
        this.startAtNanos = retryAtNanos;
    }

    TopicPartition id() {
        return id;
    }

    void update(TopicCopy newCopy, CopyMachine.Topic newTopic) {
        copy = newCopy;
        topic = newTopic;
    }

    boolean isOver() {
        return leadership.isOver();
    }

    boolean isCompared() {
        return machine != null && machine.isCompared();
    }

    /** What keeps it from being copied; empty if nothing does. */
    String problem() {
        return problem;
    }

    /** Moves the start of the log if that is due, and returns whether the partition has a request for the source. */
    boolean prepare() {
        PartitionOffsets at = leadership.offsets();
        if (isOver() || nanos() - retryAtNanos < 0) {
            return false;
        }
        if (machine == null && at.highWatermark() == at.logEndOffset()) {
            machine = load(at);
        }
        if (machine == null) {
            return false;
        }
        long start = machine.start(at.highWatermark());
        if (start > at.logStartOffset() && nanos() - startAtNanos >= 0) {
            startAtNanos = nanos() + START_PERIOD_NANOS;
            // repeated until it has succeeded
            var _ = leadership.deleteRecords(start);
        }
        if (at.highWatermark() >= uncommittedFrom) {
            uncommittedFrom = at.logEndOffset();
            uncommittedBytes = 0;
        }
        return uncommittedBytes < MAX_UNCOMMITTED_BYTES;
    }

    private @Nullable CopyMachine load(PartitionOffsets at) {
        long end = at.logEndOffset();
        if (at.logStartOffset() == end) {
            var image = context.platform().images().current();
            Optional<LinkRow> link = LinkRows.link(image, copy.row().getLink());
            boolean adopts = link.filter(LinkRow::getAdopt).isPresent();
            return adopts ? CopyMachine.adoptingEmpty(end) : new CopyMachine(end, Optional.empty());
        }
        var last = List.of(new FetchService.FetchPosition(id, end - 1, 1));
        var request = new FetchService.FetchRequest(last, 1, 1, 0, FetchService.Isolation.READ_UNCOMMITTED);
        List<FetchOutcome> outcomes = context.broker().fetch().fetchReady(request);
        try {
            if (outcomes.getFirst() instanceof FetchOutcome.Data data && data.hasRecords()) {
                ByteBuffer batch = data.slice().toBuffer();
                return new CopyMachine(end, Optional.of(SourceBatch.read(batch, batch.position())));
            } else if (outcomes.getFirst() instanceof FetchOutcome.Rejected rejected) {
                retryLater("its last batch cannot be read: " + rejected.detail());
            }
            return null;
        } finally {
            FetchOutcome.close(outcomes);
        }
    }

    @Override
    public SourcePartition source() {
        return source;
    }

    @Override
    public String sourceTopicId() {
        return copy.row().getSourceTopicId();
    }

    @Override
    public long offset() {
        return machine == null ? Long.MIN_VALUE : machine.request();
    }

    @Override
    public void fetched(ByteBuffer batches, long highWatermark, long start, long askedMs) {
        traffic.accept(batches.remaining());
        carryOut(limit.apply(Objects.requireNonNull(machine).fetched(batches, highWatermark, start, askedMs, topic)));
    }

    @Override
    public void outOfRange() {
        Objects.requireNonNull(machine).outOfRange();
    }

    @Override
    public void startFound(long start) {
        carryOut(Objects.requireNonNull(machine)
                .startFound(start, leadership.openProducers().join()));
    }

    @Override
    public void interrupted(String reason) {
        problem = reason;
        if (machine != null) {
            machine.interrupted();
        }
    }

    private void carryOut(CopyStep step) {
        problem = "";
        switch (step) {
            case CopyStep.Nothing _ -> {}
            case CopyStep.Append append -> append(append);
            case CopyStep.Retry retry -> retryLater(retry.detail());
            case CopyStep.Stop stop -> {
                // if the stop cannot be stored, the new machine comes to it again
                reload(stop.detail());
                if (!isOver() && (topic.compacted() || !isCompactedAtSource())) {
                    context.table()
                            .stop(copy, stop.state(), "In partition " + id.partition() + ", " + stop.detail() + ".");
                }
            }
        }
    }

    /** The gaps that compaction leaves can arrive before the setting that explains them. */
    private boolean isCompactedAtSource() {
        var image = context.platform().images().current();
        LinkRow link = LinkTable.require(image, copy.row().getLink());
        var found = context.sources().ask(link, admin -> admin.topics(copy.name()::equals));
        return found.values().stream()
                .anyMatch(
                        one -> one.configs().getOrDefault("cleanup.policy", "").contains("compact"));
    }

    private void append(CopyStep.Append step) {
        int bytes = step.batches().remaining();
        ProduceOutcome outcome;
        try {
            outcome = leadership.copy(step.batches(), step.headers()).join();
        } catch (BadBatch unreadable) {
            retryLater("a marker of the source is unreadable: " + unreadable.detail());
            return;
        }
        switch (outcome) {
            case ProduceOutcome.Appended appended -> {
                Objects.requireNonNull(machine).appended(step);
                uncommittedBytes += bytes;
                context.copiedBytes().add(bytes);
                reportExpired(step.expired(), appended.baseOffset());
            }
            case ProduceOutcome.Rejected rejected -> reload("the append failed: " + rejected.detail());
            case ProduceOutcome.Unknown unknown -> reload("the append failed: " + unknown.detail());
        }
    }

    private void reportExpired(long offsets, long before) {
        if (offsets > 0) {
            String link = copy.row().getLink();
            String message = "The source of link " + link + " deleted " + offsets + " offsets of " + source
                    + " near offset " + before + " before they were copied.";
            Map<String, Object> details = Map.of("link", link, "topic", source.topic(), "partition", source.number());
            context.platform().node().events().publish("link.skipped", message, details);
        }
    }

    private void reload(String reason) {
        machine = null;
        retryLater(reason);
    }

    private void retryLater(String reason) {
        problem = reason;
        retryAtNanos = nanos() + RETRY_BACKOFF_NANOS;
    }

    private long nanos() {
        return context.platform().clock().nanos();
    }
}
