/**
 * The consumer instances of v2. Their clients keep no cursor, so the node that has created an instance keeps its positions. Start with {@link
 * io.jofka.node.proxy.consume.ConsumerRoutes}.
 */
@NullMarked
package io.jofka.node.proxy.consume;

import org.jspecify.annotations.NullMarked;
