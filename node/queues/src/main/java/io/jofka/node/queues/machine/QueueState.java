package io.jofka.node.queues.machine;

import static io.jofka.node.queues.machine.QueueRecord.keyOf;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.OpenRun;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.Position;
import io.jofka.node.queues.proto.PushStatus;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.queues.proto.Source;
import io.jofka.node.queues.proto.Start;
import io.jofka.node.queues.proto.State;
import io.jofka.node.queues.proto.StoredKey;
import io.jofka.node.queues.proto.StoredValue;
import io.jofka.node.queues.proto.Summary;
import io.jofka.node.shard.ClockReading;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The partitions, open records and members of one queue. */
final class QueueState {
    final long id;
    final OpenRecords open = new OpenRecords();
    final Members members = new Members();
    final JobOutcomes outcomes;
    final EarlierOutcomes earlier = new EarlierOutcomes(this);
    final EndpointHealth endpoint = new EndpointHealth(this);
    final Schedules schedules = new Schedules(this);
    final RateLimit rate = new RateLimit();
    final TreeMap<TopicPartition, PartitionState> partitions = new TreeMap<>(Ids.ORDER);

    /** The partitions, in the order of their next turns. */
    final ArrayDeque<PartitionState> roundRobin = new ArrayDeque<>();

    /** Without the status of the push. Whoever changes either sets {@link #isSummaryDirty}. */
    final Summary.Builder summary = Summary.newBuilder();

    boolean isSummaryDirty;

    private final Set<PartitionState> dirtyPartitions = new LinkedHashSet<>();
    private final QueueLimits limits;
    private final EarlierSchedules earlierSchedules = new EarlierSchedules();

    /** By slot, until the queue is defined. */
    private final ArrayList<@Nullable InFlightRange> replayed = new ArrayList<>();

    private QueueTopics.@Nullable Defined defined;

    /** Whether the log had a summary, which the formats 1 and 2 lack. */
    private boolean hadSummary;

    private long usedOpenBytes;
    private long usedFinishedBytes;

    QueueState(long id, QueueLimits limits) {
        this.id = id;
        this.limits = limits;
        this.outcomes = new JobOutcomes(limits);
    }

    void replay(StoredKey key, @Nullable StoredValue value) {
        if (key.hasPosition()) {
            earlier.replay(key, value);
        }
        if (EarlierOutcomes.owns(key)) {
            return;
        }

        switch (key.getKindCase()) {
            case OUTCOMES -> outcomes.replay(key.getOutcomes(), value);
            case SUMMARY -> {
                hadSummary = value != null;
                summary.clear().mergeFrom(value == null ? Summary.getDefaultInstance() : value.getSummary());
            }
            case SCHEDULE -> schedules.replay(key.getSchedule(), value);
            case SCHEDULE_ID -> earlierSchedules.replay(key.getScheduleId(), value);
            case POSITION -> {
                PartitionState partition = partition(Ids.of(key.getPosition()));
                partition.isStored = value != null;
                partition.restore(value == null ? Position.getDefaultInstance() : value.getPosition());
            }
            case SLOT -> {
                while (replayed.size() <= key.getSlot()) {
                    replayed.add(null);
                }
                replayed.set(key.getSlot(), value == null ? null : run(key.getSlot(), value.getRun()));
            }
            case MEMBER -> members.replay(key.getMember(), value);
            case KIND_NOT_SET -> throw new IllegalArgumentException("a key without a kind");
        }
    }

    private InFlightRange run(int slot, OpenRun stored) {
        InFlightRange run = InFlightRange.of(partition(Ids.of(stored.getRange().getPartition())), stored);
        run.slot = slot;
        return run;
    }

    @Nullable
    PartitionState find(Partition partition) {
        return partitions.get(Ids.of(partition));
    }

    /** Rejects a request for a partition that the queue does not have. */
    Outcome<PartitionState> require(Partition partition) {
        PartitionState found = find(partition);
        return found == null
                ? Outcome.rejected(Fault.UNKNOWN_TOPIC_OR_PARTITION, "A partition is not one of the queue.")
                : new Outcome.Ok<>(found);
    }

    private PartitionState partition(TopicPartition partition) {
        return partitions.computeIfAbsent(partition, PartitionState::new);
    }

    /**
     * Indexes what was replayed. Runs can contradict each other if the log has lost records, which it no longer shows after
     * compaction. Their partition then starts again at the first one.
     *
     * @param lockedUntilMs the earliest end of a lock, since workers could not extend theirs meanwhile
     */
    void loaded(long lockedUntilMs) {
        outcomes.loaded(partitions, lockedUntilMs);
        summary.mergeFrom(hadSummary ? Summary.getDefaultInstance() : earlier.summary());
        endpoint.replay(summary.getPush());
        Map<PartitionState, Long> rewinds = new LinkedHashMap<>();
        for (InFlightRange run : replayed) {
            if (run != null && OpenRecords.conflicts(run)) {
                open.drop(run.slot);
                rewinds.merge(run.partition, Math.min(run.first, run.partition.position), Math::min);
            } else if (run != null) {
                run.timeMs = run.state == State.LOCKED ? Math.max(run.timeMs, lockedUntilMs) : run.timeMs;
                open.restore(run);
            }
        }
        rewinds.forEach((partition, offset) ->
                seek(partition, partition.open.isEmpty() ? offset : Math.min(offset, partition.open.first().first)));
        rate.startEmpty();
        open.replayed(replayed.size());
        replayed.clear();
        replayed.trimToSize();
    }

