package io.jofka.node.records.produce;

import io.jofka.api.batch.RecordHeader;
import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonText;
import io.jofka.api.json.Utf8;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordEncoder;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How the key or the value of the current record was given. Reused for the next record. */
public final class PartInput {
    public enum Form {
        BYTES,
        /** Valid JSON. */
        JSON,
        /** A JSON object whose strings are the cells of a table. */
        ROW,
        /** The text of a JSON string. */
        STRING,
        /** From a parameter or attribute: a string or, if the schema allows none, JSON. */
        TEXT
    }

    final RecordPart part;
    Form form = Form.BYTES;
    int schemaId;

    /** Whether it is a member of a posted record, so that reads must return its JSON type. */
    boolean isPosted;

    @Nullable
    String message;

    /** Its location for error messages, in requests that have no JSON record objects. */
    @Nullable
    String pointer;

    PartInput(RecordPart part) {
        this.part = part;
    }

    void clear() {
        form = Form.BYTES;
        isPosted = false;
        schemaId = RecordEncoder.DEFAULT_SCHEMA;
        message = null;
        pointer = null;
    }

    void setSource(Form as, String at) {
        form = as;
        pointer = at;
    }

    /** Bytes that name their schema or are no text stay as they are. A typed topic encodes all others. */
    void setByContent(ByteBuffer content, List<RecordHeader> headers, int maxJsonDepth) {
        byte[] bytes = new byte[content.remaining()];
        content.get(content.position(), bytes);
        if ((bytes.length > 0 && bytes[0] == 0)
                || part.idIn(headers) != null
                || !Utf8.isValid(bytes, 0, bytes.length)) {
            form = Form.BYTES;
        } else {
            form = JsonText.isObjectOrArray(bytes, 0, bytes.length, maxJsonDepth) ? Form.JSON : Form.TEXT;
        }
    }

    /** Whether a string is data that begins with its schema id, as a read with {@code format=text} returns it. */
    boolean isEncodedText(ByteBuffer given) {
        return form == Form.STRING
                && !namesSchema()
                && given.remaining() > Integer.BYTES
                && given.get(given.position()) == 0;
    }

    /** What was given, as JSON. */
    ByteBuffer json(ByteBuffer given) {
        if (form == Form.JSON || form == Form.ROW) {
            return given;
        }
        JsonOut quoted = new JsonOut(given.remaining() + 2).string(JsonText.string(given));
        return ByteBuffer.wrap(quoted.array(), 0, quoted.length());
    }

    /** Whether strings are converted to the types of the schema. */
    boolean hasCells() {
        return form == Form.ROW || form == Form.TEXT;
    }

    boolean namesSchema() {
        return schemaId != RecordEncoder.DEFAULT_SCHEMA || message != null;
    }

    /** Points to a field if the request has it as JSON; otherwise the text names it. */
    void report(InvalidValue invalid, RecordLocation location, RecordErrors errors) {
        String whole =
                pointer != null ? pointer : location.pointer("/" + part.text() + (form == Form.BYTES ? "Base64" : ""));
        errors.add(
                Fault.INVALID_RECORD,
                form == Form.JSON || form == Form.ROW ? whole + invalid.shortPointer() : whole,
                invalid.describe(part),
                invalid.suggestions());
    }
}
