package io.jofka.cli.backup;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.SavedSchedules;
import io.jofka.api.model.ScheduleInfo;
import io.jofka.api.model.SchedulePatch;
import io.jofka.api.model.ScheduleProgress;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.error.ProblemException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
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

    /** Call before the topics accept records. Lets the schedules that the queue has continue, and returns their names. */
    Set<String> continueExisting(String savedAt) {
        Set<String> names = surviving().stream().map(ScheduleInfo::name).collect(Collectors.toSet());
        restore(names::contains);
        Map<String, ScheduleProgress> saved = new HashMap<>();
        saved().flatMap(one -> one.progress().stream()).forEach(one -> saved.put(one.name(), one));
        for (ScheduleInfo one : surviving()) {
            ScheduleProgress progress = saved.get(one.name());
            Instant limit = one.rewindLimit();
            if (progress == null) {
                try {
                    rewind(one, Instant.parse(savedAt));
                } catch (ProblemException e) {
                    notes.add(omission(one.name(), e));
                }
                note(one.name(), "was set after the backup, so only its times since then are produced again.");
            } else if (limit != null
                    && limit.toEpochMilli() > progress.untilMs()
                    && limit.toEpochMilli() != progress.rewindLimitMs()) {
                note(
                        one.name(),
                        "cannot repeat its times from " + Instant.ofEpochMilli(progress.untilMs()) + " to " + limit
                                + ", because it was set anew, or changed too often, after the backup.");
            }
        }
        return names;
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

    /** Restores the saved schedules with these names. */
    void restore(Predicate<String> names) {
        saved().forEach(one -> add(new SavedSchedules(
                one.topic(),
                one.progress().stream()
                        .filter(progress -> names.test(progress.name()))
                        .toList(),
                one.definitions())));
    }

    private void add(SavedSchedules schedules) {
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
                schedules.progress().forEach(one -> {
                    if (e.is(Fault.PRECONDITION_FAILED)) {
                        note(one.name(), "is not restored. " + e.problem().detail());
                    } else if (schedules.definitions() == null) {
                        note(one.name(), "is not restored, because the backup lacks its definition.");
                    } else {
                        notes.add(omission(one.name(), e));
                    }
                });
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
