package io.jofka.node.queues.rest;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import com.google.protobuf.ByteString;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.Murmur2;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.ScheduleInfo;
import io.jofka.api.model.SchedulePatch;
import io.jofka.api.model.ScheduleSpec;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TimeText;
import io.jofka.node.queues.coordinator.CronTimes;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.RestoredSchedules;
import io.jofka.node.queues.coordinator.RunAsIdentity;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.ScheduleTimes;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.DeletedSchedule;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleStatus;
import io.jofka.node.records.produce.SingleRecord;
import io.jofka.node.records.produce.TopicTarget;
import io.jofka.node.records.produce.TopicTargets;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.body.JsonBodies;
import io.jofka.node.server.Platform;
import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Lists, checks and changes the schedules of a queue. Thread-safe; throws problems. */
record ScheduleChanges(Platform platform, QueueAdmin admin) {
    private static final int MAX_SCHEDULES = Ids.MAX_SCHEDULES;
    private static final int MAX_BYTES = 512 << 10;
    private static final int MAX_CRON = 500;
    private static final Jsonb JSON = JsonbBuilder.create(new JsonbConfig().withNullValues(true));

    List<ScheduleInfo> list(QueueRef queue) {
        Map<Long, ScheduleStatus> statuses = admin.scheduleStatuses(queue);
        return queue.definition().getSchedulesList().stream()
                .sorted(Comparator.comparing(Schedule::getName))
                .map(schedule -> {
                    ScheduleStatus status =
                            statuses.getOrDefault(schedule.getId(), ScheduleStatus.getDefaultInstance());
                    ScheduleSpec spec = spec(schedule);
                    return new ScheduleInfo(
                            schedule.getName(),
                            new ScheduleSpec(
                                    spec.cron(),
                                    spec.timeZone(),
                                    spec.missed(),
                                    spec.topic(),
                                    spec.key(),
                                    spec.value(),
                                    spec.headers(),
                                    spec.since(),
                                    ScheduleTimes.isPaused(schedule)),
                            QueueViews.time(status.getLastMs()),
                            QueueViews.time(status.getNextMs()),
                            QueueViews.text(status.getProblem()),
                            QueueViews.time(schedule.getSinceMs()));
                })
                .toList();
    }

    static ScheduleSpec spec(Schedule schedule) {
        byte[] json = schedule.getJsonBytes().toByteArray();
        return new JsonBodies().read(ScheduleSpec.class, json, json.length);
    }

    ScheduleInfo put(QueueRef queue, String name, ScheduleSpec given) {
        Schedule wanted = parseSchedule(queue, name, given);
        admin.requireUpgradedNodes();
        Map<Long, ScheduleStatus> statuses = admin.scheduleStatuses(queue);
        return named(change("setSchedule", queue, name, next -> add(next, wanted, given, statuses)), name);
    }

    /** Returns when the coordinator knows the change, so no time fires after a pause. */
    ScheduleInfo patch(QueueRef queue, String name, SchedulePatch patch) {
        Boolean paused = patch.paused();
        String rewindTo = patch.rewindTo();
        if (paused == null && rewindTo == null) {
            throw BodyFields.invalid("", "Set 'paused', 'rewindTo' or both.");
        }
        long nowMs = platform.clock().wallMs();
        long toMs = timeMs("rewindTo", rewindTo);
        if (rewindTo != null && toMs > nowMs) {
            throw BodyFields.invalid("/rewindTo", "'rewindTo' must be in the past.");
        }
        if (rewindTo != null || Boolean.FALSE.equals(paused)) {
            CallerAccess.current()
                    .require(
                            AclOperation.WRITE,
                            ResourceType.TOPIC,
                            removeExisting(queue.definition().toBuilder(), name).getTopic());
        }
        Map<Long, ScheduleStatus> statuses = admin.scheduleStatuses(queue);
        return named(
                change("updateSchedule", queue, name, next -> {
                    Schedule old = removeExisting(next, name);
                    Schedule changed = paused == null
                            ? old
                            : ScheduleTimes.withPaused(old, paused, nowMs).toBuilder()
                                    .setChangedMs(nowMs)
                                    .build();
                    requireNothingOwed(old, changed, statuses);
                    next.addSchedules(
                            rewindTo == null
                                    ? changed
                                    : rewound(changed, next.getRevision(), toMs, reachedMs(old, statuses)));
                }),
                name);
    }

