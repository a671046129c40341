package io.jofka.node.groups.message;

/**
 * Operator settings for groups.
 *
 * @param minSessionTimeoutMs lowest session timeout that a member may request
 * @param maxSessionTimeoutMs highest session timeout that a member may request
 * @param consumerSessionTimeoutMs session timeout of members of the consumer protocol, which do not choose it
 * @param initialDelayMs how long a new classic group waits for more members after the last one joined; at most three
 *     times as long in total, so that the first answer comes soon and members that start together share a generation
 * @param busyHeartbeatMs heartbeat interval of the consumer protocol while the group is changing
 * @param quietHeartbeatMs heartbeat interval otherwise, up to twice as long with many members; a change takes up to
 *     this long to reach them
 * @param maxMembers members per group
 * @param offsetRetentionMs how long offsets must be unused before they can expire
 * @param expiryIntervalMs how often expired offsets and groups are removed
 * @param maxOffsetMetadata characters of metadata per offset
 */
public record GroupSettings(
        int minSessionTimeoutMs,
        int maxSessionTimeoutMs,
        int consumerSessionTimeoutMs,
        int initialDelayMs,
        int busyHeartbeatMs,
        int quietHeartbeatMs,
        int maxMembers,
        long offsetRetentionMs,
        long expiryIntervalMs,
        int maxOffsetMetadata) {
    /** Kafka's defaults, except for the initial delay (3 s in Kafka) and the heartbeat intervals (5 s). */
    public static final GroupSettings DEFAULTS =
            new GroupSettings(6_000, 1_800_000, 45_000, 100, 100, 500, 10_000, 7 * 24 * 3_600_000L, 600_000, 4_096);
}
