/** The rows of links in the metadata. Start at {@link io.jofka.node.links.state.LinkTable}. */
@NullMarked
package io.jofka.node.links.state;

import org.jspecify.annotations.NullMarked;
