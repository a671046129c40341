/** Encodes commands, records and images of the metadata, as protobuf messages and as tables of H2. */
@NullMarked
package io.jofka.node.metadata.codec;

import org.jspecify.annotations.NullMarked;
