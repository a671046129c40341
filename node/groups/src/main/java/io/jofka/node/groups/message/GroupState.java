package io.jofka.node.groups.message;

/** State of a group, with Kafka's names. */
public enum GroupState {
    /** No members; there may be committed offsets. */
    EMPTY(1),
    /** Classic: members are joining the next generation. */
    PREPARING_REBALANCE(2),
    /** Classic: the generation has begun and waits for the leader's assignment. */
    COMPLETING_REBALANCE(3),
    /** Consumer: members are moving to the target assignment. */
    RECONCILING(4),
    /** All members have their assignments. */
    STABLE(5),
    /** Streams: topics of the application are missing or do not fit together. */
    NOT_READY(6);

    /** Code in stored records and between nodes. */
    final int code;

    GroupState(int code) {
        this.code = code;
    }
}
