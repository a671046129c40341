package io.jofka.node.groups.message;

import io.jofka.node.common.TopicPartition;

/** Key of a {@link GroupRecord}: compaction keeps the latest record of each key. */
public sealed interface GroupKey {
    String group();

    /** The group itself. */
    record OfGroup(String group) implements GroupKey {}

    /** The topology of a streams group. */
    record OfTopology(String group) implements GroupKey {}

    /** A member, as it described itself. */
    record OfMember(String group, String member) implements GroupKey {}

    /** A member's current assignment. */
    record OfCurrent(String group, String member) implements GroupKey {}

    /** A member's target assignment. */
    record OfTarget(String group, String member) implements GroupKey {}

    /** The committed offset of a partition. */
    record OfOffset(String group, TopicPartition partition) implements GroupKey {}

    /** The offset of a partition in an open transaction of this producer. */
    record OfPending(String group, long producerId, TopicPartition partition) implements GroupKey {}
}
