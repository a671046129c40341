/** What Avro, Protobuf and JSON Schema have in common. Their libraries are loaded only by their own packages. */
@NullMarked
package io.jofka.node.registry.format;

import org.jspecify.annotations.NullMarked;
