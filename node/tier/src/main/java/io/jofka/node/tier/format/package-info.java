/** The keys and formats of objects in the store. Start with {@code tier.proto}. */
@NullMarked
package io.jofka.node.tier.format;

import org.jspecify.annotations.NullMarked;
