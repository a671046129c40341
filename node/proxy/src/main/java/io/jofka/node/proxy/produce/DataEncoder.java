package io.jofka.node.proxy.produce;

import io.jofka.api.fault.Fault;
import io.jofka.node.proxy.exchange.EmbeddedFormat;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.Base64;

/** Converts keys and values to the bytes that are stored. Throws a problem if they do not fit their format. */
final class DataEncoder {
    private DataEncoder() {}

    /** For a format without a schema. */
    static ByteBuffer encode(JsonInput.Data data, EmbeddedFormat format, RecordPart part) {
        if (format == EmbeddedFormat.JSON) {
            return compact(data, part);
        }
        ByteBuffer text = data.text();
        if (text == null) {
            throw JsonInput.malformed(
                    "In the format " + format.v2Name() + ", the " + part.text() + " must be a string.");
        }
        return format == EmbeddedFormat.STRING ? text : base64(text, part.text());
    }

    static ByteBuffer base64(ByteBuffer text, String what) {
        try {
            return Base64.getDecoder().decode(text);
        } catch (IllegalArgumentException notBase64) {
            throw JsonInput.malformed("The " + what + " is not valid base64.");
        }
    }

    /** Returns the data without the id of the schema. */
    @SuppressWarnings("ByteBufferBackingArray") // CompactJson wraps whole arrays
    static byte[] encode(JsonInput.Data data, ParsedSchema schema, RecordPart part) {
        ByteBuffer json = compact(data, part);
        try {
            return schema.fromStandardJson(json.array(), json.position(), json.limit());
        } catch (InvalidValue invalid) {
            throw new ProblemException(Fault.INVALID_RECORD, invalid.describe(part));
        }
    }

    private static ByteBuffer compact(JsonInput.Data data, RecordPart part) {
        return part == RecordPart.KEY
                ? CompactJson.ofKey(data.bytes(), data.from(), data.to())
                : CompactJson.of(data.bytes(), data.from(), data.to());
    }
}
