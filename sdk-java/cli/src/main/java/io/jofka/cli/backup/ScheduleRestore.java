package io.jofka.cli.backup;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.SavedSchedules;
import io.jofka.api.model.ScheduleInfo;
import io.jofka.api.model.SchedulePatch;
import io.jofka.api.model.ScheduleProgress;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.error.ProblemException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Lets the schedules of a queue continue after the last records that a backup has of them.
 *
 * @param notes receives what cannot be restored
 */
record ScheduleRestore(Admin admin, Manifest.SavedQueue queue, List<String> notes) {
    private Stream<SavedSchedules> saved() {
        return Stream.ofNullable(queue.schedules()).flatMap(List::stream);
    }

    /**
     * Rewinds those that a queue of the cluster has for restored topics.
     *
     * @param topics that the queue had before the restore
     */
    void rewind(List<String> topics, String savedAt) {
        Map<String, ScheduleProgress> unmatched = new TreeMap<>();
        saved().filter(one -> topics.contains(one.topic()))
                .flatMap(one -> one.progress().stream())
                .forEach(one -> unmatched.put(one.name(), one));
        for (ScheduleInfo one : surviving()) {
            ScheduleProgress progress = unmatched.remove(one.name());
            Instant limit = one.rewindLimit();
            Instant until = progress == null ? Instant.parse(savedAt) : Instant.ofEpochMilli(progress.untilMs());
            try {
                rewind(one, until);
            } catch (ProblemException e) {
                notes.add(omission(one.name(), e));
            }
            if (progress == null) {
                note(one.name(), "was set after the backup, so only its times since then are produced again.");
            } else if (limit != null && limit.isAfter(until) && limit.toEpochMilli() != progress.rewindLimitMs()) {
                note(
                        one.name(),
                        "cannot repeat its times from " + until + " to " + limit
                                + ", because it was deleted, or changed too often, after the backup.");
            }
        }
        unmatched.keySet().forEach(name -> note(name, "was deleted after the backup, and is not restored."));
    }

    /** Goes back as far as the schedule can. */
    private void rewind(ScheduleInfo schedule, Instant to) {
        try {
            admin.queues().updateSchedule(queue.name(), schedule.name(), new SchedulePatch(null, to.toString()));
        } catch (ProblemException e) {
            Instant limit = schedule.rewindLimit();
            if (!e.is(Fault.INVALID_BODY) || limit == null || !limit.isAfter(to)) {
                throw e;
            }
            admin.queues().updateSchedule(queue.name(), schedule.name(), new SchedulePatch(null, limit.toString()));
        }
    }

    private List<ScheduleInfo> surviving() {
        try {
            return admin.queues().schedules(queue.name()).stream()
                    .filter(one -> queue.offsets().stream()
                            .anyMatch(at -> at.topic().equals(one.spec().topic())))
                    .toList();
        } catch (ProblemException e) {
            // earlier versions have no schedules
            if (!e.is(Fault.NOT_FOUND)) {
                notes.add(DetailsRestore.omission("The times of the schedules of queue " + queue.name(), e));
            }
            return List.of();
        }
    }

    /**
     * Adds those of the topics that are new to the queue.
     *
     * @param topics that the queue had before the restore
     */
    void add(List<String> topics) {
        saved().filter(one -> !topics.contains(one.topic())).forEach(this::add);
    }

    private void add(SavedSchedules schedules) {
        if (schedules.definitions() == null) {
            schedules.progress().forEach(one -> note(one.name(), "is not in the backup."));
            return;
        }
        try {
            admin.backups().restoreSchedules(queue.name(), schedules);
        } catch (ProblemException e) {
            if (e.problem().status() >= 500) {
                throw e;
            } else if (schedules.progress().size() > 1) {
                // one whose record the topic rejects must not keep the others out
                schedules
                        .progress()
                        .forEach(one ->
                                add(new SavedSchedules(schedules.topic(), List.of(one), schedules.definitions())));
            } else {
                schedules.progress().forEach(one -> notes.add(omission(one.name(), e)));
            }
        }
    }

    private void note(String schedule, String predicate) {
        notes.add("Schedule " + schedule + " of queue " + queue.name() + " " + predicate);
    }

    private String omission(String schedule, ProblemException cause) {
        return DetailsRestore.omission("The times of schedule " + schedule + " of queue " + queue.name(), cause);
    }
}
