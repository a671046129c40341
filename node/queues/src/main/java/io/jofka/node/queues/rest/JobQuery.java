package io.jofka.node.queues.rest;

import com.google.common.collect.Sets;
import com.google.common.primitives.Booleans;
import io.jofka.api.ParsedTime;
import io.jofka.api.batch.DueTime;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.model.DeadRecords;
import io.jofka.api.model.FailureReason;
import io.jofka.api.model.RecordCount;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.queues.coordinator.ScheduledRecords;
import io.jofka.node.queues.proto.JobCommand;
import io.jofka.node.queues.proto.JobCommand.Verb;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.JobSelection;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.State;
import io.jofka.node.queues.push.PushFilter;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.records.read.RecordWriter;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.data.schema.RecordDecoder;
import io.jofka.node.server.Platform;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Translates the body of a redrive or discard to a command. Use it on the thread of the request; throws problems for invalid fields. */
record JobQuery(JobControl jobs, DeadRecords fields, boolean discards) {
    private static final long MINUTE_MS = 60_000;
    private static final Set<State> FAILED = Set.of(State.DYING, State.DEAD);
    private static final Set<State> OPEN = Sets.immutableEnumSet(EnumSet.range(State.READY, State.DEAD));
    private static final List<String> STATES =
            List.of("ready", "delayed", "scheduled", "retrying", "dying", "dead", "resent", "done");

    /** The table of verbs in docs/reference/queues.md, row by row. */
    Verb verb() {
        String state = fields.state();
        if (state == null ? isAll() || resends() || fields.reason() != null : state.matches("done|resent")) {
            return discards ? Verb.PURGE : Verb.REQUEUE;
        } else if (fields.records() != null || fields.key() != null) {
            return discards ? Verb.CANCEL : Verb.RUN_NOW;
        }
        return discards ? Verb.CANCEL : Verb.REQUEUE;
    }

    /** All outcomes that can be opened again, or those that cannot have been a cancellation. */
    static List<JobOutcome.Kind> outcomes(boolean withCancelled) {
        return EnumSet.range(JobOutcome.Kind.NONE, JobOutcome.Kind.FORGOTTEN).stream()
                .filter(kind ->
                        withCancelled || (kind != JobOutcome.Kind.CANCELLED && kind != JobOutcome.Kind.FORGOTTEN))
                .toList();
    }

    /** Returns the work, which can run on any thread. */
    Supplier<RecordCount> translate(List<Offset> named, boolean isPreview) {
        check();
        if (fields.records() != null) {
            JobCommand.Builder command = JobSteps.command(verb(), resends() ? FAILED : OPEN);
            command.getJobsBuilder()
                    .addAllOutcomes(resends() ? outcomes(Boolean.TRUE.equals(fields.includeCancelled())) : List.of());
            UnaryOperator<List<Range>> filter = filter(_ -> true, resends());
            return () -> jobs.changeNamed(command.build(), named, filter, isPreview);
        } else if (isAll()) {
            return () -> change(Set.of(State.DEAD), UnaryOperator.identity(), isPreview)
                    .withFailed(count(Set.of(State.DYING), UnaryOperator.identity()));
        } else if (fields.state() == null) {
            UnaryOperator<List<Range>> filter = filter(_ -> true, false);
            return () -> {
                // counted first, since the dead jobs wait too after their redrive
                long waiting = discards ? 0 : count(Set.of(State.READY, State.DELAYED), filter);
                return change(verb() == Verb.CANCEL ? OPEN : FAILED, filter, isPreview)
                        .withWaiting(waiting);
            };
        }
        String name = BodyFields.choice("state", fields.state(), STATES.subList(0, STATES.size() - (discards ? 1 : 0)));
        return name.equals("done") ? replay(isPreview) : inState(StateFilter.of(name), isPreview);
    }

    private void check() {
        boolean isFiltered = Stream.of(
                        fields.state(), fields.key(), fields.reason(), fields.dueSince(), fields.dueBefore())
                .anyMatch(Objects::nonNull);
        if (Booleans.countTrue(isAll(), fields.records() != null, isFiltered) != 1) {
            throw BodyFields.invalid(
                    "",
                    "Give either \"all\":true for all dead records, a list of records, or a state, key, reason or due time.");
        } else if (resends() && (discards || fields.records() == null)) {
            throw BodyFields.invalid(
                    "/resend",
                    "Only a redrive of listed records takes 'resend'. To select others, use the state 'done'.");
        } else if (Boolean.TRUE.equals(fields.includeCancelled()) && !resends()) {
            throw BodyFields.invalid("/includeCancelled", "Only a resend of listed records takes this.");
        } else if (Stream.of("cancelled", "discarded", "skipped").anyMatch(removed -> removed.equals(fields.state()))) {
            throw BodyFields.invalid(
                    "/state",
                    "Removing records cannot be undone. To run single ones anew, list them in a redrive with 'resend' and 'includeCancelled'.");
        } else if ((fields.finishedSince() != null || fields.finishedBefore() != null)
                && !"done".equals(fields.state())) {
            throw BodyFields.invalid(
                    "/state", "A period in which records have finished needs a redrive with the state 'done'.");
        }
    }

    private boolean isAll() {
        return Boolean.TRUE.equals(fields.all());
    }

    private boolean resends() {
        return Boolean.TRUE.equals(fields.resend());
    }

    private RecordCount change(Set<State> states, UnaryOperator<List<Range>> filter, boolean isPreview) {
        return jobs.changeOpen(JobSteps.command(verb(), states).build(), filter, isPreview);
    }