    /** False while this node lacks metadata that an earlier coordinator had: what it does not know is not deleted. */
    boolean isKnownTo(QueueTopics topics) {
        return topics.revision() >= id
                && partitions.values().stream().allMatch(partition -> partition.since <= topics.revision());
    }

    boolean isDefined() {
        return defined != null;
    }

    QueueTopics.Defined defined() {
        return Objects.requireNonNull(defined);
    }

    QueueSettings settings() {
        return defined().settings();
    }

    /** Follows the metadata: adds new partitions, and forgets those that the queue no longer has. */
    void define(QueueTopics.Defined next, QueueTopics topics, long nowMs) {
        boolean rescans = defined != null && !defined.settings().scansLike(next.settings());
        schedules.define(topics);
        if (defined == null) {
            earlier.convert(next.definition(), nowMs);
            if (!hadSummary) {
                earlierSchedules.convert(next.definition()).forEach(one -> schedules.put(one.getName(), one));
                partitions.values().forEach(this::markDirty);
                isSummaryDirty = true;
            }
        }
        PushTarget push = next.definition().getPush();
        boolean hasNewUrl =
                defined != null && !defined.definition().getPush().getUrl().equals(push.getUrl());
        defined = next;
        Set<TopicPartition> wanted = new HashSet<>();
        for (Source source : next.definition().getSourcesList()) {
            topics.named(source.getTopic()).ifPresent(topic -> {
                long holdFinishedMs = next.settings().holdFinishedMs(topics.timeRetentionMs(topic.id()));
                for (int number = 0; number < topic.partitions(); number++) {
                    PartitionState partition = partition(new TopicPartition(topic.id(), number));
                    wanted.add(partition.id);
                    partition.topic = topic.name();
                    partition.holdFinishedMs = holdFinishedMs;
                    if (partition.since < source.getSince()) {
                        begin(partition, source, nowMs);
                    } else if (rescans) {
                        partition.scanAgain();
                    }
                }
            });
        }
        for (PartitionState partition : List.copyOf(partitions.values())) {
            if (!wanted.contains(partition.id)) {
                forget(partition);
            }
        }
        for (String topic : List.copyOf(summary.getRestorableMap().keySet())) {
            if (!topic.isEmpty()
                    && next.definition().getSourcesList().stream()
                            .noneMatch(source -> source.getTopic().equals(topic))) {
                summary.removeRestorable(topic);
            }
        }
        roundRobin.clear();
        roundRobin.addAll(partitions.values());
        endpoint.define(push, hasNewUrl, nowMs);
    }

    private void begin(PartitionState partition, Source source, long nowMs) {
        boolean existed = partition.id.topicId().equals(new UUID(source.getTopicHigh(), source.getTopicLow()))
                && partition.id.partition() < source.getStartsCount();
        partition.since = source.getSince();
        partition.expired = 0;
        if (existed) {
            seek(partition, source.getStarts(partition.id.partition()));
            outcomes.set(
                    partition,
                    0,
                    partition.position,
                    source.getResumes()
                            ? OutcomeRange.vague(JobOutcome.Kind.FORGOTTEN, nowMs / JobOutcomes.MINUTE_MS)
                            : JobOutcome.newBuilder()
                                    .setKind(JobOutcome.Kind.SKIPPED)
                                    .build());
        } else {
            seek(partition, 0);
        }
    }

    private void seek(PartitionState partition, long offset) {
        seek(partition, Start.newBuilder().setOffset(offset).setEpoch(-1).build());
    }

    /** Forgets the open records of a partition, and continues at an offset. */
    void seek(PartitionState partition, Start start) {
        List.copyOf(partition.open).forEach(open::remove);
        partition.position = start.getOffset();
        partition.epoch = start.getEpoch();
        forgetFromPosition(partition);
        partition.scanAgain();
        markDirty(partition);
    }

    /** After a reset or truncation, later offsets have no outcome. */
    void forgetFromPosition(PartitionState partition) {
        outcomes.set(partition, partition.position, Long.MAX_VALUE, OutcomeRange.NONE);
    }

    static JobOutcome.Builder outcome(JobOutcome.Kind kind, long nowMs) {
        return JobOutcome.newBuilder().setKind(kind).setMinute(nowMs / JobOutcomes.MINUTE_MS);
    }

    /** Removes open records, and remembers how they have ended. */
    void finish(InFlightRange run, JobOutcome.Kind kind, long nowMs) {
        Transitions.checkEnd(run, kind);
        // the filter of a push has had the record, but no worker
        int deliveries = kind == JobOutcome.Kind.EXCLUDED ? Math.max(0, run.deliveries - 1) : run.deliveries;
        outcomes.add(
                run.partition,
                run.first,
                run.end(),
                outcome(kind, nowMs)
                        .setDeliveries(deliveries)
                        .setReason(run.reason)
                        .build());
        open.remove(run);
    }

