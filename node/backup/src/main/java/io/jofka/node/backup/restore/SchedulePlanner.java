package io.jofka.node.backup.restore;

import io.jofka.api.model.Finding;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.QueueSchedules;
import io.jofka.node.queues.machine.EarlierSchedules;
import io.jofka.node.queues.machine.ScheduleTimes;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleState;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Decides which schedules a queue gets, and where they continue. Changes nothing; blocks, and throws problems.
 *
 * @param topics those in which the queue gets its saved state
 * @param notes receives what is left out
 */
record SchedulePlanner(
        RestoreInput input, String queue, Optional<QueueRef> existing, List<String> topics, List<Finding> notes) {
    /** The schedules of a queue in the backup, with the names that their topics get. */
    List<Schedule> saved(QueueRef saved) {
        List<SavedProgress> progress = input.backup().getQueuesList().stream()
                .filter(one -> one.getName().equals(saved.name()))
                .toList();
        Map<String, Schedule> byName = new TreeMap<>();
        for (Schedule earlier : saved.definition().getSchedulesList()) {
            long untilMs = progress.stream()
                    .flatMap(one ->
                            Stream.ofNullable(one.getScheduledUntilMsMap().get(earlier.getName())))
                    .findFirst()
                    .orElse(input.source().listed().timeMs());
            byName.put(earlier.getName(), EarlierSchedules.ofBackup(earlier, untilMs));
        }
        progress.forEach(one -> QueueBackups.schedules(one.getSchedulesList())
                .forEach(schedule -> byName.put(schedule.getName(), schedule)));
        return byName.values().stream()
                .map(one -> one.toBuilder()
                        .setTopic(input.request().prefix() + one.getTopic())
                        .build())
                .toList();
    }

    /** Returns what to restore. A schedule that the backup lacks has only its name, its topic and the time of the backup. */
    List<Schedule> plan(List<Schedule> saved) {
        boolean keepsRecords = !input.request().restoresTopics();
        Definition own = existing.map(QueueRef::definition).orElse(Definition.getDefaultInstance());
        Map<String, Schedule> live = new TreeMap<>();
        existing.ifPresent(one ->
                input.cluster().queues().schedules(one).forEach(schedule -> live.put(schedule.getName(), schedule)));
        List<Schedule> restored = new ArrayList<>();
        for (Schedule schedule : saved) {
            Optional<Schedule> now = Optional.ofNullable(live.get(schedule.getName()));
            boolean hasTopic = topics.contains(schedule.getTopic());
            Optional<String> obstacle = hasTopic
                    ? QueueSchedules.obstacle(own, schedule, now)
                    : Optional.of("its topic " + schedule.getTopic() + " is not");
            if (obstacle.isPresent() && (now.isEmpty() || hasTopic)) {
                note("schedule-not-restored", schedule, "is not restored, because " + obstacle.get() + ".");
            } else if (keepsRecords && now.isEmpty()) {
                // its topic may have the records of any time up to the deletion of the queue
                restored.add(schedule.toBuilder()
                        .setReachedMs(Math.max(
                                schedule.getReachedMs(), input.cluster().wallMs()))
                        .clearBacklog()
                        .setState(ScheduleState.newBuilder()
                                .setLastJob(schedule.getState().getLastJob()))
                        .build());
                note(
                        "schedule-continues",
                        schedule,
                        "continues now. It does not make up for the times since the queue was deleted.");
            } else if (!keepsRecords && obstacle.isEmpty()) {
                restored.add(schedule);
                live.remove(schedule.getName());
                now.ifPresent(one -> noteUnknownTimes(schedule, one));
            }
        }
        for (Schedule now : live.values()) {
            if (!keepsRecords && topics.contains(now.getTopic())) {
                Schedule lacking = Schedule.newBuilder()
                        .setName(now.getName())
                        .setTopic(now.getTopic())
                        .setReachedMs(input.source().listed().timeMs())
                        .build();
                restored.add(lacking);
                note(
                        "schedule-not-in-backup",
                        now,
                        "is not in the backup, so only its times after "
                                + Instant.ofEpochMilli(ScheduleTimes.unknownUntilMs(lacking, now))
                                + " are produced again.");
            }
        }
        return restored;
    }

    private void noteUnknownTimes(Schedule saved, Schedule now) {
        long untilMs = ScheduleTimes.unknownUntilMs(saved, now);
        if (untilMs > saved.getReachedMs()) {
            note(
                    "schedule-times-unknown",
                    now,
                    "cannot repeat its times from " + Instant.ofEpochMilli(saved.getReachedMs()) + " to "
                            + Instant.ofEpochMilli(untilMs)
                            + ", because it was set anew, or changed more than once, after the backup.");
        }
    }

    private void note(String code, Schedule schedule, String predicate) {
        notes.add(Finding.note(
                code,
                queue + "/" + schedule.getName(),
                "Schedule " + schedule.getName() + " of queue " + queue + " " + predicate));
    }
}
