package io.jofka.node.backup.save;

import io.jofka.api.fault.Fault;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.QueueStates;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.rest.ProblemException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Keeps schedules from firing while a cut reads the ends of their topics, so that it knows exactly which of their times it has. Blocks. */
final class HeldSchedules implements AutoCloseable {
    /** Only matters if the node that takes the cut fails. */
    private static final int HOLD_MS = 30_000;

    private static final int MAX_POLLS = 1_000;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final QueueStates states;
    private final Map<String, List<Schedule>> saved = new HashMap<>();

    /** With what their hold has returned. */
    private final Map<QueueRef, OptionalLong> held = new HashMap<>();

    HeldSchedules(QueueStates states) {
        this.states = states;
    }

    /** Reads the schedules when none of their records is on its way. */
    QueueRef hold(QueueRef queue) {
        try {
            for (int i = 0; i < MAX_POLLS; i++) {
                held.put(queue, OptionalLong.empty());
                OptionalLong fired = states.holdSchedules(queue, HOLD_MS);
                if (fired.isPresent()) {
                    saved.put(queue.name(), states.schedules(queue));
                    held.put(queue, fired);
                    return queue;
                }
                LockSupport.parkNanos(POLL_NANOS);
            }
        } catch (ProblemException e) {
            // also if the queue was deleted meanwhile
        }
        throw unsettled(queue);
    }

    /** Throws a retriable problem if one has fired after all, for example because its coordinator has moved. */
    void release() {
        for (QueueRef queue : List.copyOf(held.keySet())) {
            OptionalLong before = Objects.requireNonNull(held.remove(queue));
            if (!end(queue).equals(before) && before.isPresent()) {
                throw unsettled(queue);
            }
        }
    }

    /** Adds the schedules to the first partition of their topic. */
    SavedProgress addTo(SavedProgress progress) {
        return progress.toBuilder()
                .addAllSchedules(
                        saved.getOrDefault(progress.getPartition() == 0 ? progress.getName() : "", List.of()).stream()
                                .filter(one -> one.getTopic().equals(progress.getTopic()))
                                .map(Schedule::toByteString)
                                .toList())
                .build();
    }

    private OptionalLong end(QueueRef queue) {
        try {
            return states.holdSchedules(queue, 0);
        } catch (ProblemException unreachable) {
            // the hold expires by itself
            return OptionalLong.empty();
        }
    }

    private static ProblemException unsettled(QueueRef queue) {
        return new ProblemException(
                Fault.COORDINATOR_NOT_AVAILABLE, "The schedules of queue " + queue.name() + " cannot be read.");
    }

    @Override
    public void close() {
        held.keySet().forEach(this::end);
    }
}
