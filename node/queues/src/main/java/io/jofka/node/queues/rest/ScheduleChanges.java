package io.jofka.node.queues.rest;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import com.google.protobuf.ByteString;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.Murmur2;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.ScheduleInfo;
import io.jofka.api.model.ScheduleList;
import io.jofka.api.model.SchedulePatch;
import io.jofka.api.model.ScheduleSpec;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TimeText;
import io.jofka.node.queues.coordinator.CronTimes;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.QueueSchedules;
import io.jofka.node.queues.coordinator.RunAsIdentity;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Request;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.proto.ScheduleUpdate;
import io.jofka.node.queues.proto.ScheduleView;
import io.jofka.node.records.produce.SingleRecord;
import io.jofka.node.records.produce.TopicTarget;
import io.jofka.node.records.produce.TopicTargets;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Paging;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Lists, checks and changes the schedules of a queue. Thread-safe; throws problems. */
record ScheduleChanges(Platform platform, QueueAdmin admin) {
    private static final int MAX_RECORD_BYTES = 256 << 10;
    private static final int MAX_CRON = 500;
    private static final Jsonb JSON = JsonbBuilder.create(new JsonbConfig().withNullValues(true));

    ScheduleList list(QueueRef queue, @Nullable String pageToken) {
        // the smallest name after the last one
        Reply page = new QueueSchedules(admin, queue)
                .page(Paging.of(1, pageToken).after().map(last -> last + " ").orElse(""));
        List<ScheduleInfo> items =
                page.getSchedulesList().stream().map(ScheduleChanges::info).toList();
        return new ScheduleList(
                items,
                page.getNextSchedule().isEmpty()
                        ? null
                        : Paging.token(items.getLast().name()));
    }

    private static ScheduleInfo info(ScheduleView view) {
        Schedule schedule = view.getSchedule();
        return new ScheduleInfo(
                schedule.getName(),
                with(spec(schedule), schedule.getTopic(), schedule.getPaused()),
                QueueViews.time(schedule.getState().getLastMs()),
                QueueViews.time(view.getNextMs()),
                QueueViews.text(view.getProblem()),
                QueueViews.time(schedule.getSinceMs()));
    }

    static ScheduleSpec with(ScheduleSpec spec, String topic, @Nullable Boolean paused) {
        return new ScheduleSpec(
                spec.cron(),
                spec.timeZone(),
                spec.missed(),
                topic,
                spec.key(),
                spec.value(),
                spec.headers(),
                spec.since(),
                paused,
                spec.overlap());
    }

    static ScheduleSpec spec(Schedule schedule) {
        byte[] json = schedule.getJsonBytes().toByteArray();
        return new JsonBodies().read(ScheduleSpec.class, json, json.length);
    }

    ScheduleInfo put(QueueRef queue, String name, ScheduleSpec given) {
        Schedule.Builder wanted = parseSchedule(queue, name, given).toBuilder();
        Optional.ofNullable(given.paused()).ifPresent(wanted::setPaused);
        long nowMs = platform.clock().wallMs();
        Optional<Schedule> old = new QueueSchedules(admin, queue).find(name);
        boolean hasBegun = old.filter(one -> one.getSinceMs() <= nowMs).isPresent();
        long deletedMs = QueueSchedules.deletedMs(queue.definition(), name);
        if (old.filter(one -> !one.getTopic().equals(wanted.getTopic())).isPresent()) {
            throw BodyFields.invalid("/topic", "A schedule keeps its topic. For another one, delete it first.");
        } else if (hasBegun && given.since() != null && wanted.getSinceMs() > nowMs) {
            throw BodyFields.invalid(
                    "/since",
                    "The schedule has begun, so it cannot start later. To stop it for a while, set 'paused'.");
        } else if (!hasBegun
                && given.since() != null
                && CronTimes.of(wanted.getCron(), wanted.getZone()).applyAsLong(wanted.getSinceMs()) <= deletedMs) {
            throw BodyFields.invalid(
                    "/since",
                    "A schedule with this name was deleted at " + TimeText.of(deletedMs)
                            + ", and its times would run again. Set 'since' to that time or leave it out. To repeat them, choose another name.");
        }
        return info(change("setSchedule", queue, name, request -> request.setSetSchedule(wanted))
                .getSchedules(0));
    }

    ScheduleInfo patch(QueueRef queue, String name, SchedulePatch patch) {
        ScheduleUpdate.Builder update = ScheduleUpdate.newBuilder().setName(name);
        Optional.ofNullable(patch.paused()).ifPresent(update::setPaused);
        Optional.ofNullable(patch.rewindTo()).ifPresent(time -> update.setRewindToMs(timeMs("rewindTo", time)));
        if (!update.hasPaused() && !update.hasRewindToMs()) {
            throw BodyFields.invalid("", "Set 'paused', 'rewindTo' or both.");
        } else if (update.getRewindToMs() > platform.clock().wallMs()) {
            throw BodyFields.invalid("/rewindTo", "'rewindTo' must be in the past.");
        }
        String topic = existing(queue, name).getTopic();
        if (update.hasRewindToMs() || !update.getPaused()) {
            CallerAccess.current().require(AclOperation.WRITE, ResourceType.TOPIC, topic);
        }
        return info(change("updateSchedule", queue, name, request -> request.setUpdateSchedule(update))
                .getSchedules(0));
    }

    void delete(QueueRef queue, String name) {
        String known = existing(queue, name).getName();
        admin.runAudited(
                "deleteSchedule", queue.name(), details(name), () -> new QueueSchedules(admin, queue).delete(known));
    }

    private Schedule existing(QueueRef queue, String name) {
        return new QueueSchedules(admin, queue)
                .find(name)
                .orElseThrow(() -> new ProblemException(
                        Fault.NOT_FOUND, "The queue has no schedule '" + Parameters.abbreviate(name) + "'."));
    }

    @CanIgnoreReturnValue
    Reply change(String operation, QueueRef queue, String name, UnaryOperator<Request.Builder> request) {
        return admin.runAudited(
                operation, queue.name(), details(name), () -> new QueueSchedules(admin, queue).change(request));
    }

    private static String details(String name) {
        return "schedule=" + Parameters.abbreviate(name);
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
        if (batch.remaining() > MAX_RECORD_BYTES) {
            throw new ProblemException(
                    Fault.POLICY_VIOLATION,
                    "The record of a schedule can have at most " + MAX_RECORD_BYTES + " bytes.");
        }
        String overlap = BodyFields.choice(
                "overlap", Objects.requireNonNullElse(given.overlap(), "allow"), List.of("allow", "skip"));
        RunAsIdentity owner = RunAsIdentity.caller(platform);
        return Schedule.newBuilder()
                .setName(name)
                .setSkipsWhileUnfinished(overlap.equals("skip"))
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
                        null,
                        given.overlap())))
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
                && admin.queues().catalog().settings(target.topic()).compact()) {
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
}
