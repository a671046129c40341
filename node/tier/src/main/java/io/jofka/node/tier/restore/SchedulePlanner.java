package io.jofka.node.tier.restore;

import io.jofka.api.model.SavedSchedules;
import io.jofka.api.model.ScheduleProgress;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.RestoredSchedules;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.Schedule;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides where the schedules of a restored queue continue. Pure.
 *
 * @param topics those in which the queue gets its saved state
 * @param notes receives what is left out
 */
record SchedulePlanner(
        RestoreInput input, QueueRef saved, Optional<QueueRef> existing, List<String> topics, List<String> notes) {
    private Definition own() {
        return existing.map(QueueRef::definition).orElse(Definition.getDefaultInstance());
    }

    private String topic(Schedule schedule) {
        return input.request().prefix() + schedule.getTopic();
    }

    private void note(Schedule schedule, String predicate) {
        notes.add("Schedule " + schedule.getName() + " of queue "
                + input.request().prefix() + saved.name() + " " + predicate);
    }

    private Optional<Long> savedUntilMs(String schedule) {
        return input.backup().getQueuesList().stream()
                .filter(one -> one.getName().equals(saved.name()) && one.containsSchedules(schedule))
                .map(one -> one.getSchedulesOrThrow(schedule))
                .findFirst();
    }

    /** By schedule, the time up to which its topic has its records. One that is absent stays as it is. */
    Map<String, Long> untilMs() {
        boolean keepsRecords = !input.request().restoresTopics();
        long backupMs = input.source().listed().timeMs();
        Map<String, Long> untilMs = new HashMap<>();
        for (Schedule schedule : saved.definition().getSchedulesList()) {
            boolean exists = RestoredSchedules.named(own(), schedule.getName()).isPresent();
            Optional<String> obstacle = obstacle(schedule);
            if (obstacle.isPresent() && (!exists || topics.contains(topic(schedule)))) {
                note(schedule, "is not restored, because " + obstacle.get() + ".");
            } else if (keepsRecords && !exists) {
                // its topic may have the records of any time up to the deletion of the queue
                untilMs.put(schedule.getName(), input.cluster().wallMs());
                note(schedule, "continues now. It does not make up for the times since the queue was deleted.");
            } else if (!keepsRecords && obstacle.isEmpty()) {
                untilMs.put(schedule.getName(), savedUntilMs(schedule.getName()).orElse(backupMs));
            }
        }
        own().getSchedulesList().stream()
                .filter(now -> !keepsRecords && topics.contains(now.getTopic()))
                .forEach(now -> {
                    untilMs.putIfAbsent(now.getName(), backupMs);
                    noteForgottenTimes(now);
                });
        return Map.copyOf(untilMs);
    }

    private Optional<String> obstacle(Schedule schedule) {
        return topics.contains(topic(schedule))
                ? RestoredSchedules.obstacle(
                        own(), schedule.toBuilder().setTopic(topic(schedule)).build())
                : Optional.of("its topic " + schedule.getTopic() + " is not");
    }

    private void noteForgottenTimes(Schedule now) {
        Optional<Long> untilMs = savedUntilMs(now.getName());
        if (untilMs.isEmpty()) {
            note(now, "was set after the backup, so only its times since then are produced again.");
        } else if (untilMs.get() < now.getSinceMs()
                && RestoredSchedules.named(saved.definition(), now.getName())
                        .filter(was -> was.getSinceMs() == now.getSinceMs())
                        .isEmpty()) {
            note(
                    now,
                    "cannot repeat its times from " + Instant.ofEpochMilli(untilMs.get()) + " to "
                            + Instant.ofEpochMilli(now.getSinceMs())
                            + ", because it was set anew, or changed too often, after the backup.");
        }
    }

    /** One for each schedule, so that one whose record the topic rejects does not keep the others out. */
    List<SavedSchedules> imports() {
        Map<String, Long> untilMs = untilMs();
        return saved.definition().getSchedulesList().stream()
                .filter(schedule -> obstacle(schedule).isEmpty() && untilMs.containsKey(schedule.getName()))
                .map(schedule -> new SavedSchedules(
                        topic(schedule),
                        List.of(new ScheduleProgress(
                                schedule.getName(), untilMs.getOrDefault(schedule.getName(), 0L), 0)),
                        Base64.getEncoder()
                                .encodeToString(Definition.newBuilder()
                                        .addSchedules(schedule)
                                        .addAllDeletedSchedules(
                                                saved.definition().getDeletedSchedulesList())
                                        .build()
                                        .toByteArray())))
                .toList();
    }
}
