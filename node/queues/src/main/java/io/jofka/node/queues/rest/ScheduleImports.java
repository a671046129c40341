package io.jofka.node.queues.rest;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.model.SavedSchedules;
import io.jofka.api.model.ScheduleProgress;
import io.jofka.api.model.ScheduleSpec;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.ScheduleTimes;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.EarlierExpression;
import io.jofka.node.queues.proto.Pause;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Restores the schedules of a cut. They come from a client, so they are checked like new ones and run with the rights of the caller.
 * Thread-safe; throws problems.
 */
record ScheduleImports(ScheduleChanges changes) {
    private static final Instant FIRST_TIME = Instant.parse("1999-01-01T00:00:00Z");
    private static final Instant LAST_TIME = Instant.parse("3001-01-01T00:00:00Z");

    /** Replaces schedules of the same names, so it can be repeated. */
    void restore(QueueRef queue, SavedSchedules saved) {
        Definition definitions = parse(saved.definitions());
        List<Schedule> schedules = BodyFields.list("progress", saved.progress(), Ids.MAX_SCHEDULES).stream()
                .map(progress -> checked(queue, saved.topic(), definitions, progress))
                .toList();
        changes.admin().requireUpgradedNodes();
        var _ = changes.change("restoreSchedules", queue, saved.progress().size() + " saved", next -> {
            for (int i = 0; i < schedules.size(); i++) {
                Schedule one = schedules.get(i);
                var _ = ScheduleChanges.remove(next, one.getName());
                next.addSchedules(one.toBuilder().setId(next.getRevision() * Ids.MAX_SCHEDULES + i));
            }
            ScheduleChanges.requireRoom(next);
            definitions.getDeletedSchedulesList().stream()
                    .filter(deleted -> next.getDeletedSchedulesList().stream()
                            .noneMatch(known -> known.getNameHash() == deleted.getNameHash()))
                    .limit(Math.max(0, Ids.MAX_SCHEDULES - next.getDeletedSchedulesCount()))
                    .toList()
                    .forEach(next::addDeletedSchedules);
        });
    }

    private static Definition parse(@Nullable String text) {
        try {
            Definition definitions =
                    Definition.parseFrom(Base64.getDecoder().decode(Objects.requireNonNullElse(text, "")));
            definitions.getDeletedSchedulesList().forEach(one -> requireTime(one.getTimeMs()));
            return definitions;
        } catch (IllegalArgumentException | InvalidProtocolBufferException damaged) {
            throw invalid();
        }
    }

    private Schedule checked(QueueRef queue, String topic, Definition definitions, ScheduleProgress progress) {
        Schedule saved = definitions.getSchedulesList().stream()
                .filter(one -> one.getName().equals(progress.name()))
                .findFirst()
                .orElseThrow(ScheduleImports::invalid);
        if (Math.max(saved.getPausesCount(), saved.getEarlierCount()) > ScheduleTimes.MAX_HISTORY) {
            throw invalid();
        }
        requireTime(progress.untilMs());
        requireTime(saved.getSinceMs());
        for (Pause pause : saved.getPausesList()) {
            requireTime(pause.getUntilMs() == 0 ? pause.getFromMs() : pause.getUntilMs());
        }
        for (EarlierExpression earlier : saved.getEarlierList()) {
            requireTime(earlier.getUntilMs());
            changes.checkTimes(earlier.getCron(), earlier.getZone());
        }
        ScheduleSpec spec = ScheduleChanges.spec(saved);
        return changes
                .parseSchedule(
                        queue,
                        saved.getName(),
                        new ScheduleSpec(
                                spec.cron(),
                                spec.timeZone(),
                                spec.missed(),
                                topic,
                                spec.key(),
                                spec.value(),
                                spec.headers(),
                                spec.since(),
                                null))
                .toBuilder()
                .setSinceMs(saved.getSinceMs())
                .setHasForgotten(saved.getHasForgotten())
                .addAllPauses(saved.getPausesList())
                .addAllEarlier(saved.getEarlierList())
                .setRepeatsUntilMs(saved.getRepeatsUntilMs())
                .setRewoundMs(progress.untilMs())
                .build();
    }

    private static void requireTime(long ms) {
        if (ms < FIRST_TIME.toEpochMilli() || ms > LAST_TIME.toEpochMilli()) {
            throw invalid();
        }
    }

    private static ProblemException invalid() {
        return BodyFields.invalid("/definitions", "'definitions' and 'progress' must be those of a cut.");
    }
}
