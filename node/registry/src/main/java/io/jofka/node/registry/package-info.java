/** The schema registry and typed topics as a feature of the node. Start with {@code Registry}. */
@NullMarked
package io.jofka.node.registry;

import org.jspecify.annotations.NullMarked;
