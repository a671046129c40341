package io.jofka.node.groups.message;

/** Determines who assigns the partitions of a group. */
public enum GroupType {
    /** A member, by the classic protocol; also the type of groups that only store offsets. */
    CLASSIC(1),
    /** The coordinator (KIP-848); members may use any protocol. */
    CONSUMER(2),
    /** The coordinator, which assigns the tasks of a Kafka Streams application (KIP-1071). */
    STREAMS(3);

    /** Code in stored records and between nodes. */
    final int code;

    GroupType(int code) {
        this.code = code;
    }
}
