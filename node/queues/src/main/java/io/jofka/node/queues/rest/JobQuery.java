package io.jofka.node.queues.rest;

import io.jofka.api.batch.DueTime;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.model.DeadRecords;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.State;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.server.Platform;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Selects records by their state, key and due time. Throws problems for invalid fields. */
record JobQuery(Platform platform, QueueCoordination queues, QueueRef queue, DeadRecords fields) {
    private static final String DONE = "done";
    private static final String RESENT = "resent";

    boolean isPresent() {
        return fields.state() != null || fields.key() != null || hasTimes();
    }

    boolean selectsDone() {
        return DONE.equals(fields.state());
    }

    private boolean hasTimes() {
        return fields.dueSince() != null || fields.dueBefore() != null;
    }

    Set<State> openStates(boolean discards) {
        if (fields.state() == null) {
            return EnumSet.range(discards ? State.READY : State.DYING, State.DEAD);
        }
        String state =
                BodyFields.choice("state", fields.state(), List.of("ready", "delayed", "dying", "dead", DONE, RESENT));
        return switch (state) {
            case DONE -> throw BodyFields.invalid("/state", "Records that are done cannot be discarded.");
            case RESENT -> EnumSet.range(State.READY, State.DELAYED);
            default -> Set.of(State.valueOf(state.toUpperCase(Locale.ROOT)));
        };
    }

    UnaryOperator<List<Range>> filter() {
        UnaryOperator<List<Range>> byContent = fields.key() == null && !hasTimes()
                ? UnaryOperator.identity()
                : new RangeFilter(queues.reader().cursor(), condition());
        return RESENT.equals(fields.state())
                ? ranges -> byContent.apply(ranges.stream()
                        .filter(range -> range.getResentMs() != 0)
                        .toList())
                : byContent;
    }

    private BiPredicate<TopicPartition, LogRecord> condition() {
        long sinceMs = timeMs("dueSince", fields.dueSince(), Long.MIN_VALUE);
        long beforeMs = timeMs("dueBefore", fields.dueBefore(), Long.MAX_VALUE);
        if (beforeMs <= sinceMs) {
            throw BodyFields.invalid("/dueBefore", "'dueBefore' must be later than 'dueSince'.");
        }
        boolean honorsDueTimes = queues.catalog().settings(queue.name()).honorsDueTimes();
        BiPredicate<TopicPartition, LogRecord> isInPeriod = (_, record) -> {
            long dueMs = Math.max(record.timestampMs(), honorsDueTimes ? DueTime.of(record) : 0);
            return dueMs >= sinceMs && dueMs < beforeMs;
        };
        String key = fields.key();
        return key == null
                ? isInPeriod
                : isInPeriod.and(new KeyMatcher(platform, BodyFields.text("/key", key, KeyMatcher.MAX_KEY)));
    }

    private long timeMs(String name, @Nullable String text, long defaultMs) {
        if (text == null) {
            return defaultMs;
        }
        if (OffsetSpec.parse(text, platform.clock().wallMs()).orElse(null) instanceof OffsetSpec.AtTime(long ms)) {
            return ms;
        }
        throw BodyFields.invalid("/" + name, "'" + name + "' must be a time such as 2026-01-01T00:00:00Z or -1h.");
    }
}