    private long count(Set<State> states, UnaryOperator<List<Range>> filter) {
        return jobs.changeOpen(JobSteps.command(Verb.REQUEUE, states).build(), filter, true)
                .records();
    }

    private Supplier<RecordCount> inState(StateFilter state, boolean isPreview) {
        if (verb() == Verb.PURGE) {
            // a repeat that has failed must not look done again
            Predicate<Range> hasFailed = job -> job.getDeliveries() > 0 && job.getState() != State.LOCKED;
            UnaryOperator<List<Range>> withdrawn = filter(state.and(hasFailed.negate()), false);
            UnaryOperator<List<Range>> failed = filter(state.and(hasFailed), false);
            return () -> change(state.states(), withdrawn, isPreview).withFailed(count(state.states(), failed));
        }
        UnaryOperator<List<Range>> filter = filter(state, false);
        // a cancellation also counts the retries that are running
        Set<State> states =
                discards && state == StateFilter.RETRYING ? EnumSet.range(State.READY, State.DELAYED) : state.states();
        return () -> change(states, filter, isPreview);
    }

    private Supplier<RecordCount> replay(boolean isPreview) {
        if (fields.finishedSince() == null && fields.dueSince() == null && fields.key() == null) {
            throw BodyFields.invalid("/finishedSince", "Select finished records by the start of a period, or by a key.")
                    .suggest("finishedSince", "dueSince", "key");
        } else if (fields.reason() != null) {
            throw BodyFields.invalid("/reason", "A reason selects only records that are not done.");
        }
        JobCommand.Builder command = JobSteps.command(verb(), Set.of());
        JobSelection.Builder done =
                command.getJobsBuilder().addAllOutcomes(List.of(JobOutcome.Kind.DONE, JobOutcome.Kind.FINISHED));
        if (fields.finishedSince() != null || fields.finishedBefore() != null) {
            done.setSinceMs(minuteMs("finishedSince", fields.finishedSince(), 0))
                    .setBeforeMs(minuteMs("finishedBefore", fields.finishedBefore(), Long.MAX_VALUE));
            if (done.getBeforeMs() <= done.getSinceMs()) {
                throw BodyFields.invalid("/finishedBefore", "'finishedBefore' must be later than 'finishedSince'.");
            }
        }
        UnaryOperator<List<Range>> filter = filter(_ -> true, true);
        return () -> jobs.replay(command.build(), filter, isPreview);
    }

    /** @param appliesPushFilter whether it leaves out what the push of the queue would not post */
    private UnaryOperator<List<Range>> filter(Predicate<Range> byState, boolean appliesPushFilter) {
        String reason = fields.reason();
        Predicate<Range> byRange = reason == null
                ? byState
                : byState.and(StateFilter.reason(BodyFields.text("/reason", reason, FailureReason.MAX_LENGTH)));
        String where = appliesPushFilter ? jobs.queue().definition().getPush().getWhere() : "";
        UnaryOperator<List<Range>> byContent =
                fields.key() == null && fields.dueSince() == null && fields.dueBefore() == null && where.isEmpty()
                        ? UnaryOperator.identity()
                        : new RangeFilter(
                                jobs.admin().queues().reader().cursor(),
                                where.isEmpty() ? condition() : condition().and(passing(PushFilter.of(where))));
        return ranges -> byContent.apply(ranges.stream().filter(byRange).toList());
    }

    private BiPredicate<TopicPartition, LogRecord> passing(PushFilter filter) {
        Platform platform = jobs.platform();
        RecordDecoder decoder = platform.data().schemas().decoder(RecordWriter.mayDescribe());
        return (partition, record) ->
                filter.passes(platform.topicName(partition.topicId()), partition.partition(), record, decoder);
    }

    private BiPredicate<TopicPartition, LogRecord> condition() {
        long sinceMs = timeMs("dueSince", fields.dueSince(), Long.MIN_VALUE);
        long beforeMs = timeMs("dueBefore", fields.dueBefore(), Long.MAX_VALUE);
        if (beforeMs <= sinceMs) {
            throw BodyFields.invalid("/dueBefore", "'dueBefore' must be later than 'dueSince'.");
        }
        boolean honorsDueTimes =
                jobs.admin().queues().catalog().settings(jobs.queue().name()).honorsDueTimes();
        BiPredicate<TopicPartition, LogRecord> isInPeriod = (_, record) -> {
            long scheduledMs = DueTime.of(record, ScheduledRecords.DUE_TIME_HEADER);
            long dueMs = Math.max(
                    scheduledMs > 0 ? scheduledMs : record.timestampMs(), honorsDueTimes ? DueTime.of(record) : 0);
            return dueMs >= sinceMs && dueMs < beforeMs;
        };
        String key = fields.key();
        return key == null
                ? isInPeriod
                : isInPeriod.and(new KeyMatcher(jobs.platform(), BodyFields.text("/key", key, KeyMatcher.MAX_KEY)));
    }

    /** A time ago is rounded down, since the queue knows only minutes. */
    private long minuteMs(String name, @Nullable String text, long defaultMs) {
        long ms = timeMs(name, text, defaultMs);
        return text != null && ParsedTime.isAgo(text) ? ms / MINUTE_MS * MINUTE_MS : ms;
    }

    private long timeMs(String name, @Nullable String text, long defaultMs) {
        if (text == null) {
            return defaultMs;
        }
        if (OffsetSpec.parse(text, jobs.platform().clock().wallMs()).orElse(null)
                instanceof OffsetSpec.AtTime(long ms)) {
            return ms;
        }
        throw BodyFields.invalid("/" + name, "'" + name + "' must be a time such as 2026-01-01T00:00:00Z or -1h.");
    }
}
