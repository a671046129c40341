/** Restores a cluster or single topics from a store. Start with {@code Restores}. */
@NullMarked
package io.jofka.node.backup.restore;

import org.jspecify.annotations.NullMarked;