    /** A rewind never moves a schedule forward. */
    private static Schedule rewound(Schedule schedule, long revision, long toMs, long reachedMs) {
        if (schedule.getHasForgotten() && toMs < schedule.getSinceMs()) {
            throw BodyFields.invalid(
                    "/rewindTo",
                    "The schedule remembers only its last " + ScheduleTimes.MAX_HISTORY
                            + " pauses and expressions, so it can go back to " + TimeText.of(schedule.getSinceMs())
                            + " at most.");
        }
        return toMs < reachedMs
                ? ScheduleTimes.rewound(schedule, revision * Ids.MAX_SCHEDULES, toMs, reachedMs)
                : schedule;
    }

    /** A schedule without a status was created or rewound a moment ago. */
    private static long reachedMs(Schedule schedule, Map<Long, ScheduleStatus> statuses) {
        ScheduleStatus status = statuses.get(schedule.getId());
        return status == null ? Math.max(schedule.getSinceMs(), schedule.getRewoundMs()) : status.getReachedMs();
    }

    /** The oldest pause or expression may be forgotten only when its times have fired. */
    private static void requireNothingOwed(Schedule old, Schedule changed, Map<Long, ScheduleStatus> statuses) {
        if (changed.getSinceMs() > Math.max(old.getSinceMs(), reachedMs(old, statuses))) {
            throw new ProblemException(
                    Fault.PRECONDITION_FAILED,
                    "The schedule still owes times from before its last " + ScheduleTimes.MAX_HISTORY
                            + " pauses or expressions. Let it catch up first, or delete it.");
        }
    }

    List<ScheduleInfo> change(String operation, QueueRef queue, String name, Consumer<Definition.Builder> change) {
        return list(valueOrThrow(admin.audited(
                        operation,
                        queue.name(),
                        "schedule=" + Parameters.abbreviate(name),
                        () -> admin.change(queue.name(), false, change))
                .join()));
    }

