/** Everything of a link except its batches: topics, offsets of groups, ACLs and promotions. Start at {@link io.jofka.node.links.sync.LinkSync}. */
@NullMarked
package io.jofka.node.links.sync;

import org.jspecify.annotations.NullMarked;
