package io.jofka.node.queues.machine;

import static io.jofka.node.queues.machine.QueueRecord.keyOf;

import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Fired;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Request;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleState;
import io.jofka.node.queues.proto.ScheduleView;
import io.jofka.node.queues.proto.StoredValue;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Topics;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps and fires the schedules of a queue. A due time is stored with its producer epoch before it is produced, so any coordinator can
 * repeat it without a duplicate.
 */
final class Schedules {
    private static final int RETRY_MS = 1_000;
    private static final int MAX_FIRING = 64;
    private static final int MAX_STEP_SCHEDULES = 200;
    private static final int PAGE_SCHEDULES = 1_000;
    private static final int PAGE_BYTES = 1 << 20;

    /** A schedule can be paused or rewound without free memory. */
    private static final int FREE_GROWTH_BYTES = 1 << 10;

    /** A schedule is kept encoded, which takes half the memory. */
    private static final class Timer {
        final String name;
        ByteString bytes = ByteString.EMPTY;
        long lastMs;

        /** The wall time of its next step. */
        long wakeMs;

        long firedMs;
        boolean isFiring;

        Timer(String name) {
            this.name = name;
        }

        Schedule schedule() {
            return Ids.parse(Schedule.parser(), bytes);
        }

        long heapBytes() {
            return 200L + name.length() + bytes.size();
        }
    }

    private final QueueState queue;
    private final NavigableMap<String, Timer> timers = new TreeMap<>();

    /** Those that are not firing. */
    private final NavigableSet<Timer> byWake =
            new TreeSet<>(Comparator.<Timer>comparingLong(one -> one.wakeMs).thenComparing(one -> one.name));

    private final NavigableMap<String, String> problems = new TreeMap<>();
    private final Set<String> changed = new TreeSet<>();
    private @Nullable QueueTopics topics;
    private long heapBytes;
    private int firing;

    /** Monotonic. */
    private long heldUntilMs = Long.MIN_VALUE;

    Schedules(QueueState queue) {
        this.queue = queue;
    }

    void replay(String name, @Nullable StoredValue value) {
        put(name, value == null ? null : value.getSchedule());
        changed.clear();
    }

    void define(QueueTopics current) {
        boolean isFirst = topics == null;
        topics = current;
        if (isFirst) {
            timers.values().forEach(timer -> plan(timer, times().nextMs(timer.schedule())));
        }
    }

    void removeAll() {
        List.copyOf(timers.keySet()).forEach(name -> put(name, null));
    }

    private ScheduleTimes times() {
        return new ScheduleTimes(Objects.requireNonNull(topics)::dueTimes);
    }

    private Optional<Schedule> find(String name) {
        return Optional.ofNullable(timers.get(name)).map(Timer::schedule);
    }

    void put(String name, @Nullable Schedule schedule) {
        Timer timer = timers.computeIfAbsent(name, Timer::new);
        heapBytes -= timer.bytes.isEmpty() ? 0 : timer.heapBytes();
        changed.add(name);
        if (schedule == null) {
            byWake.remove(timer);
            timers.remove(name);
            problems.remove(name);
            return;
        }
        timer.bytes = schedule.toByteString();
        timer.lastMs = schedule.getState().getLastMs();
        heapBytes += timer.heapBytes();
        plan(timer, topics == null ? 0 : times().nextMs(schedule));
    }

    private void plan(Timer timer, long wakeMs) {
        byWake.remove(timer);
        timer.wakeMs = wakeMs;
        if (!timer.isFiring) {
            byWake.add(timer);
        }
    }

