/** Copies the batches of the partitions that this node leads. Start at {@link io.jofka.node.links.copy.Copier}. */
@NullMarked
package io.jofka.node.links.copy;

import org.jspecify.annotations.NullMarked;
