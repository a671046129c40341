package io.jofka.api.model;

import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A version of a subject, with its schema.
 *
 * @param guid null if the registry has no GUIDs
 * @param deleted whether the version is soft-deleted
 * @param withdrawn true if it was rolled back or withdrawn, so that its defaults and aliases no longer count
 * @param parentVersion the version that was the newest when this one was registered, or 0; null if that is the one before
 */
public record RegisteredSchema(
        String subject,
        int version,
        int id,
        @Nullable String guid,
        String schemaType,
        String schema,
        List<SchemaReference> references,
        @Nullable Object metadata,
        @Nullable Object ruleSet,
        boolean deleted,
        @Nullable Boolean withdrawn,
        @Nullable Integer parentVersion) {
    /** Registries leave out the type of Avro schemas, and empty references. */
    public RegisteredSchema {
        Objects.requireNonNull(schema);
        schemaType = Objects.requireNonNullElse(schemaType, "AVRO");
        references = List.copyOf(Objects.requireNonNullElse(references, List.of()));
    }

    public SchemaSpec spec() {
        return new SchemaSpec(schemaType, schema, references, metadata, ruleSet);
    }
}
