/**
 * The services through which features reach partitions. {@code broker.replica} implements them for this node, {@code
 * broker.forward} for the cluster.
 */
@NullMarked
package io.jofka.node.broker;

import org.jspecify.annotations.NullMarked;
