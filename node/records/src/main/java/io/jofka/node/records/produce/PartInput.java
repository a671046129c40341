package io.jofka.node.records.produce;

import io.jofka.api.fault.Fault;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.RecordEncoder;
import io.jofka.node.rest.data.schema.RecordPart;
import org.jspecify.annotations.Nullable;

/** How the key or the value of the current record was given. Reused for the next record. */
final class PartInput {
    enum Form {
        BYTES,
        /** Valid JSON. */
        JSON,
        /** The text of a JSON string. */
        STRING,
        /** From a parameter or attribute: a string or, if the schema allows none, JSON. */
        TEXT
    }

    final RecordPart part;
    Form form = Form.BYTES;
    int schemaId;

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
        schemaId = RecordEncoder.DEFAULT_SCHEMA;
        message = null;
        pointer = null;
    }

    void setSource(Form as, String at) {
        form = as;
        pointer = at;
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
                form == Form.JSON ? whole + invalid.shortPointer() : whole,
                invalid.describe(part));
    }
}
