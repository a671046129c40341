package io.jofka.api.model;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A schema, apart from the subjects that have it.
 *
 * @param schemaType AVRO, PROTOBUF or JSON
 */
public record SchemaSpec(
        String schemaType,
        String schema,
        List<SchemaReference> references,
        @Nullable Object metadata,
        @Nullable Object ruleSet) {
    /** Registries leave out the type of Avro schemas, and empty references. */
    public SchemaSpec {
        schemaType = Objects.requireNonNullElse(schemaType, "AVRO");
        references = List.copyOf(Objects.requireNonNullElse(references, List.of()));
    }

    public static SchemaSpec avro(String schema, SchemaReference... references) {
        return new SchemaSpec("AVRO", schema, List.of(references), null, null);
    }

    public static SchemaSpec protobuf(String schema, SchemaReference... references) {
        return new SchemaSpec("PROTOBUF", schema, List.of(references), null, null);
    }

    public static SchemaSpec json(String schema, SchemaReference... references) {
        return new SchemaSpec("JSON", schema, List.of(references), null, null);
    }
}
