package io.jofka.node.groups.message;

import java.util.OptionalInt;

/**
 * Settings of a streams group.
 *
 * @param sessionTimeoutMs empty: that of consumer groups
 * @param heartbeatMs while the group does not change; empty: that of consumer groups
 * @param standbys copies of the state of each task, besides the active one
 * @param warmups tasks that are copied at the same time before they move; 0: tasks move immediately
 * @param recoveryLag records behind from which on a copy counts as complete
 * @param offsetsEveryMs how often members report how far their copies are
 */
public record StreamsSettings(
        OptionalInt sessionTimeoutMs,
        OptionalInt heartbeatMs,
        int standbys,
        int warmups,
        long recoveryLag,
        int offsetsEveryMs) {
    /** Kafka's defaults. */
    public static final StreamsSettings DEFAULTS =
            new StreamsSettings(OptionalInt.empty(), OptionalInt.empty(), 0, 2, 10_000, 60_000);
}
