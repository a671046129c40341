package io.jofka.node.groups.kafka;

import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupType;
import java.util.Locale;

/** Kafka's names for group types and states. */
final class GroupNames {
    /** The state of a group that does not exist. */
    static final String DEAD = "Dead";

    private GroupNames() {}

    static String of(GroupState state) {
        return switch (state) {
            case EMPTY -> "Empty";
            case PREPARING_REBALANCE -> "PreparingRebalance";
            case COMPLETING_REBALANCE -> "CompletingRebalance";
            case RECONCILING -> "Reconciling";
            case STABLE -> "Stable";
            case NOT_READY -> "NotReady";
        };
    }

    static String of(GroupType type) {
        return switch (type) {
            case CLASSIC -> "classic";
            case CONSUMER -> "consumer";
            case STREAMS -> "streams";
        };
    }

    /** Compares names ignoring case, because clients may use any. */
    static boolean same(String one, String other) {
        return one.toLowerCase(Locale.ROOT).equals(other.toLowerCase(Locale.ROOT));
    }
}
