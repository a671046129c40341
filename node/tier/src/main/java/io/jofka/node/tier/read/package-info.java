/** Reads records from the object store, through a cache. Start with {@code StoreReads}. */
@NullMarked
package io.jofka.node.tier.read;

import org.jspecify.annotations.NullMarked;
