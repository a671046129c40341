/** Builds objects for tests. */
@NullMarked
package io.jofka.node.tier.format;

import org.jspecify.annotations.NullMarked;
