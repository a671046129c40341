/**
 * State machines whose state is kept in one partition of an internal topic, and what they have in common. Such a
 * partition is a shard; the hash of a group id or transactional id determines it. {@link
 * io.jofka.node.shard.ShardMachine} says how to run a machine.
 */
@NullMarked
package io.jofka.node.shard;

import org.jspecify.annotations.NullMarked;
