package io.jofka.node.queues.rest;

import io.jofka.api.batch.DueTime;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.model.DeadRecords;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TimeText;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.ScheduledRecords;
import io.jofka.node.queues.proto.Ending;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Resend;
import io.jofka.node.queues.proto.State;
import io.jofka.node.queues.push.PushFilter;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.server.Platform;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Selects records by their state, key and due time. Throws problems for invalid fields. */
record JobQuery(Platform platform, QueueCoordination queues, QueueRef queue, DeadRecords fields) {
    private static final List<String> REMOVED = List.of("cancelled", "discarded", "skipped");
    private static final long MINUTE_MS = 60_000;
    private static final String DONE = "done";
    private static final String SCHEDULED = "scheduled";
    private static final String RETRYING = "retrying";
    private static final String RESENT = "resent";

    boolean isPresent() {
        return fields.state() != null || fields.key() != null || hasTimes();
    }

    boolean hasState() {
        return fields.state() != null;
    }

    boolean selectsResent() {
        return RESENT.equals(fields.state());
    }

    /** Empty if it selects open records. */
    Optional<Resend> finished() {
        String state = fields.state();
        boolean hasPeriod = fields.finishedSince() != null || fields.finishedBefore() != null;
        if (state != null && REMOVED.contains(state)) {
            throw BodyFields.invalid(
                    "/state",
                    "Removing records cannot be undone. To run single ones anew, list them in a redrive with resend (--resend) and includeCancelled (--include-cancelled).");
        }
        if (!DONE.equals(state)) {
            if (hasPeriod) {
                throw BodyFields.invalid("/state", "A period in which records have finished needs the state 'done'.");
            }
            return Optional.empty();
        }
        if (fields.finishedSince() == null && fields.dueSince() == null && fields.key() == null) {
            throw BodyFields.invalid(
                    "/finishedSince",
                    "Select finished records with finishedSince (--finished-since), dueSince (--due-since) or a key.");
        }
        long filterSinceMs = Math.ceilDiv(queue.definition().getFilterChangedMs(), MINUTE_MS) * MINUTE_MS;
        if (earliestFinishMs() < filterSinceMs) {
            throw BodyFields.invalid(
                    "/finishedSince",
                    "The push had another filter before " + TimeText.of(filterSinceMs)
                            + ", so the queue does not know which records it posted then. Start at that time, list the records, or reset the queue to post all that match now.");
        }
        Resend.Builder selection = Resend.newBuilder().addCauses(Ending.Cause.DONE);
        if (hasPeriod) {
            selection
                    .setSinceMs(timeMs("finishedSince", fields.finishedSince(), 0))
                    .setBeforeMs(timeMs("finishedBefore", fields.finishedBefore(), Long.MAX_VALUE));
            if (selection.getBeforeMs() <= selection.getSinceMs()) {
                throw BodyFields.invalid("/finishedBefore", "'finishedBefore' must be later than 'finishedSince'.");
            }
        }
        return Optional.of(selection.build());
    }

    /** Records that have finished before this time are not selected; 0 if any can be. A due time is no bound, since jobs can be hurried. */
    long earliestFinishMs() {
        return timeMs("finishedSince", fields.finishedSince(), 0);
    }

    private boolean hasTimes() {
        return fields.dueSince() != null || fields.dueBefore() != null;
    }

    Set<State> openStates(boolean discards) {
        if (fields.state() == null) {
            return EnumSet.range(discards ? State.READY : State.DYING, State.DEAD);
        }
        String state = BodyFields.choice(
                "state",
                fields.state(),
                Stream.concat(
                                Stream.of("ready", "delayed", SCHEDULED, RETRYING, "dying", "dead", RESENT),
                                discards ? Stream.empty() : Stream.of(DONE))
                        .toList());
        return switch (state) {
            case RESENT -> EnumSet.range(State.READY, State.DEAD);
            case SCHEDULED -> Set.of(State.DELAYED);
            case RETRYING ->
                discards ? Set.of(State.READY, State.LOCKED, State.DELAYED) : Set.of(State.READY, State.DELAYED);
            default -> Set.of(State.valueOf(state.toUpperCase(Locale.ROOT)));
        };
    }

    UnaryOperator<List<Range>> filter(boolean discards) {
        Predicate<Range> byState = switch (Objects.requireNonNullElse(fields.state(), "")) {
            // a repeat that has failed must not look done again
            case RESENT ->
                range -> range.getRepeat()
                        && (!discards || range.getDeliveries() == 0 || range.getState() == State.LOCKED);
            case SCHEDULED ->
                range -> range.getDeliveries() == 0 && range.getReason().isEmpty();
            case RETRYING ->
                range -> range.getDeliveries() > (range.getState() == State.LOCKED ? 1 : 0)
                        || !range.getReason().isEmpty();
            default -> _ -> true;
        };
        return filter(byState);
    }

    /** The repeats that a withdrawal leaves open. */
    UnaryOperator<List<Range>> failedRepeats() {
        return filter(range -> range.getRepeat() && range.getDeliveries() > 0 && range.getState() != State.LOCKED);
    }

    private UnaryOperator<List<Range>> filter(Predicate<Range> byState) {
        String where =
                DONE.equals(fields.state()) ? queue.definition().getPush().getWhere() : "";
        UnaryOperator<List<Range>> byContent = (fields.key() == null && !hasTimes() && where.isEmpty())
                ? UnaryOperator.identity()
                : new RangeFilter(
                        queues.reader().cursor(),
                        where.isEmpty() ? condition() : condition().and(passing(PushFilter.of(where))));
        return ranges -> byContent.apply(ranges.stream().filter(byState).toList());
    }

    /** Keeps the records that the push of the queue, if any, would post. */
    UnaryOperator<List<Range>> pushFilter() {
        String where = queue.definition().getPush().getWhere();
        return where.isEmpty()
                ? UnaryOperator.identity()
                : new RangeFilter(queues.reader().cursor(), passing(PushFilter.of(where)));
    }

    /** The queue stores a record that its push has excluded like one that is done. */
    private BiPredicate<TopicPartition, LogRecord> passing(PushFilter filter) {
        CallerAccess caller = CallerAccess.current();
        RecordDecoder decoder = platform.data()
                .schemas()
                .decoder(topic -> caller.isVisible(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
        return (partition, record) -> filter.passes(
                platform.images()
                        .current()
                        .topic(partition.topicId())
                        .map(TopicImage::name)
                        .orElse(""),
                partition.partition(),
                record,
                decoder);
    }

    private BiPredicate<TopicPartition, LogRecord> condition() {
        long sinceMs = timeMs("dueSince", fields.dueSince(), Long.MIN_VALUE);
        long beforeMs = timeMs("dueBefore", fields.dueBefore(), Long.MAX_VALUE);
        if (beforeMs <= sinceMs) {
            throw BodyFields.invalid("/dueBefore", "'dueBefore' must be later than 'dueSince'.");
        }
        boolean honorsDueTimes = queues.catalog().settings(queue.name()).honorsDueTimes();
        BiPredicate<TopicPartition, LogRecord> isInPeriod = (_, record) -> {
            long scheduledMs = DueTime.of(record, ScheduledRecords.DUE_TIME_HEADER);
            long dueMs = Math.max(
                    scheduledMs > 0 ? scheduledMs : record.timestampMs(), honorsDueTimes ? DueTime.of(record) : 0);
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
