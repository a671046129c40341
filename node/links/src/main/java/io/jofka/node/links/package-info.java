/** Links keep read-only copies of another cluster's topics, with the same offsets. Start at {@link io.jofka.node.links.Links}. */
@NullMarked
package io.jofka.node.links;

import org.jspecify.annotations.NullMarked;