    void refillRate(ClockReading now) {
        rate.refill(settings().limits(), now, summary.getLastDeliveryMs());
    }

    /** How many more records a request may get now, by the limits of rate and concurrency and the state of the endpoint. */
    int deliveriesLeft(Exchange request, long nowMs) {
        boolean isPush = request.getNode() == Ids.PUSH_NODE;
        if (isPush && !endpoint.isOpen(nowMs)) {
            return 0;
        } else if (request.getIgnoresLimits()) {
            return Integer.MAX_VALUE;
        }
        int concurrency = settings().limits().concurrency();
        int left = concurrency == 0
                ? rate.available()
                : (int) Math.min(rate.available(), concurrency - open.count(State.LOCKED));
        return isPush ? Math.min(left, defined().definition().getPush().getConcurrency() - open.pushed()) : left;
    }

    private void forget(PartitionState partition) {
        isSummaryDirty = true;
        if (defined == null || !defined.isOnStandby()) {
            long lost = partition.expired
                    + partition.backlog()
                    + partition.open.stream().mapToLong(run -> run.count).sum();
            summary.setExpired(summary.getExpired() + lost)
                    .putRestorable(partition.topic, summary.getRestorableOrDefault(partition.topic, 0) + lost);
        }
        seek(partition, 0);
        partitions.remove(partition.id);
    }

    /** Takes jobs that a restore has brought back off those that expired with their topic. */
    void restored(PartitionState partition, long jobs) {
        long left = jobs;
        for (String topic : List.of(partition.topic, "")) {
            long lost = summary.getRestorableOrDefault(topic, 0);
            long back = Math.min(left, lost);
            if (back > 0) {
                summary.setExpired(summary.getExpired() - back).putRestorable(topic, lost - back);
                isSummaryDirty = true;
                left -= back;
            }
        }
    }

    /** Leaves only tombstones to store. */
    void delete() {
        List.copyOf(partitions.values()).forEach(this::forget);
        members.removeAll();
        schedules.removeAll();
        summary.clear();
        endpoint.replay(PushStatus.getDefaultInstance());
        isSummaryDirty = true;
        defined = null;
    }

    /** The position of the partition has to be stored. */
    void markDirty(PartitionState partition) {
        dirtyPartitions.add(partition);
    }

    /** Whether the queue may take more records. */
    boolean hasCapacity() {
        return open.limitedCount() < limits.maxOpenRecords() && limits.hasMemory(open.heapBytes(), 0);
    }

    /** Whether so many more runs fit into its limits. */
    boolean hasCapacityFor(long runs) {
        return open.limitedCount() + runs <= limits.maxOpenRecords()
                && limits.hasMemory(open.heapBytes(), runs * InFlightRange.HEAP_BYTES);
    }

    boolean hasMemoryFor(long bytes) {
        return limits.hasMemory(open.heapBytes() + schedules.heapBytes(), bytes);
    }

    /** Why the queue takes no records. */
    String whyFull() {
        return open.limitedCount() < limits.maxOpenRecords()
                ? "The coordinator has no memory for more open records."
                : "The queue has reached its limit of " + limits.maxOpenRecords() + " open records.";
    }

    /** Adds the records that store the changes since the last call. */
    void store(List<QueueRecord> into) {
        // in this order, nothing leaves the log before what replaces it is there
        schedules.store(id, into);
        storeOutcomes(into);
        open.store(id, into);
        for (PartitionState partition : dirtyPartitions) {
            boolean exists = partitions.get(partition.id) == partition;
            if (exists || partition.isStored) {
                partition.isStored = exists;
                into.add(QueueRecord.of(
                        keyOf(id).setPosition(partition.message),
                        exists ? partition.stored().setFormat(EarlierOutcomes.PRESENT_FORMAT) : null,
                        StoredValue.Builder::setPosition));
            }
        }
        dirtyPartitions.clear();
        members.store(id, into);
        earlier.deleteSlots(into);
        earlierSchedules.deleteStates(id, into);
        reportMemory(open.heapBytes() + schedules.heapBytes(), outcomes.heapBytes());
    }

    private void storeOutcomes(List<QueueRecord> into) {
        outcomes.store((slot, block) ->
                into.add(QueueRecord.of(keyOf(id).setOutcomes(slot), block, StoredValue.Builder::setOutcomes)));
        if (isSummaryDirty) {
            Summary.Builder stored = defined == null ? null : summary.setPush(endpoint.stored());
            into.add(QueueRecord.of(keyOf(id).setSummary(true), stored, StoredValue.Builder::setSummary));
        }
        isSummaryDirty = false;
    }

    void freeMemory() {
        reportMemory(0, 0);
    }

    private void reportMemory(long openBytes, long finishedBytes) {
        limits.use(openBytes - usedOpenBytes, finishedBytes - usedFinishedBytes);
        usedOpenBytes = openBytes;
        usedFinishedBytes = finishedBytes;
    }
}
