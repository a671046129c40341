package io.jofka.node.queues.rest;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.QueueSchedules;
import io.jofka.node.queues.machine.ScheduleTimes;
import io.jofka.node.queues.proto.Backlog;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleState;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.LongStream;

/**
 * Restores schedules that come from a client. They are checked like new ones, and run with the rights of the caller. Thread-safe; throws
 * problems.
 */
public final class ScheduleImports {
    private static final Instant FIRST_TIME = Instant.parse("1999-01-01T00:00:00Z");
    private static final Instant LAST_TIME = Instant.parse("3001-01-01T00:00:00Z");

    private final ScheduleChanges changes;

    public ScheduleImports(QueueAdmin admin) {
        this.changes = new ScheduleChanges(admin.platform(), admin);
    }

    /** For a schedule of a folder. */
    public void restore(String queueName, Schedule saved) {
        QueueRef queue = changes.admin().queues().catalog().get(queueName);
        Schedule checked = checked(queue, saved);
        changes.change("restoreSchedules", queue, checked.getName(), request -> request.setRestoreSchedule(checked));
    }

    /** Has only the times and the progress if the queue has a newer definition. */
    private Schedule checked(QueueRef queue, Schedule saved) {
        CallerAccess.current().require(AclOperation.WRITE, ResourceType.TOPIC, saved.getTopic());
        Optional<Schedule> live = new QueueSchedules(changes.admin(), queue).find(saved.getName());
        QueueSchedules.obstacle(queue.definition(), saved, live).ifPresent(why -> {
            throw new ProblemException(
                    Fault.PRECONDITION_FAILED, "The name " + saved.getName() + " is blocked, because " + why + ".");
        });
        ScheduleState state = saved.getState();
        if (saved.getBacklogCount() > ScheduleTimes.MAX_BACKLOG
                || state.getPartition() < 0
                || (live.isEmpty() && saved.getCron().isEmpty())) {
            throw invalid();
        }
        requireTime(saved.getReachedMs());
        LongStream.of(saved.getSinceMs(), state.getPendingMs(), state.getResentMs())
                .filter(ms -> ms != 0)
                .forEach(ScheduleImports::requireTime);
        for (Backlog times : saved.getBacklogList()) {
            LongStream.of(times.getAfterMs(), times.getUntilMs()).forEach(ScheduleImports::requireTime);
            changes.checkTimes(times.getCron(), times.getZone());
        }
        Schedule.Builder checked = Schedule.newBuilder().setName(saved.getName());
        if (ScheduleTimes.replaces(saved, live)) {
            checked.mergeFrom(changes.parseSchedule(
                            queue,
                            saved.getName(),
                            ScheduleChanges.with(ScheduleChanges.spec(saved), saved.getTopic(), null)))
                    .setChangedMs(saved.getChangedMs());
        } else if (!saved.getCron().isEmpty()) {
            changes.checkTimes(saved.getCron(), saved.getZone());
            checked.setCron(saved.getCron()).setZone(saved.getZone());
        }
        return checked.setSinceMs(saved.getSinceMs())
                .setPaused(saved.getPaused())
                .setReachedMs(saved.getReachedMs())
                .addAllBacklog(saved.getBacklogList())
                .setTimesChangedMs(saved.getTimesChangedMs())
                .setTimesChanges(saved.getTimesChanges())
                .setState(state)
                .build();
    }

    private static void requireTime(long ms) {
        if (ms < FIRST_TIME.toEpochMilli() || ms > LAST_TIME.toEpochMilli()) {
            throw invalid();
        }
    }

    private static ProblemException invalid() {
        return new ProblemException(Fault.INVALID_BODY, "The saved schedule is damaged.");
    }
}
