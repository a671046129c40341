/** The resources of v3: the cluster, brokers, topics, settings, groups and ACLs. Start with {@link io.jofka.node.proxy.v3.V3Routes}. */
@NullMarked
package io.jofka.node.proxy.v3;

import org.jspecify.annotations.NullMarked;
