package io.jofka.node.queues.rest;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.SavedSchedules;
import io.jofka.api.model.ScheduleProgress;
import io.jofka.api.model.ScheduleSpec;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.RestoredSchedules;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.ScheduleTimes;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.EarlierExpression;
import io.jofka.node.queues.proto.Pause;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleStatus;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Restores the schedules of a cut. They come from a client, so they are checked like new ones and run with the rights of the caller.
 * Thread-safe; throws problems.
 */
public final class ScheduleImports {
    private static final Instant FIRST_TIME = Instant.parse("1999-01-01T00:00:00Z");
    private static final Instant LAST_TIME = Instant.parse("3001-01-01T00:00:00Z");

    private final ScheduleChanges changes;

    public ScheduleImports(QueueAdmin admin) {
        this.changes = new ScheduleChanges(admin.platform(), admin);
    }

    /** Restores all that {@code progress} names, or none. It can be repeated. */
    public void restore(String queueName, SavedSchedules saved) {
        QueueRef queue = changes.admin().queues().catalog().get(queueName);
        Definition definitions = parse(saved.definitions());
        CallerAccess.current().require(AclOperation.WRITE, ResourceType.TOPIC, saved.topic());
        Map<String, Long> untilMs = new HashMap<>();
        for (ScheduleProgress progress : BodyFields.list("progress", saved.progress(), Ids.MAX_SCHEDULES)) {
            requireTime(progress.untilMs());
            untilMs.put(progress.name(), progress.untilMs());
        }
        List<Schedule> newer = untilMs.keySet().stream()
                .flatMap(name -> newer(queue, saved.topic(), name, definitions).stream())
                .toList();
        changes.admin().requireUpgradedNodes();
        Map<Long, ScheduleStatus> statuses = changes.admin().scheduleStatuses(queue);
        var _ = changes.change("restoreSchedules", queue, untilMs.size() + " saved", next -> {
            for (Schedule one : newer) {
                if (RestoredSchedules.isNewer(next, one)) {
                    RestoredSchedules.put(next, one);
                }
            }
            ScheduleChanges.requireRoom(next);
            RestoredSchedules.continueAfter(
                    next,
                    one -> Optional.ofNullable(untilMs.get(one.getName()))
                            .filter(_ -> one.getTopic().equals(saved.topic())),
                    statuses);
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

    /** The saved definition, unless the queue has a newer one. */
    private Optional<Schedule> newer(QueueRef queue, String topic, String name, Definition definitions) {
        Optional<Schedule> defined = RestoredSchedules.named(definitions, name);
        Schedule saved = defined.orElse(Schedule.getDefaultInstance()).toBuilder()
                .setName(name)
                .setTopic(topic)
                .build();
        Optional<String> obstacle = RestoredSchedules.obstacle(queue.definition(), saved);
        if (obstacle.isPresent()) {
            throw new ProblemException(
                    Fault.PRECONDITION_FAILED, "The name " + name + " is blocked, because " + obstacle.get() + ".");
        }
        return RestoredSchedules.isNewer(queue.definition(), saved)
                ? Optional.of(checked(queue, topic, defined.orElseThrow(ScheduleImports::invalid)))
                : Optional.empty();
    }

    private Schedule checked(QueueRef queue, String topic, Schedule saved) {
        if (Math.max(saved.getPausesCount(), saved.getEarlierCount()) > ScheduleTimes.MAX_HISTORY) {
            throw invalid();
        }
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
                .setChangedMs(saved.getChangedMs())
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
