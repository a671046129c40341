/**
 * Avro schemas and data; start at {@code AvroSchema}. Apache Avro parses and prints schemas. Data, defaults and compatibility
 * are handled here, because the library has no plain JSON and does not limit the work that a small input causes.
 */
@NullMarked
package io.jofka.node.registry.avro;

import org.jspecify.annotations.NullMarked;
