package io.jofka.node.queues.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.OpenRun;
import io.jofka.node.queues.proto.Position;
import io.jofka.node.queues.proto.Source;
import io.jofka.node.queues.proto.Start;
import io.jofka.node.queues.proto.State;
import io.jofka.node.queues.proto.StoredKey;
import io.jofka.node.queues.proto.StoredValue;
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
    final CompletionHistory history = new CompletionHistory(this);
    final FinishedRecords finished;
    final Schedules schedules = new Schedules();
    final RateLimit rate = new RateLimit();
    final TreeMap<TopicPartition, PartitionState> partitions = new TreeMap<>(Ids.ORDER);

    /** The partitions, in the order of their next turns. */
    final ArrayDeque<PartitionState> roundRobin = new ArrayDeque<>();

    private final Set<PartitionState> dirtyPartitions = new LinkedHashSet<>();
    private final QueueLimits limits;

    /** By slot, until the queue is defined. */
    private final ArrayList<@Nullable InFlightRange> replayed = new ArrayList<>();

    private QueueTopics.@Nullable Defined defined;
    private long usedOpenBytes;
    private long usedFinishedBytes;

    QueueState(long id, QueueLimits limits) {
        this.id = id;
        this.limits = limits;
        this.finished = new FinishedRecords(this, limits);
    }

    void replay(StoredKey key, @Nullable StoredValue value) {
        if (CompletionHistory.owns(key)) {
            int slot = key.getPosition().getPartition();
            if (slot < FinishedRecords.FIRST_SLOT) {
                history.replay(slot, value);
            } else {
                finished.replay(slot, value);
            }
            return;
        }
        switch (key.getKindCase()) {
            case SCHEDULE -> schedules.replay(key.getSchedule(), value);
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
        finished.loaded(lockedUntilMs);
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
    void define(QueueTopics.Defined next, QueueTopics topics) {
        boolean rescans = defined != null && !defined.settings().scansLike(next.settings());
        defined = next;
        schedules.define(next.definition(), topics);
        Set<TopicPartition> wanted = new HashSet<>();
        for (Source source : next.definition().getSourcesList()) {
            topics.named(source.getTopic()).ifPresent(topic -> {
                long holdFinishedMs = FinishedRecords.holdMs(next.settings(), topics.timeRetentionMs(topic.id()));
                for (int number = 0; number < topic.partitions(); number++) {
                    PartitionState partition = partition(new TopicPartition(topic.id(), number));
                    wanted.add(partition.id);
                    partition.holdFinishedMs = holdFinishedMs;
                    if (partition.since < source.getSince()) {
                        begin(partition, source);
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
        roundRobin.clear();
        roundRobin.addAll(partitions.values());
    }

    private void begin(PartitionState partition, Source source) {
        boolean existed = partition.id.topicId().equals(new UUID(source.getTopicHigh(), source.getTopicLow()))
                && partition.id.partition() < source.getStartsCount();
        partition.since = source.getSince();
        partition.expired = 0;
        if (existed) {
            seek(partition, source.getStarts(partition.id.partition()));
            if (source.getResumes()) {
                finished.forgetCausesBefore(partition, partition.position);
            } else {
                finished.setCause(partition, 0, partition.position, Ending.Cause.SKIPPED);
            }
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
        history.restart(partition);
        partition.scanAgain();
        markDirty(partition);
    }

    /** Removes open records, and remembers why. */
    void finish(InFlightRange run, Ending.Cause cause, long nowMs) {
        if (cause != Ending.Cause.DONE
                || run.deliveries != 1
                || run.resentMs != 0
                || !run.reason.isEmpty()
                || !defined().definition().getPush().getWhere().isEmpty()) {
            history.add(run, cause, nowMs, limits.hasSpareMemory() && limits.hasMemory(history.heapBytes(), 0));
        }
        if (cause != Ending.Cause.EXPIRED) {
            finished.add(run.partition, run.first, run.end(), cause, nowMs);
        }
        open.remove(run);
    }

    void refillRate(ClockReading now) {
        rate.refill(settings().limits(), now, history.lastDeliveryMs);
    }

    /** How many more records its limits of rate and concurrency allow now. */
    int deliveriesLeft() {
        int concurrency = settings().limits().concurrency();
        return concurrency == 0
                ? rate.available()
                : (int) Math.min(rate.available(), concurrency - open.count(State.LOCKED));
    }

    private void forget(PartitionState partition) {
        history.setExpiredInRemovedTopics(history.expiredInRemovedTopics
                + partition.expired
                + partition.backlog()
                + partition.open.stream().mapToLong(run -> run.count).sum());
        seek(partition, 0);
        partitions.remove(partition.id);
    }

    /** Leaves only tombstones to store. */
    void delete() {
        List.copyOf(partitions.values()).forEach(this::forget);
        members.removeAll();
        schedules.removeIf(_ -> true);
        history.setExpiredInRemovedTopics(0);
        history.setLastDeliveryMs(0);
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

    /** Why the queue takes no records. */
    String whyFull() {
        return open.limitedCount() < limits.maxOpenRecords()
                ? "The coordinator has no memory for more open records."
                : "The queue has reached its limit of " + limits.maxOpenRecords() + " open records.";
    }

    /** Adds the records that store the changes since the last call. */
    void store(List<QueueRecord> into) {
        open.store(id, into);
        for (PartitionState partition : dirtyPartitions) {
            boolean exists = partitions.get(partition.id) == partition;
            if (exists || partition.isStored) {
                partition.isStored = exists;
                into.add(new QueueRecord(
                        StoredKey.newBuilder()
                                .setQueue(id)
                                .setPosition(partition.message)
                                .build(),
                        exists
                                ? StoredValue.newBuilder()
                                        .setPosition(partition.stored())
                                        .build()
                                : null));
            }
        }
        dirtyPartitions.clear();
        members.store(id, into);
        history.store(into);
        finished.store(into);
        schedules.store(id, into);
        reportMemory(open.heapBytes(), history.heapBytes() + finished.heapBytes());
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
