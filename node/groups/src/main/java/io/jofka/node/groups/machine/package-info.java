/**
 * Consumer groups and all other groups that share work by Kafka's group protocols: membership, assignment, committed
 * offsets. One {@link io.jofka.node.groups.machine.GroupMachine} coordinates one shard, which is one partition of the offsets
 * topic.
 *
 * <p>Between nodes, {@link io.jofka.node.groups.message.RequestCodec} encodes requests and {@link
 * io.jofka.node.groups.message.ResponseCodec} encodes outcomes.
 */
@NullMarked
package io.jofka.node.groups.machine;

import org.jspecify.annotations.NullMarked;
