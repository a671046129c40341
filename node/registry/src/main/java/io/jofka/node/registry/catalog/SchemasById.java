package io.jofka.node.registry.catalog;

import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.format.SchemaType;
import java.util.Optional;

/** Finds schemas by their ids. Thread-safe. */
public interface SchemasById {
    Optional<SchemaType> type(int id);

    /** From a cache, or parsed now. */
    Optional<ParsedSchema> parsed(int id);
}
