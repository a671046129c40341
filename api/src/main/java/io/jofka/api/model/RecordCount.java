package io.jofka.api.model;

import org.jspecify.annotations.Nullable;

/**
 * The number of records that were redriven or discarded, or would be.
 *
 * @param locked selected records that were left alone, because workers have them; null if there are none
 */
public record RecordCount(long records, @Nullable Long locked) {
    public RecordCount(long records) {
        this(records, null);
    }
}
