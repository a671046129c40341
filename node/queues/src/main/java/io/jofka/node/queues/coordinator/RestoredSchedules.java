package io.jofka.node.queues.coordinator;

import io.jofka.api.batch.Murmur2;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.ScheduleTimes;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.DefinitionOrBuilder;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleStatus;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Merges the schedules of a backup into a queue, for restores from a store and from a folder alike. The newer definition wins. */
public final class RestoredSchedules {
    private RestoredSchedules() {}

    public static int nameHash(String name) {
        return Murmur2.hash(name.getBytes(StandardCharsets.UTF_8));
    }

    public static Optional<Schedule> named(DefinitionOrBuilder queue, String name) {
        return queue.getSchedulesList().stream()
                .filter(one -> one.getName().equals(name))
                .findFirst();
    }

    /** Why the queue gets neither the saved schedule nor its progress. */
    public static Optional<String> obstacle(DefinitionOrBuilder queue, Schedule saved) {
        Optional<Schedule> live = named(queue, saved.getName());
        if (live.isPresent()) {
            return live.filter(one -> !one.getTopic().equals(saved.getTopic()))
                    .map(one -> "a schedule of that name writes to topic " + one.getTopic());
        }
        return queue.getDeletedSchedulesList().stream()
                .filter(one -> one.getNameHash() == nameHash(saved.getName()) && one.getTimeMs() > saved.getChangedMs())
                .findFirst()
                .map(_ -> "it was deleted after the backup");
    }

    /** Whether the saved definition is added, or replaces that of the queue. */
    public static boolean isNewer(DefinitionOrBuilder queue, Schedule saved) {
        return obstacle(queue, saved).isEmpty()
                && named(queue, saved.getName())
                        .map(live -> saved.getChangedMs() > live.getChangedMs())
                        .orElse(true);
    }

    /** A schedule that it replaces passes on its id, so that {@link #continueAfter} finds how far that had come. */
    public static void put(Definition.Builder queue, Schedule saved) {
        named(queue, saved.getName())
                .ifPresentOrElse(
                        live -> queue.setSchedules(
                                queue.getSchedulesList().indexOf(live),
                                saved.toBuilder().setId(live.getId())),
                        () -> queue.addSchedules(saved.toBuilder().setId(-1)));
    }

    /**
     * Lets schedules continue after their last saved record, whether they are ahead of it or behind.
     *
     * @param savedUntilMs empty for a schedule that stays as it is
     */
    public static void continueAfter(
            Definition.Builder queue,
            Function<Schedule, Optional<Long>> savedUntilMs,
            Map<Long, ScheduleStatus> statuses) {
        for (int i = 0; i < queue.getSchedulesCount(); i++) {
            Schedule one = queue.getSchedules(i);
            Optional<Long> untilMs = savedUntilMs.apply(one);
            if (untilMs.isPresent()) {
                long reachedMs = statuses.getOrDefault(one.getId(), ScheduleStatus.getDefaultInstance())
                        .getReachedMs();
                queue.setSchedules(
                        i,
                        ScheduleTimes.rewound(
                                one, queue.getRevision() * Ids.MAX_SCHEDULES + i, untilMs.get(), reachedMs));
            }
        }
    }
}
