package io.jofka.api.model;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Selects records of a queue: all dead ones, those listed, or those with a state or key.
 *
 * @param state {@code ready}, {@code delayed}, {@code dying} or {@code dead}
 * @param key without a state, it selects the dead records, and for a discard also those that wait
 * @param resend whether a redrive also delivers listed records again that are done
 * @param includeCancelled whether a resend also takes records that were, or may have been, cancelled
 */
public record DeadRecords(
        @Nullable Boolean all,
        @Nullable List<RecordAddress> records,
        @Nullable String state,
        @Nullable String key,
        @Nullable Boolean resend,
        @Nullable Boolean includeCancelled) {
    public DeadRecords(@Nullable Boolean all, @Nullable List<RecordAddress> records) {
        this(all, records, null, null, null, null);
    }

    public static DeadRecords of(RecordAddress... records) {
        return new DeadRecords(null, List.of(records));
    }

    public static DeadRecords matching(@Nullable String state, @Nullable String key) {
        return new DeadRecords(null, null, state, key, null, null);
    }
}