    /** Decides the requests that list and change schedules. */
    Outcome<Reply.Builder> decide(Request request, long nowMs) {
        return switch (request.getKindCase()) {
            case LIST_SCHEDULES -> new Outcome.Ok<>(page(request.getListSchedules()));
            case GET_SCHEDULE -> view(request.getGetSchedule());
            case SET_SCHEDULE ->
                save(times().set(find(request.getSetSchedule().getName()), request.getSetSchedule(), nowMs));
            case UPDATE_SCHEDULE ->
                find(request.getUpdateSchedule().getName())
                        .map(old -> save(times().update(old, request.getUpdateSchedule(), nowMs)))
                        .orElseGet(() -> Outcome.rejected(Fault.NOT_FOUND, "The schedule was deleted."));
            case RESTORE_SCHEDULE -> {
                Schedule saved = request.getRestoreSchedule();
                Optional<Schedule> live = find(saved.getName());
                yield live.isEmpty() && saved.getPrincipalsCount() == 0
                        ? view(saved.getName())
                        : save(withPresentTopicId(times().restore(saved, live)));
            }
            default -> {
                put(request.getDeleteSchedule(), null);
                yield new Outcome.Ok<>(Reply.newBuilder());
            }
        };
    }

    /** A restored topic has the offset of the last job, but may have another id. */
    private Schedule withPresentTopicId(Schedule restored) {
        Schedule.Builder next = restored.toBuilder();
        Offset job = restored.getState().getLastJob();
        Objects.requireNonNull(topics)
                .named(restored.getTopic())
                .filter(_ -> job.hasPartition())
                .map(topic -> Ids.toProto(topic.id(), job.getPartition().getPartition()))
                .ifPresent(next.getStateBuilder().getLastJobBuilder()::setPartition);
        return next.build();
    }

    private Outcome<Reply.Builder> save(Schedule schedule) {
        Timer old = timers.get(schedule.getName());
        long addedBytes = (long) schedule.getSerializedSize() - (old == null ? 0 : old.bytes.size());
        if (schedule.getBacklogCount() > ScheduleTimes.MAX_BACKLOG) {
            return Outcome.rejected(
                    Fault.PRECONDITION_FAILED,
                    "The schedule still owes times from before its last " + ScheduleTimes.MAX_BACKLOG
                            + " changes. Let it catch up first, or delete it.");
        } else if ((old == null || addedBytes > FREE_GROWTH_BYTES) && !queue.hasMemoryFor(addedBytes)) {
            return Outcome.rejected(Fault.POLICY_VIOLATION, "The coordinator has no memory for more schedules.");
        }
        put(schedule.getName(), schedule);
        return view(schedule.getName());
    }

    private Outcome<Reply.Builder> view(String name) {
        Reply.Builder reply = Reply.newBuilder();
        find(name).ifPresent(schedule -> reply.addSchedules(view(schedule)));
        return new Outcome.Ok<>(reply);
    }

    private ScheduleView.Builder view(Schedule schedule) {
        Timer timer = Objects.requireNonNull(timers.get(schedule.getName()));
        long nextMs =
                schedule.getState().getPendingMs() > 0 ? schedule.getState().getPendingMs() : timer.wakeMs;
        return ScheduleView.newBuilder()
                .setSchedule(schedule)
                .setNextMs(nextMs == Long.MAX_VALUE ? 0 : nextMs)
                .setProblem(problems.getOrDefault(schedule.getName(), ""));
    }

    private Reply.Builder page(String first) {
        Reply.Builder reply = Reply.newBuilder();
        long bytes = 0;
        for (Timer timer : timers.tailMap(first).values()) {
            if (reply.getSchedulesCount() == PAGE_SCHEDULES || bytes > PAGE_BYTES) {
                return reply.setNextSchedule(timer.name);
            }
            reply.addSchedules(view(timer.schedule()));
            bytes += timer.bytes.size();
        }
        return reply;
    }

    /** No schedule begins to fire until this monotonic time. */
    void holdUntil(long monotonicMs, Reply.Builder reply) {
        heldUntilMs = monotonicMs;
        if (firing == 0) {
            reply.setFiredSum(
                    timers.values().stream().mapToLong(one -> one.lastMs).sum());
        }
    }

