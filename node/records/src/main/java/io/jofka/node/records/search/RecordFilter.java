package io.jofka.node.records.search;

import io.jofka.api.batch.BatchReader;

/** Selects records. It sees them in place, so that most need no object. Belongs to one search; not thread-safe. */
@FunctionalInterface
interface RecordFilter {
    /** Thrown if a filter cannot be evaluated on a record. Has no stack trace. */
    final class Failure extends RuntimeException {
        Failure(String reason) {
            super(reason, null, false, false);
        }
    }

    /** @param record a heap buffer's records, at the one to test */
    boolean accepts(int partition, BatchReader.Records record);

    /** Called before the first record of each batch. Returns false if it is certain to reject all of them. */
    default boolean beginBatch(BatchReader.Records records) {
        return true;
    }
}
