/** Tiered storage as a feature of the node. Start with {@code Tier}. */
@NullMarked
package io.jofka.node.tier;

import org.jspecify.annotations.NullMarked;
