package io.jofka.node.records.read;

import io.jofka.api.batch.LogRecord;

/** Receives the records of a read, in offset order within each partition. */
public interface RecordSink {
    /** A visible record that matches the filter. If this throws a problem, the record was not consumed. */
    void record(Position position, LogRecord record);

    /** A range of offsets whose records are corrupt. */
    void unreadable(Position position, long offset, long lastOffset, String why);

    /** Size of the JSON that schemas have decoded so far. */
    long decodedBytes();
}
