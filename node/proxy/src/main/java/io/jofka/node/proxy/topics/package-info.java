/** Brokers, topics and partitions in v2; the cluster and its topics in v3. */
@NullMarked
package io.jofka.node.proxy.topics;

import org.jspecify.annotations.NullMarked;