    private static ScheduleInfo named(List<ScheduleInfo> schedules, String name) {
        return schedules.stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    Schedule parseSchedule(QueueRef queue, String name, ScheduleSpec given) {
        if (!name.matches("[\\w-][\\w.:-]{0,248}")) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "The name of a schedule has 1 to 249 letters, digits, '_', '-', '.' and ':', and begins with neither of the last two.");
        }
        String topic = Objects.requireNonNullElse(
                given.topic(), queue.topics().size() == 1 ? queue.topics().getFirst() : "");
        if (!queue.topics().contains(topic)) {
            throw BodyFields.invalid("/topic", "Name one of the topics of the queue.");
        }
        CallerAccess.current().require(AclOperation.WRITE, ResourceType.TOPIC, topic);
        String zone = Objects.requireNonNullElse(given.timeZone(), "UTC");
        checkTimes(BodyFields.text("/cron", given.cron(), MAX_CRON), zone);
        String missed = BodyFields.choice(
                "missed", Objects.requireNonNullElse(given.missed(), "all"), List.of("all", "latest"));
        ByteBuffer batch = batch(topic, given);
        ByteBuffer key = BatchReader.of(batch, batch.position(), InflationLimits.defaults())
                .toList()
                .getFirst()
                .key();
        RunAsIdentity owner = RunAsIdentity.caller(platform);
        return Schedule.newBuilder()
                .setName(name)
                .setChangedMs(platform.clock().wallMs())
                .setCron(given.cron())
                .setZone(zone)
                .setSkipsMissed(missed.equals("latest"))
                .setSinceMs(timeMs("since", given.since()))
                .setTopic(topic)
                .setKeyHash(Murmur2.hash(
                                (key == null ? ByteString.copyFromUtf8(name) : ByteString.copyFrom(key.duplicate()))
                                        .toByteArray())
                        & Integer.MAX_VALUE)
                .setBatch(ByteString.copyFrom(batch))
                .setJson(JSON.toJson(new ScheduleSpec(
                        given.cron(),
                        zone,
                        missed,
                        topic,
                        given.key(),
                        given.value(),
                        given.headers(),
                        given.since(),
                        null)))
                .addAllPrincipals(owner.principals())
                .setClientAddress(owner.address())
                .setUser(owner.user())
                .build();
    }

    private ByteBuffer batch(String topic, ScheduleSpec given) {
        Map<String, @Nullable Object> record = new HashMap<>();
        record.put("key", given.key());
        record.put("value", given.value());
        record.put(
                "headers",
                Objects.requireNonNullElse(given.headers(), Map.<String, String>of()).entrySet().stream()
                        .map(one -> Map.of("name", one.getKey(), "value", one.getValue()))
                        .toList());
        TopicTarget target =
                new TopicTargets(platform.images(), platform.metadata().configs(), platform.data()::isHeld).find(topic);
        if (given.key() == null
                && platform.metadata()
                        .configs()
                        .settings(platform.images().current(), target.topic().configs())
                        .compact()) {
            throw BodyFields.invalid("/key", "A compacted topic needs a key.");
        }
        return SingleRecord.batch(platform.data(), target, JSON.toJson(record));
    }

    /** Defaults to now. */
    private long timeMs(String field, @Nullable String given) {
        try {
            if (given == null) {
                return platform.clock().wallMs();
            }
            OffsetDateTime time = OffsetDateTime.parse(given);
            if (time.getYear() < 2000 || time.getYear() > 2999) {
                throw new DateTimeException("out of range");
            }
            return time.toInstant().toEpochMilli();
        } catch (DateTimeException invalid) {
            throw BodyFields.invalid(
                    "/" + field, "'" + field + "' must be a time of this millennium, such as 2026-03-01T12:00:00Z.");
        }
    }

    void checkTimes(String cron, String zone) {
        if (!ZoneId.getAvailableZoneIds().contains(zone)) {
            throw BodyFields.invalid("/timeZone", "The time zone must be a name such as Europe/Berlin or UTC.");
        }
        long nextMs;
        try {
            nextMs = new CronTimes(cron, ZoneId.of(zone))
                    .applyAsLong(platform.clock().wallMs());
        } catch (RuntimeException invalid) {
            throw BodyFields.invalid(
                    "/cron", "This is no cron expression such as '30 2 * * MON-FRI'. " + invalid.getMessage());
        }
        if (nextMs == Long.MAX_VALUE) {
            throw BodyFields.invalid("/cron", "The cron expression is never due.");
        }
    }

    /** Adds or replaces a schedule. */
    private void add(
            Definition.Builder queue, Schedule wanted, ScheduleSpec given, Map<Long, ScheduleStatus> statuses) {
        long nowMs = platform.clock().wallMs();
        Schedule old = remove(queue, wanted.getName()).orElse(null);
        Schedule.Builder next = wanted.toBuilder().setId(queue.getRevision() * Ids.MAX_SCHEDULES);
        if (old != null) {
            if (!old.getTopic().equals(wanted.getTopic())) {
                throw BodyFields.invalid("/topic", "A schedule keeps its topic. For another one, delete it first.");
            }
            // with its id, it keeps the last time that has fired
            next.setId(old.getId())
                    .setRewoundMs(old.getRewoundMs())
                    .setRepeatsUntilMs(old.getRepeatsUntilMs())
                    .addAllPauses(old.getPausesList());
        }
        Optional<Schedule> begun = Optional.ofNullable(old).filter(one -> one.getSinceMs() <= nowMs);
        if (begun.isPresent()) {
            if (given.since() != null && wanted.getSinceMs() > nowMs) {
                throw BodyFields.invalid(
                        "/since",
                        "The schedule has begun, so it cannot start later. To stop it for a while, set 'paused'.");
            }
            Schedule times = ScheduleTimes.withExpression(begun.get(), wanted.getCron(), wanted.getZone(), nowMs);
            next.setSinceMs(times.getSinceMs())
                    .setHasForgotten(times.getHasForgotten())
                    .addAllEarlier(times.getEarlierList());
        } else if (given.since() != null) {
            rejectRepeatedTimes(queue, wanted);
        }
        Boolean paused = given.paused();
        long changeMs = old == null ? Math.min(nowMs, wanted.getSinceMs()) : nowMs;
        Schedule changed = paused == null ? next.build() : ScheduleTimes.withPaused(next.build(), paused, changeMs);
        begun.ifPresent(before -> requireNothingOwed(before, changed, statuses));
        requireRoom(queue.addSchedules(changed));
    }

    static void requireRoom(Definition.Builder queue) {
        if (queue.getSchedulesCount() > MAX_SCHEDULES
                || queue.getSchedulesList().stream()
                                .mapToLong(Schedule::getSerializedSize)
                                .sum()
                        > MAX_BYTES) {
            throw new ProblemException(
                    Fault.POLICY_VIOLATION,
                    "A queue can have at most " + MAX_SCHEDULES + " schedules with " + MAX_BYTES
                            + " bytes, in which each record counts twice.");
        }
    }

    /** The coordinator forgets the last time of a deleted schedule, so its successor must not begin before the deletion. */
    private static void rejectRepeatedTimes(Definition.Builder queue, Schedule wanted) {
        long firstMs = new CronTimes(wanted.getCron(), ZoneId.of(wanted.getZone())).applyAsLong(wanted.getSinceMs());
        for (DeletedSchedule deleted : queue.getDeletedSchedulesList()) {
            if (deleted.getNameHash() == RestoredSchedules.nameHash(wanted.getName())
                    && firstMs <= deleted.getTimeMs()) {
                throw BodyFields.invalid(
                        "/since",
                        "A schedule with this name was deleted at " + TimeText.of(deleted.getTimeMs())
                                + ", and its times would run again. Set 'since' to that time or leave it out. To repeat them, choose another name.");
            }
        }
    }

    private void rememberDeletion(Definition.Builder queue, String name) {
        List<DeletedSchedule> others = queue.getDeletedSchedulesList().stream()
                .filter(one -> one.getNameHash() != RestoredSchedules.nameHash(name))
                .toList();
        queue.clearDeletedSchedules()
                .addAllDeletedSchedules(others.subList(Math.max(0, others.size() + 1 - MAX_SCHEDULES), others.size()))
                .addDeletedSchedules(DeletedSchedule.newBuilder()
                        .setNameHash(RestoredSchedules.nameHash(name))
                        .setTimeMs(platform.clock().wallMs()));
    }

    private static Optional<Schedule> remove(Definition.Builder queue, String name) {
        Optional<Schedule> old = queue.getSchedulesList().stream()
                .filter(one -> one.getName().equals(name))
                .findFirst();
        old.ifPresent(found -> queue.removeSchedules(queue.getSchedulesList().indexOf(found)));
        return old;
    }

    private static Schedule removeExisting(Definition.Builder queue, String name) {
        return remove(queue, name)
                .orElseThrow(() -> new ProblemException(
                        Fault.NOT_FOUND, "The queue has no schedule '" + Parameters.abbreviate(name) + "'."));
    }

    /** Returns when the coordinator knows it, so no later time fires. */
    void delete(QueueRef queue, String name) {
        var _ = change(
                "deleteSchedule",
                queue,
                name,
                next -> rememberDeletion(next, removeExisting(next, name).getName()));
    }
}
