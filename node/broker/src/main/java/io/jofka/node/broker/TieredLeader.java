package io.jofka.node.broker;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.storage.Log;

/** A tiered partition that this node leads, during one leader epoch. Thread-safe. */
public interface TieredLeader {
    TopicPartition partition();

    /** The log start is that of the whole log, including its remote part. */
    PartitionOffsets offsets();

    /** The local part, only for reading. It may be closed at any time; reads then fail. */
    Log log();

    /** The settings that apply to the topic on this node. */
    TopicSettings topic();

    /** False from the moment the leadership ends. What was read before a call that returns true is valid. */
    boolean isLeading();

    /** The offset from which retention must keep its records. */
    default long heldFrom() {
        return Long.MAX_VALUE;
    }
}
