/**
 * Runs a {@link io.jofka.node.shard.ShardMachine} for each partition of an internal topic that this node leads, and
 * routes requests to them. Start with {@link io.jofka.node.coordinator.ShardedTopic}. Each shard has a virtual thread.
 */
@NullMarked
package io.jofka.node.coordinator;

import org.jspecify.annotations.NullMarked;
