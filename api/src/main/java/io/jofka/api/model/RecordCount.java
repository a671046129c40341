package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * The number of records that were redriven or discarded, or would be.
 *
 * @param locked selected records that were left alone, because workers have them; null if there are none
 * @param incomplete true if retention or compaction may have removed records that finished after the start of the selected period
 * @param failed records that were left alone, because they have failed: dying ones by a request for all dead records, and repeats
 *     by a withdrawal; null if there are none
 * @param uncommitted selected records that were left alone, because they are in or behind an open transaction; null if there are none
 * @param waiting ready and delayed records that a redrive by key or due time has left alone, because it names no state; null if there are none
 * @param verb of a dry run: what the request does to the records, which is {@code cancel}, {@code run-now}, {@code requeue} or {@code purge}
 */
public record RecordCount(
        long records,
        @Nullable Long locked,
        @Nullable Boolean incomplete,
        @Nullable Long failed,
        @Nullable Long uncommitted,
        @Nullable Long waiting,
        @Nullable String verb) {
    public RecordCount withFailed(long count) {
        return new RecordCount(records, locked, incomplete, count == 0 ? null : count, uncommitted, waiting, verb);
    }

    public RecordCount withUncommitted(long count) {
        return new RecordCount(records, locked, incomplete, failed, count == 0 ? null : count, waiting, verb);
    }

    public RecordCount withWaiting(long count) {
        return new RecordCount(records, locked, incomplete, failed, uncommitted, count == 0 ? null : count, verb);
    }

    public RecordCount withVerb(String name) {
        return new RecordCount(records, locked, incomplete, failed, uncommitted, waiting, name);
    }
}
