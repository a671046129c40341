package io.jofka.cli;

import io.jofka.sdk.ProducerRecord;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** The records of a file in one format. */
interface RecordInput {
    /**
     * Returns the next record; null at the end.
     *
     * @throws IllegalArgumentException if the content is invalid
     */
    @Nullable
    InputRecord next() throws IOException;

    /** The line at which the last record, or the invalid content, begins; 0 if there is none. */
    long line();

    /**
     * @param isRow whether the value has the cells of a table as strings
     * @param sourceTopic for a record of a dump the topic that it was read from, or empty if the dump does not name it; null for other records
     */
    record InputRecord(
            ProducerRecord<byte[], byte[]> record, @Nullable String sourceTopic, boolean isRow) {
        InputRecord(ProducerRecord<byte[], byte[]> record, @Nullable String sourceTopic) {
            this(record, sourceTopic, false);
        }
    }
}
