package io.jofka.node.proxy.produce;

import io.jofka.node.registry.format.SchemaType;
import io.jofka.node.rest.data.schema.RecordPart;
import org.jspecify.annotations.Nullable;

/**
 * How a request names the schema of its keys or values. Without a text, an id and a version, it means the latest version.
 *
 * @param type required with a text
 * @param id or {@link JsonInput#ABSENT}; likewise the version
 */
record SchemaChoice(
        RecordPart part,
        @Nullable SchemaType type,
        @Nullable String text,
        int id,
        int version,
        @Nullable String subject,
        Strategy strategy) {

    /** Makes the subject if the request names none. */
    enum Strategy {
        TOPIC_NAME,
        RECORD_NAME,
        TOPIC_RECORD_NAME
    }

    /** Throws a problem if the members contradict each other. */
    SchemaChoice {
        int given = (text == null ? 0 : 1) + (id == JsonInput.ABSENT ? 0 : 1) + (version == JsonInput.ABSENT ? 0 : 1);
        if (given > 1) {
            throw JsonInput.malformed(
                    "Name the schema of the " + part.text() + " in only one way: by its text, its id or its version.");
        }
        if (text != null && type == null) {
            throw JsonInput.malformed("With 'schema', 'type' must be AVRO, PROTOBUF or JSONSCHEMA.");
        }
        if (strategy != Strategy.TOPIC_NAME && (subject != null || (text == null && id == JsonInput.ABSENT))) {
            throw JsonInput.malformed(
                    "The strategy " + strategy + " needs 'schema' or 'schema_id', and excludes 'subject'.");
        }
    }
}
