package io.jofka.node.tier.backup;

import com.google.common.collect.Maps;
import io.jofka.api.fault.Fault;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.QueueStates;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleStatus;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.tier.proto.SavedProgress;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps schedules from firing while a cut reads the ends of their topics, so that it knows exactly which of their times it has. Blocks. */
final class HeldSchedules implements AutoCloseable {
    /** Only matters if the node that takes the cut fails. */
    private static final int HOLD_MS = 30_000;

    private static final int MAX_POLLS = 1_000;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final QueueStates states;
    private final Set<String> topics;
    private final Map<QueueRef, Map<Schedule, ScheduleStatus>> held = new HashMap<>();
    private final Set<QueueRef> unreleased = new HashSet<>();

    HeldSchedules(QueueStates states, Set<String> topics) {
        this.states = states;
        this.topics = topics;
    }

    /** Returns when none of their records is on its way. */
    void hold(List<QueueRef> queues) {
        for (QueueRef queue : queues) {
            if (schedules(queue).findAny().isPresent()) {
                unreleased.add(queue);
                held.put(queue, awaitIdle(queue));
            }
        }
    }

    private Map<Schedule, ScheduleStatus> awaitIdle(QueueRef queue) {
        for (int i = 0; i < MAX_POLLS; i++) {
            Map<Schedule, ScheduleStatus> statuses = ask(queue, HOLD_MS);
            if (statuses.values().stream().noneMatch(ScheduleStatus::getIsFiring)) {
                return statuses;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
        throw unsettled(queue);
    }

    /** Throws a retriable problem if one has fired after all, for example because its coordinator has moved. */
    void release() {
        held.forEach((queue, before) -> {
            Map<Schedule, ScheduleStatus> after = ask(queue, 0);
            unreleased.remove(queue);
            before.forEach((schedule, was) -> {
                ScheduleStatus now = Objects.requireNonNull(after.get(schedule));
                if (now.getIsFiring() || now.getLastMs() != was.getLastMs()) {
                    throw unsettled(queue);
                }
            });
        });
    }

    /** Adds the progress of the schedules to the first partition of their topic. */
    SavedProgress addTo(SavedProgress saved) {
        SavedProgress.Builder whole = saved.toBuilder();
        held.forEach((queue, statuses) -> statuses.forEach((schedule, status) -> {
            if (saved.getPartition() == 0
                    && queue.name().equals(saved.getName())
                    && schedule.getTopic().equals(saved.getTopic())) {
                whole.putSchedules(schedule.getName(), status.getReachedMs());
            }
        }));
        return whole.build();
    }

    private Stream<Schedule> schedules(QueueRef queue) {
        return queue.definition().getSchedulesList().stream().filter(one -> topics.contains(one.getTopic()));
    }

    private Map<Schedule, ScheduleStatus> ask(QueueRef queue, int holdMs) {
        try {
            Map<Long, ScheduleStatus> byId =
                    Maps.uniqueIndex(states.holdSchedules(queue, holdMs), ScheduleStatus::getId);
            return schedules(queue)
                    .collect(Collectors.toMap(
                            one -> one,
                            one -> Optional.ofNullable(byId.get(one.getId())).orElseThrow(() -> unsettled(queue))));
        } catch (ProblemException e) {
            // also if the queue was deleted meanwhile
            throw unsettled(queue);
        }
    }

    private static ProblemException unsettled(QueueRef queue) {
        return new ProblemException(
                Fault.COORDINATOR_NOT_AVAILABLE, "The schedules of queue " + queue.name() + " cannot be read.");
    }

    @Override
    public void close() {
        for (QueueRef queue : unreleased) {
            try {
                var _ = states.holdSchedules(queue, 0);
            } catch (ProblemException unreachable) {
                // the hold expires by itself
            }
        }
    }
}
