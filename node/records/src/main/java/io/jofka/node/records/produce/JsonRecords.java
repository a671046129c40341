package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.exchange.RequestBody;

/**
 * The JSON body of a produce request, {@code {"records":[...]}}, converted to batches in one pass. Any fault rejects
 * the whole request. Thread-safe.
 */
final class JsonRecords implements RecordSource {
    private final DataLimits limits;
    private final RecordReader reader;

    JsonRecords(DataLimits limits) {
        this.limits = limits;
        this.reader = new RecordReader(limits);
    }

    @Override
    public void read(RequestBody body, BatchCollector records) {
        read(body.array(), body.length(), records);
    }

    void read(byte[] body, int length, BatchCollector records) {
        RecordErrors errors = new RecordErrors();
        RecordArray array = new RecordArray(limits, reader);
        try {
            envelope(JsonScanner.ofBody(body, 0, length, limits.maxJsonDepth()), body, records, errors, array);
        } catch (JsonFault fault) {
            throw array.malformed(fault);
        }
        errors.rejectIfAny();
    }

    private static void envelope(
            JsonScanner json, byte[] body, BatchCollector records, RecordErrors errors, RecordArray array) {
        if (json.peek() != '{') {
            json.value();
            json.expectEnd();
            errors.add(Fault.INVALID_RECORD, "", "The body must be an object with a field \"records\".");
            return;
        }
        json.expect('{');
        boolean seen = false;
        if (!json.take('}')) {
            do {
                json.name();
                if (json.tokenIs("records")) {
                    if (seen) {
                        errors.add(Fault.INVALID_RECORD, "/records", "The field is repeated.");
                    }
                    seen = true;
                    array.read(json, body, errors, records::add);
                } else {
                    errors.add(Fault.INVALID_RECORD, "", "The body has a field other than \"records\".");
                    json.value();
                }
            } while (json.more('}'));
        }
        json.expectEnd();
        if (!seen) {
            errors.add(Fault.INVALID_RECORD, "/records", "The field \"records\" is missing.");
        } else if (errors.isEmpty() && records.size() == 0) {
            errors.add(Fault.INVALID_RECORD, "/records", "At least one record is required.");
        }
    }
}
