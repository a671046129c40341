package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataLimits;

/** Reads the array {@code records} of one request. Not thread-safe. */
public final class RecordArray {
    private final DataLimits limits;
    private final RecordReader reader;
    private int index = -1;

    /** Takes a record that was read without faults. The fields change with the next record. */
    @FunctionalInterface
    public interface Sink {
        void add(RecordFields record, RecordLocation location, RecordErrors errors);
    }

    public RecordArray(DataLimits limits, RecordReader reader) {
        this.limits = limits;
        this.reader = reader;
    }

    /** Reads the array at the scanner's position. */
    public void read(JsonScanner json, byte[] body, RecordErrors errors, Sink sink) {
        if (json.peek() != '[') {
            json.value();
            errors.add(Fault.INVALID_RECORD, "/records", "\"records\" must be an array.");
            return;
        }
        json.expect('[');
        if (json.take(']')) {
            return;
        }
        RecordFields fields = new RecordFields();
        do {
            index++;
            if (index >= limits.maxRecordsPerRequest()) {
                throw ProblemException.at(
                        Fault.BODY_TOO_LARGE,
                        "/records",
                        "A request may have at most " + limits.maxRecordsPerRequest() + " records.");
            }
            RecordLocation at = new RecordLocation(index, -1);
            int before = errors.count();
            reader.read(json, body, fields, at, errors);
            if (errors.count() == before) {
                sink.add(fields, at, errors);
            }
        } while (json.more(']'));
        index = -1;
    }

    /** The error for malformed JSON. It points to the record that was being read. */
    public ProblemException malformed(JsonFault fault) {
        return new ProblemException(Problem.of(
                        Fault.MALFORMED_REQUEST,
                        "The body is not valid JSON" + (index < 0 ? "" : " in /records/" + index) + ": "
                                + fault.getMessage() + " (at byte " + fault.position() + ").")
                .at(index < 0 ? "" : "/records/" + index));
    }
}
