/** Brokers, topics and partitions in v2. */
@NullMarked
package io.jofka.node.proxy.topics;

import org.jspecify.annotations.NullMarked;
