package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects records of a queue: all dead ones, those listed, or those with a state, key, reason or due time.
 *
 * @param state {@code ready}, {@code delayed} ({@code scheduled} or {@code retrying}), {@code dying}, {@code dead}, {@code done}, or {@code "resent"} for those
 *     that were done and wait again
 * @param key without a state, it selects the dead records, and for a discard also those that wait
 * @param resend whether a redrive also delivers listed records again that are done
 * @param includeCancelled whether a resend also takes records that were cancelled
 * @param dueSince a time such as {@code 2026-01-01T00:00:00Z} or {@code -1h}. A record without a delay or schedule is due at its timestamp
 * @param dueBefore the end of that period, which is not included
 * @param finishedSince selects by the minute in which records were accepted or removed
 * @param finishedBefore the end of that period
 * @param reason a text in the reason of the last failure, in any case. Without a state, it selects dead records
 */
public record DeadRecords(
        @Nullable Boolean all,
        @Nullable List<RecordAddress> records,
        @RejectsNull @Nullable String state,
        @RejectsNull @Nullable String key,
        @Nullable Boolean resend,
        @Nullable Boolean includeCancelled,
        @RejectsNull @Nullable String dueSince,
        @RejectsNull @Nullable String dueBefore,
        @RejectsNull @Nullable String finishedSince,
        @RejectsNull @Nullable String finishedBefore,
        @RejectsNull @Nullable String reason) {
    public static DeadRecords of(RecordAddress... records) {
        return new DeadRecords(null, List.of(records), null, null, null, null, null, null, null, null, null);
    }

    public static DeadRecords matching(@Nullable String state, @Nullable String key) {
        return new DeadRecords(null, null, state, key, null, null, null, null, null, null, null);
    }

    /** Narrows the selection to the records whose due time is in a period. */
    public DeadRecords due(@Nullable String since, @Nullable String before) {
        return new DeadRecords(
                all,
                records,
                state,
                key,
                resend,
                includeCancelled,
                since,
                before,
                finishedSince,
                finishedBefore,
                reason);
    }

    /** Narrows the selection to the records whose last failure has this text in its reason. */
    public DeadRecords failedWith(@Nullable String text) {
        return new DeadRecords(
                all,
                records,
                state,
                key,
                resend,
                includeCancelled,
                dueSince,
                dueBefore,
                finishedSince,
                finishedBefore,
                text);
    }

    /** Narrows the selection to the records that were accepted or removed in a period. */
    public DeadRecords finished(String since, @Nullable String before) {
        return new DeadRecords(
                all, records, state, key, resend, includeCancelled, dueSince, dueBefore, since, before, reason);
    }
}
