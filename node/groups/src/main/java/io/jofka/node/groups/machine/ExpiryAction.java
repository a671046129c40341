package io.jofka.node.groups.machine;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.shard.ShardAction;
import java.util.Map;
import java.util.Set;

/** What the expiry of offsets needs from the node. */
public sealed interface ExpiryAction extends ShardAction {
    /**
     * Asks for an {@link io.jofka.node.groups.message.GroupRequest.ExpireOffsets}. The shard asks again only after it has got one.
     *
     * @param partitions those with idle offsets
     * @param bytes the memory of all offsets of the shard
     * @param idleBytes the memory of the idle ones, by the time of their last use
     */
    record Check(Set<TopicPartition> partitions, long bytes, Map<Long, Long> idleBytes) implements ExpiryAction {}

    /** Reports that offsets of a group have expired, although their topics exist. */
    record Expired(String group, int offsets, Cause cause) implements ExpiryAction {}

    enum Cause {
        /** The record that the group would have read next is deleted. */
        RECORDS_DELETED,
        MEMORY
    }
}
