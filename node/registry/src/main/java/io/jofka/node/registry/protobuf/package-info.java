/**
 * Protobuf schemas and records. Start at {@link io.jofka.node.registry.protobuf.ProtobufSchema}. {@code ProtoFiles} turns
 * both notations into descriptors; records are checked and converted directly on their bytes, guided by {@code MessageTypes}.
 */
@NullMarked
package io.jofka.node.registry.protobuf;

import org.jspecify.annotations.NullMarked;
