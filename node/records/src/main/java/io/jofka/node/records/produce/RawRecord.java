package io.jofka.node.records.produce;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.ServerRequestHeaders;
import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonFault;
import io.jofka.api.json.JsonScanner;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.exchange.HeaderText;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.data.schema.RecordEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Serves {@code POST .../records/raw}: the body, of any type, becomes the value of one record. {@code Content-Type} is
 * stored as the record header {@code content-type}, and {@code Jofka-Header-Name: value} as the record header {@code
 * name}. With {@code ce-*} headers, the record is a CloudEvent in binary mode. One instance per request.
 */
record RawRecord(DataLimits limits, ServerRequestHeaders headers, Parameters params) implements RecordSource {

    static final String PREFIX = "jofka-header-";

    /** The partition named by the client, or -1. */
    static int partition(Parameters params) {
        return params.integer("partition", 0, Integer.MAX_VALUE, -1);
    }

    @Override
    public void read(RequestBody body, BatchCollector records) {
        RecordFields record = new RecordFields();
        record.clear();
        params.text("key").ifPresent(key -> record.key = ByteBuffer.wrap(key.getBytes(StandardCharsets.UTF_8)));
        record.timestampMs = params.integer("timestampMs", 0, RecordReader.MAX_TIMESTAMP_MS, -1L);
        record.keyInput.setSource(PartInput.Form.TEXT, params.has("key") ? "?key" : "");
        PartInput value = record.valueInput;
        value.schemaId = params.integer("valueSchemaId", 0, Integer.MAX_VALUE, RecordEncoder.DEFAULT_SCHEMA);
        value.message = params.text("valueMessage", RecordReader.MAX_MESSAGE).orElse(null);
        boolean isEncoded = value.namesSchema() || (records.hasTypedValues() && isJson(body));
        value.setSource(isEncoded ? PartInput.Form.JSON : PartInput.Form.BYTES, "");
        headers(record, isEncoded);
        record.value = isEncoded ? json(body) : ByteBuffer.wrap(body.array(), 0, body.length());
        RecordErrors errors = new RecordErrors();
        records.add(record, RecordLocation.DOCUMENT, errors);
        errors.rejectIfAny();
    }

    /** A body that begins with a schema id is not JSON, regardless of its Content-Type. */
    private boolean isJson(RequestBody body) {
        String type = MediaTypes.withoutParameters(headers);
        return (type.equals(MediaTypes.JSON) || type.endsWith("+json"))
                && (body.length() == 0 || Byte.toUnsignedInt(body.array()[0]) > 1);
    }

    private ByteBuffer json(RequestBody body) {
        try {
            JsonScanner json = JsonScanner.ofBody(body.array(), 0, body.length(), limits.maxJsonDepth());
            json.value();
            json.expectEnd();
            return ByteBuffer.wrap(body.array(), json.tokenStart(), json.tokenLength());
        } catch (JsonFault fault) {
            throw new ProblemException(
                    Fault.MALFORMED_REQUEST,
                    "The body is not valid JSON: " + fault.getMessage() + " (at byte " + fault.position() + ").");
        }
    }

    /** @param isEncoded whether the stored value will no longer have the type of the body */
    private void headers(RecordFields record, boolean isEncoded) {
        boolean cloudEvent = CloudEventHeaders.isBinaryMode(headers);
        if (cloudEvent) {
            CloudEventHeaders.copy(headers, record);
        }
        if (!isEncoded && headers.contains(HeaderNames.CONTENT_TYPE)) {
            record.header(
                    "content-type",
                    HeaderText.utf8(
                            "Content-Type",
                            headers.get(HeaderNames.CONTENT_TYPE).get()));
        }
        for (Header header : headers) {
            String name = header.headerName().lowerCase();
            if (name.startsWith(PREFIX) && name.length() > PREFIX.length()) {
                for (String value : header.allValues()) {
                    record.header(name.substring(PREFIX.length()), HeaderText.utf8(header.name(), value));
                }
            }
        }
        requireHeaderLimits(record, limits);
    }

    static void requireHeaderLimits(RecordFields record, DataLimits limits) {
        if (record.headers().size() > limits.maxHeadersPerRecord()
                || record.headerBytes() > limits.maxHeaderBytesPerRecord()) {
            throw new ProblemException(
                    Fault.INVALID_RECORD,
                    "A record may have at most " + limits.maxHeadersPerRecord() + " headers with a total of "
                            + limits.maxHeaderBytesPerRecord() + " bytes.");
        }
    }
}