    /** Returns the monotonic time of the next step. */
    long advance(ClockReading now, Consumer<Schedule> fire) {
        for (int i = 0; i < MAX_STEP_SCHEDULES && waitMs(now) == 0; i++) {
            Timer timer = byWake.getFirst();
            Schedule schedule = timer.schedule();
            if (schedule.getState().getPendingMs() == 0) {
                schedule = begin(timer, schedule, now.wallMs());
            }
            if (schedule.getState().getPendingMs() > 0) {
                byWake.remove(timer);
                timer.isFiring = true;
                firing++;
                fire.accept(schedule);
            }
        }
        return now.ms() + waitMs(now);
    }

    private long waitMs(ClockReading now) {
        return byWake.isEmpty()
                        || firing >= MAX_FIRING
                        || now.ms() < heldUntilMs
                        || queue.defined().isOnStandby()
                ? QueueMachine.TICK_MS
                : Math.clamp(byWake.getFirst().wakeMs - now.wallMs(), 0, QueueMachine.TICK_MS);
    }

    private Schedule begin(Timer timer, Schedule schedule, long nowMs) {
        Schedule.Builder next = times().advance(
                        schedule, nowMs, isUnfinished(schedule.getState().getLastJob(), nowMs - timer.firedMs));
        ScheduleState.Builder state = next.getStateBuilder();
        if (state.getPendingMs() > 0) {
            int partitions = Objects.requireNonNull(topics)
                    .named(schedule.getTopic())
                    .map(Topics.Topic::partitions)
                    .orElse(1);
            state.setEpoch(state.getEpoch() + 1).setPartition(schedule.getKeyHash() % partitions);
        }
        if (state.getEpoch() >= Short.MAX_VALUE - 1) {
            state.clearProducerId();
        }
        put(timer.name, next.build());
        return next.build();
    }

    /** A job beyond the end of its partition was produced a moment ago, or was lost by a truncation. */
    private boolean isUnfinished(Offset job, long ageMs) {
        PartitionState partition = queue.find(job.getPartition());
        if (partition != null && job.getOffset() >= partition.position) {
            return job.getOffset() < partition.end || !partition.wasScanned || ageMs < 2 * QueueMachine.TICK_MS;
        }
        return partition != null
                && OpenRecords.at(partition, job.getOffset()).stream().anyMatch(InFlightRange::isUnfinished);
    }

    void fired(Fired result, long nowMs) {
        firing = Math.max(0, firing - 1);
        Timer timer = timers.get(result.getSchedule());
        if (timer == null || !timer.isFiring) {
            return;
        }
        timer.isFiring = false;
        timer.firedMs = nowMs;
        Schedule.Builder schedule = timer.schedule().toBuilder();
        ScheduleState.Builder state = schedule.getStateBuilder();
        if (!result.getProblem().isEmpty()) {
            problems.put(timer.name, result.getProblem());
            // many that fail try less often
            plan(timer, nowMs + RETRY_MS + problems.size());
            return;
        }
        problems.remove(timer.name);
        // a restore may have replaced the state meanwhile
        if (state.build().equals(result.getAttempt()) && result.hasProducerId()) {
            state.setProducerId(result.getProducerId()).clearEpoch();
        } else if (state.build().equals(result.getAttempt())) {
            state.setLastMs(state.getPendingMs())
                    .clearPendingMs()
                    .clearResentMs()
                    .setLastJob(result.getJob());
        }
        put(timer.name, schedule.build());
    }

    /** Why one of them cannot produce its record, or empty. */
    String problem() {
        return problems.isEmpty()
                ? ""
                : "Schedule " + problems.firstKey() + " fails. "
                        + problems.firstEntry().getValue();
    }

    long heapBytes() {
        return heapBytes;
    }

    /** Adds the records that store the changes since the last call. */
    void store(long id, List<QueueRecord> into) {
        for (String name : changed) {
            into.add(QueueRecord.of(
                    keyOf(id).setSchedule(name), find(name).orElse(null), StoredValue.Builder::setSchedule));
        }
        changed.clear();
    }
}
