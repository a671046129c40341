package io.jofka.node.records.read;

import io.jofka.api.batch.LogRecord;

/** Selects the records that a reader receives. Thread-safe. */
@FunctionalInterface
public interface RecordFilter {
    RecordFilter ALL = new RecordFilter() {
        @Override
        public boolean accepts(LogRecord record) {
            return true;
        }

        @Override
        public boolean isAll() {
            return true;
        }
    };

    boolean accepts(LogRecord record);

    /** Whether it accepts all records without checking them. */
    default boolean isAll() {
        return false;
    }

    default RecordFilter and(RecordFilter other) {
        return isAll() ? other : record -> accepts(record) && other.accepts(record);
    }
}
