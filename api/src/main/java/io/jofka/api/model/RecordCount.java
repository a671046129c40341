package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * The number of records that were redriven or discarded, or would be.
 *
 * @param locked selected records that were left alone, because workers have them; null if there are none
 * @param incomplete true if retention or compaction may have removed records that finished after the start of the selected period
 */
public record RecordCount(
        long records, @Nullable Long locked, @Nullable Boolean incomplete) {
    public RecordCount(long records, @Nullable Long locked) {
        this(records, locked, null);
    }

    public RecordCount(long records) {
        this(records, null);
    }
}
