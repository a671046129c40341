package io.jofka.node.records.produce;

/** Prepares the records of one request for the schemas of one topic. Not thread-safe. */
@FunctionalInterface
public interface RecordEncoding {
    /** Replaces key and value by the bytes to store. Returns false after reporting an error. */
    boolean apply(RecordFields record, RecordLocation location, RecordErrors errors);

    default boolean hasTypedValues() {
        return false;
    }
}
