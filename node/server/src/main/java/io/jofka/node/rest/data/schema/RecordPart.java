package io.jofka.node.rest.data.schema;

import io.jofka.api.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The parts of a record that can have a schema. */
public enum RecordPart {
    KEY("key"),
    VALUE("value");

    private final String text;
    private final String idHeader;

    RecordPart(String text) {
        this.text = text;
        this.idHeader = "__" + text + "_schema_id";
    }

    /** As in JSON members, settings and subjects. */
    public String text() {
        return text;
    }

    /** Name of the record header that can have the schema id instead of a prefix. */
    public String idHeader() {
        return idHeader;
    }

    /** The value of the last such header. */
    public @Nullable ByteBuffer idIn(List<RecordHeader> headers) {
        for (int i = headers.size() - 1; i >= 0; i--) {
            if (headers.get(i).name().equals(idHeader)) {
                return headers.get(i).value();
            }
        }
        return null;
    }
}
