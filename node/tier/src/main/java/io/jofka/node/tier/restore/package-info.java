/** Restores a lost cluster from the store, and uploads what that needs. Start with {@code Recovery}. */
@NullMarked
package io.jofka.node.tier.restore;

import org.jspecify.annotations.NullMarked;
