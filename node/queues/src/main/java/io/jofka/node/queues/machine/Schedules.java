package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.Fired;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleState;
import io.jofka.node.queues.proto.ScheduleStatus;
import io.jofka.node.queues.proto.StoredKey;
import io.jofka.node.queues.proto.StoredValue;
import io.jofka.node.shard.ClockReading;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.LongUnaryOperator;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** Fires the schedules of a queue. A due time is stored with its producer epoch before it is produced, so any coordinator can repeat it without a duplicate. */
final class Schedules {
    private static final int RETRY_MS = 1_000;
    private static final int MAX_SKIPPED_IN_A_STEP = 200;

    private static final class Timer {
        Schedule schedule;
        LongUnaryOperator dueTimes;
        long nextMs;
        boolean isFiring;
        /** Monotonic. */
        long retryAtMs = Long.MIN_VALUE;

        String problem = "";

        Timer(Schedule schedule, LongUnaryOperator dueTimes) {
            this.schedule = schedule;
            this.dueTimes = dueTimes;
        }
    }

    private final Map<Long, ScheduleState> states = new TreeMap<>();
    private final Map<Long, Timer> timers = new TreeMap<>();
    private final Map<String, Integer> partitions = new HashMap<>();
    private final Set<Long> changed = new TreeSet<>();

    /** Monotonic. */
    private long heldUntilMs = Long.MIN_VALUE;

    void replay(long id, @Nullable StoredValue value) {
        states.compute(id, (_, _) -> value == null ? null : value.getSchedule());
    }

    void define(Definition definition, QueueTopics topics) {
        Set<Long> ids = new HashSet<>();
        partitions.clear();
        for (Schedule schedule : definition.getSchedulesList()) {
            ids.add(schedule.getId());
            topics.named(schedule.getTopic()).ifPresent(topic -> partitions.put(topic.name(), topic.partitions()));
            Timer known = timers.get(schedule.getId());
            if (known == null || !known.schedule.equals(schedule)) {
                LongUnaryOperator dueTimes = ScheduleTimes.dueTimes(schedule, topics::dueTimes);
                Timer timer = timers.computeIfAbsent(schedule.getId(), _ -> new Timer(schedule, dueTimes));
                timer.schedule = schedule;
                timer.dueTimes = dueTimes;
                timer.nextMs = dueTimes.applyAsLong(
                        Math.max(state(timer).getLastMs(), state(timer).getPendingMs()));
            }
        }
        // an earlier coordinator may have had newer metadata
        removeIf(id -> !ids.contains(id) && id / Ids.MAX_SCHEDULES <= definition.getRevision());
    }

    void removeIf(Predicate<Long> isGone) {
        states.keySet().stream().filter(isGone).forEach(changed::add);
        states.keySet().removeIf(isGone);
        timers.keySet().removeIf(isGone);
    }

    private ScheduleState state(Timer timer) {
        return states.getOrDefault(timer.schedule.getId(), ScheduleState.getDefaultInstance());
    }

    private void change(Timer timer, ScheduleState.Builder next) {
        states.put(timer.schedule.getId(), next.build());
        changed.add(timer.schedule.getId());
    }

    void holdUntil(long monotonicMs) {
        heldUntilMs = monotonicMs;
    }

    /** Returns the monotonic time of the next step. */
    long advance(ClockReading now, BiConsumer<Schedule, ScheduleState> fire) {
        long waitMs = QueueMachine.TICK_MS;
        for (Timer timer : timers.values()) {
            boolean isPaused = state(timer).getPendingMs() == 0 && ScheduleTimes.isPaused(timer.schedule);
            if (timer.isFiring || isPaused || now.ms() < heldUntilMs) {
                continue;
            }
            if (state(timer).getPendingMs() == 0 && timer.nextMs <= now.wallMs()) {
                begin(timer, now.wallMs());
            }
            if (state(timer).getPendingMs() == 0) {
                waitMs = Math.clamp(timer.nextMs - now.wallMs(), 0, waitMs);
            } else if (now.ms() < timer.retryAtMs) {
                waitMs = Math.min(waitMs, timer.retryAtMs - now.ms());
            } else {
                timer.isFiring = true;
                fire.accept(timer.schedule, state(timer));
            }
        }
        return now.ms() + waitMs;
    }

    private void begin(Timer timer, long wallMs) {
        for (int i = 0; i < MAX_SKIPPED_IN_A_STEP; i++) {
            long dueMs = timer.nextMs;
            timer.nextMs = timer.dueTimes.applyAsLong(dueMs);
            if (!timer.schedule.getSkipsMissed()
                    || dueMs <= timer.schedule.getRepeatsUntilMs()
                    || timer.nextMs > wallMs) {
                ScheduleState.Builder next = state(timer).toBuilder()
                        .setPendingMs(dueMs)
                        .setEpoch(state(timer).getEpoch() + 1)
                        .setPartition(
                                timer.schedule.getKeyHash() % partitions.getOrDefault(timer.schedule.getTopic(), 1));
                change(timer, next.getEpoch() < Short.MAX_VALUE ? next : next.clearProducerId());
                return;
            }
        }
    }

    void fired(Fired result, long nowMs) {
        Timer timer = timers.get(result.getSchedule());
        if (timer == null || !timer.isFiring) {
            return;
        }
        timer.isFiring = false;
        timer.problem = result.getProblem();
        ScheduleState.Builder state = state(timer).toBuilder();
        if (!timer.problem.isEmpty()) {
            timer.retryAtMs = nowMs + RETRY_MS;
        } else if (result.hasProducerId()) {
            change(timer, state.setProducerId(result.getProducerId()).clearEpoch());
        } else {
            change(timer, state.setLastMs(state.getPendingMs()).clearPendingMs());
        }
    }

    /** Why one of them cannot produce its record, or empty. */
    String problem() {
        return timers.values().stream()
                .filter(timer -> !timer.problem.isEmpty())
                .map(timer -> "Schedule " + timer.schedule.getName() + " fails. " + timer.problem)
                .findFirst()
                .orElse("");
    }

    List<ScheduleStatus> statuses(long wallMs) {
        return timers.values().stream().map(timer -> status(timer, wallMs)).toList();
    }

    private ScheduleStatus status(Timer timer, long wallMs) {
        ScheduleState state = state(timer);
        long owedMs = state.getPendingMs() > 0 ? state.getPendingMs() : timer.nextMs;
        boolean hasNext = timer.nextMs != Long.MAX_VALUE && !ScheduleTimes.isPaused(timer.schedule);
        return ScheduleStatus.newBuilder()
                .setId(timer.schedule.getId())
                .setLastMs(state.getLastMs())
                .setNextMs(hasNext ? owedMs : state.getPendingMs())
                .setProblem(timer.problem)
                .setReachedMs(Math.max(state.getLastMs(), Math.min(wallMs, owedMs - 1)))
                .setIsFiring(timer.isFiring)
                .build();
    }

    /** Adds the records that store the changes since the last call. */
    void store(long queue, List<QueueRecord> into) {
        for (long id : changed) {
            ScheduleState state = states.get(id);
            into.add(new QueueRecord(
                    StoredKey.newBuilder().setQueue(queue).setSchedule(id).build(),
                    state == null
                            ? null
                            : StoredValue.newBuilder().setSchedule(state).build()));
        }
        changed.clear();
    }
}
