package io.jofka.node.queues.rest;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import com.google.protobuf.ByteString;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.Murmur2;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.ScheduleInfo;
import io.jofka.api.model.ScheduleSpec;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TimeText;
import io.jofka.node.queues.coordinator.CronTimes;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.RunAsIdentity;
import io.jofka.node.queues.machine.Ids;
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
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Lists, checks and changes the schedules of a queue. Thread-safe; throws problems. */
record ScheduleChanges(Platform platform, QueueAdmin admin) {
    private static final int MAX_SCHEDULES = Ids.MAX_SCHEDULES;
    private static final int MAX_BYTES = 512 << 10;
    private static final int MAX_CRON = 500;
    private static final Jsonb JSON = JsonbBuilder.create(new JsonbConfig().withNullValues(true));

    List<ScheduleInfo> list(QueueRef queue) {
        Map<Long, ScheduleStatus> statuses =
                valueOrThrow(admin.queues().describe(queue).join()).getSchedulesList().stream()
                        .collect(Collectors.toMap(ScheduleStatus::getId, one -> one));
        return queue.definition().getSchedulesList().stream()
                .sorted(Comparator.comparing(Schedule::getName))
                .map(schedule -> {
                    ScheduleStatus status =
                            statuses.getOrDefault(schedule.getId(), ScheduleStatus.getDefaultInstance());
                    byte[] json = schedule.getJsonBytes().toByteArray();
                    return new ScheduleInfo(
                            schedule.getName(),
                            new JsonBodies().read(ScheduleSpec.class, json, json.length),
                            QueueViews.time(status.getLastMs()),
                            QueueViews.time(status.getNextMs()),
                            QueueViews.text(status.getProblem()));
                })
                .toList();
    }

    ScheduleInfo put(QueueRef queue, String name, ScheduleSpec given, boolean rewind) {
        if (!name.matches("[\\w-][\\w.:-]{0,248}")) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "The name of a schedule has 1 to 249 letters, digits, '_', '-', '.' and ':', and begins with neither of the last two.");
        }
        if (rewind && given.since() == null) {
            throw BodyFields.invalid(
                    "/since", "To rewind a schedule, set 'since' to the time after which it fires again.");
        }
        Schedule wanted = parseSchedule(queue, name, given);
        admin.requireUpgradedNodes();
        QueueRef changed = valueOrThrow(admin.audited(
                        "setSchedule",
                        queue.name(),
                        "schedule=" + name + (rewind ? " rewind=true" : ""),
                        () -> admin.change(
                                queue.name(), false, next -> add(next, wanted, given.since() != null, rewind)))
                .join());
        return list(changed).stream()
                .filter(one -> one.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    private Schedule parseSchedule(QueueRef queue, String name, ScheduleSpec given) {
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
                .setCron(given.cron())
                .setZone(zone)
                .setSkipsMissed(missed.equals("latest"))
                .setSinceMs(sinceMs(given.since()))
                .setTopic(topic)
                .setKeyHash(Murmur2.hash(
                                (key == null ? ByteString.copyFromUtf8(name) : ByteString.copyFrom(key.duplicate()))
                                        .toByteArray())
                        & Integer.MAX_VALUE)
                .setBatch(ByteString.copyFrom(batch))
                .setJson(JSON.toJson(new ScheduleSpec(
                        given.cron(), zone, missed, topic, given.key(), given.value(), given.headers(), given.since())))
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

    private long sinceMs(@Nullable String given) {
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
                    "/since", "'since' must be a time of this millennium, such as 2026-03-01T12:00:00Z.");
        }
    }

    private void checkTimes(String cron, String zone) {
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

    /**
     * Adds or replaces a schedule. Unless it is rewound, it keeps its id, and so the last time that has fired. With the same cron
     * expression and zone, its missed times stay due.
     */
    private void add(Definition.Builder queue, Schedule wanted, boolean hasOwnStart, boolean rewind) {
        Schedule.Builder next = wanted.toBuilder().setId(queue.getRevision() * Ids.MAX_SCHEDULES);
        Schedule old = remove(queue, wanted.getName()).orElse(null);
        if (old != null && !old.getTopic().equals(wanted.getTopic())) {
            throw BodyFields.invalid("/topic", "A schedule keeps its topic. For another one, delete it first.");
        }
        long nowMs = platform.clock().wallMs();
        if (rewind) {
            forgetDeletion(queue, wanted.getName());
        } else if (old != null) {
            next.setId(old.getId());
        }
        if (!rewind && old != null && (!hasOwnStart || Math.max(old.getSinceMs(), wanted.getSinceMs()) <= nowMs)) {
            boolean keepsTimes =
                    old.getCron().equals(wanted.getCron()) && old.getZone().equals(wanted.getZone());
            next.setSinceMs(keepsTimes ? Math.min(nowMs, old.getSinceMs()) : nowMs);
        } else if (hasOwnStart) {
            rejectRepeatedTimes(queue, wanted);
        }
        queue.addSchedules(next);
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
            if (deleted.getNameHash() == nameHash(wanted.getName()) && firstMs <= deleted.getTimeMs()) {
                throw BodyFields.invalid(
                        "/since",
                        "A schedule with this name was deleted at " + TimeText.of(deleted.getTimeMs())
                                + ", and its times would run again. Set 'since' to that time or leave it out. To repeat them, add ?rewind=true.");
            }
        }
    }

    private void rememberDeletion(Definition.Builder queue, String name) {
        forgetDeletion(queue, name);
        if (queue.getDeletedSchedulesCount() >= MAX_SCHEDULES) {
            queue.removeDeletedSchedules(0);
        }
        queue.addDeletedSchedules(DeletedSchedule.newBuilder()
                .setNameHash(nameHash(name))
                .setTimeMs(platform.clock().wallMs()));
    }

    private static void forgetDeletion(Definition.Builder queue, String name) {
        List<DeletedSchedule> others = queue.getDeletedSchedulesList().stream()
                .filter(one -> one.getNameHash() != nameHash(name))
                .toList();
        queue.clearDeletedSchedules().addAllDeletedSchedules(others);
    }

    private static int nameHash(String name) {
        return Murmur2.hash(name.getBytes(StandardCharsets.UTF_8));
    }

    private static Optional<Schedule> remove(Definition.Builder queue, String name) {
        Optional<Schedule> old = queue.getSchedulesList().stream()
                .filter(one -> one.getName().equals(name))
                .findFirst();
        old.ifPresent(found -> queue.removeSchedules(queue.getSchedulesList().indexOf(found)));
        return old;
    }

    /** Returns when the coordinator knows it, so no later time fires. */
    void delete(QueueRef queue, String name) {
        var _ = list(valueOrThrow(admin.audited(
                        "deleteSchedule",
                        queue.name(),
                        "schedule=" + Parameters.abbreviate(name),
                        () -> admin.change(queue.name(), false, next -> {
                            if (remove(next, name).isEmpty()) {
                                throw new ProblemException(
                                        Fault.NOT_FOUND,
                                        "The queue has no schedule '" + Parameters.abbreviate(name) + "'.");
                            }
                            rememberDeletion(next, name);
                        }))
                .join()));
    }
}
