package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.RequestBody;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;

/**
 * CloudEvents 1.0 in JSON, single or batched. Each event becomes a record in structured mode (Kafka binding 3.3): the
 * value is the event exactly as it was sent, the key its {@code partitionkey}. The schema of a typed topic describes only
 * the data, so it gets events in binary mode. Thread-safe.
 *
 * @param batch whether the body is an array of events
 */
record CloudEventRecords(DataLimits limits, boolean batch) implements RecordSource {
    private static final int ID = 1;
    private static final int SOURCE = 2;
    private static final int SPEC_VERSION = 4;
    private static final int TYPE = 8;
    private static final int PARTITION_KEY = 16;
    private static final int DATA = 32;
    private static final int DATA_BASE64 = 64;
    private static final int TWICE = 128;
    private static final int REQUIRED = ID | SOURCE | SPEC_VERSION | TYPE;
    private static final List<String> TEXTS =
            List.of("partitionkey", "subject", "time", "datacontenttype", "dataschema", "data_base64");
    private static final byte[] CONTENT_TYPE =
            (MediaTypes.CLOUD_EVENT + "; charset=UTF-8").getBytes(StandardCharsets.UTF_8);

    @Override
    public void read(RequestBody body, BatchCollector records) {
        RecordErrors errors = new RecordErrors();
        try {
            JsonScanner json = JsonScanner.ofBody(body.array(), 0, body.length(), limits.maxJsonDepth());
            if (batch) {
                events(json, body.array(), records, errors);
            } else {
                event(json, body.array(), "", records, errors);
            }
            json.expectEnd();
        } catch (JsonFault fault) {
            throw new ProblemException(Problem.of(
                    Fault.MALFORMED_REQUEST,
                    "The body is not valid JSON: " + fault.getMessage() + " (at byte " + fault.position() + ")."));
        }
        if (errors.isEmpty() && records.size() == 0 && !batch) {
            errors.add(Fault.INVALID_RECORD, "", "At least one event is required.");
        }
        errors.rejectIfAny();
    }

    private void events(JsonScanner json, byte[] body, BatchCollector records, RecordErrors errors) {
        if (json.peek() != '[') {
            json.value();
            errors.add(Fault.INVALID_RECORD, "", "A batch of events must be an array.");
            return;
        }
        json.expect('[');
        if (json.take(']')) {
            return;
        }
        int index = 0;
        do {
            if (index == limits.maxRecordsPerRequest()) {
                throw new ProblemException(
                        Fault.BODY_TOO_LARGE,
                        "A request may have at most " + limits.maxRecordsPerRequest() + " events.");
            }
            event(json, body, "/" + index, records, errors);
            index++;
        } while (json.more(']'));
    }

    private void event(JsonScanner json, byte[] body, String pointer, BatchCollector records, RecordErrors errors) {
        if (json.peek() != '{') {
            json.value();
            errors.add(Fault.INVALID_RECORD, pointer, "An event must be an object.");
            return;
        }
        RecordFields record = new RecordFields();
        record.clear();
        int start = json.position();
        int seen = 0;
        json.expect('{');
        if (!json.take('}')) {
            do {
                json.name();
                int attribute = attribute(json, record, pointer, errors);
                seen |= attribute | ((seen & attribute) != 0 ? TWICE : 0);
            } while (json.more('}'));
        }
        if ((seen & TWICE) != 0) {
            errors.add(Fault.INVALID_RECORD, pointer, "An attribute of the event is repeated.");
            return;
        }
        if ((seen & DATA) != 0 && (seen & DATA_BASE64) != 0) {
            errors.add(Fault.INVALID_RECORD, pointer, "An event may have either data or data_base64, not both.");
            return;
        }
        if ((seen & REQUIRED) != REQUIRED) {
            errors.add(
                    Fault.INVALID_RECORD,
                    pointer,
                    "An event must have id, source and type, each a non-empty string, and specversion 1.0.");
            return;
        }
        record.keyInput.setSource(PartInput.Form.TEXT, pointer + "/partitionkey");
        if (records.hasTypedValues()) {
            toBinaryMode(
                    new JsonScanner(body, start, json.position(), limits.maxJsonDepth()),
                    body,
                    pointer,
                    record,
                    errors);
            if (record.value == null) {
                errors.add(
                        Fault.INVALID_RECORD,
                        pointer + "/data",
                        "An event for a typed topic must have data; without it, the record would be a tombstone.");
                return;
            }
        } else {
            record.value = ByteBuffer.wrap(body, start, json.position() - start);
            record.header("content-type", ByteBuffer.wrap(CONTENT_TYPE));
        }
        records.add(record, RecordLocation.DOCUMENT, errors);
    }

    /** Reads a valid event again: its data becomes the value, and its attributes become headers. */
    private void toBinaryMode(JsonScanner json, byte[] body, String pointer, RecordFields record, RecordErrors errors) {
        json.expect('{');
        do {
            json.name();
            String name = JsonText.string(json.text());
            if (json.peek() == 'n' || name.equals("datacontenttype")) {
                json.value();
            } else if (name.equals("data")) {
                record.valueInput.pointer = pointer + "/data";
                record.value = RecordReader.content(json, body, record.valueInput);
            } else if (name.equals("data_base64")) {
                record.valueInput.pointer = pointer + "/data_base64";
                record.value = RecordReader.base64(json, RecordLocation.DOCUMENT, record.valueInput.pointer, errors);
            } else {
                record.header("ce_" + name, RecordReader.anyValue(json, body));
                RawRecord.requireHeaderLimits(record, limits);
            }
        } while (json.more('}'));
    }

    private static int attribute(JsonScanner json, RecordFields record, String pointer, RecordErrors errors) {
        int attribute = json.tokenIs("id")
                ? ID
                : json.tokenIs("source")
                        ? SOURCE
                        : json.tokenIs("type") ? TYPE : json.tokenIs("specversion") ? SPEC_VERSION : 0;
        int data = json.tokenIs("data") ? DATA : json.tokenIs("data_base64") ? DATA_BASE64 : 0;
        boolean key = json.tokenIs("partitionkey");
        if (json.peek() != '"') {
            boolean absent = json.peek() == 'n' && !key;
            for (String text : TEXTS) {
                if (json.tokenIs(text) && !absent) {
                    errors.add(Fault.INVALID_RECORD, pointer + "/" + text, "'" + text + "' must be a string.");
                }
            }
            json.value();
            return absent ? 0 : data;
        }
        json.string();
        if (key) {
            record.key = json.text();
            return PARTITION_KEY;
        }
        boolean good = attribute == SPEC_VERSION ? JsonText.string(json.text()).equals("1.0") : json.tokenLength() > 0;
        return good ? attribute | data : data;
    }
}
