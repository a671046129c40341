package io.jofka.node.records.produce;

import io.jofka.node.rest.Problem;
import io.jofka.node.rest.data.json.JsonOut;

/**
 * The syntax of a body of any length and of its response, which has a result for each record. A line is the text of one record. Belongs to
 * one request.
 */
public interface StreamFormat {
    /** Of the response. */
    String mediaType();

    /** Index of the last byte of the current line, or -1 if the line goes on. Gets every byte of the body once, in order. */
    int findLineEnd(byte[] chunk, int from, int to);

    /**
     * Reads a line, or reports or throws why it is invalid. Returns false if it has no record.
     *
     * @param line its number, from 1
     */
    boolean read(long line, byte[] bytes, int from, int to, RecordFields into, RecordErrors errors);

    /** Whether the lines after the last one cannot be told apart, so that the stream must end. */
    default boolean isBroken() {
        return false;
    }

    /** The current line has exceeded the limit, and is skipped. */
    default void onLongLine() {}

    /** Results are written in the order of their lines. */
    void writeStored(JsonOut out, long line, int partition, long offset, long timestampMs);

    void writeFailure(JsonOut out, long line, Problem problem);

    /** Reports a fault of the stream itself rather than of a line. */
    void writeProblem(JsonOut out, Problem problem);

    /** Says that the whole body was processed. */
    void writeSummary(JsonOut out, long lines);
}
