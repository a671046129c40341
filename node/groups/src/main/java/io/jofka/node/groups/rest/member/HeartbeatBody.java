package io.jofka.node.groups.rest.member;

import org.jspecify.annotations.Nullable;

/**
 * The body of a heartbeat.
 *
 * @param waitMs how long to wait for a change of the assignment
 * @param settled whether all records are processed, so that partitions assigned to other members can be released
 * @param positions whether to return the positions to read from
 */
record HeartbeatBody(
        @Nullable String cursor,
        @Nullable Integer waitMs,
        @Nullable Boolean settled,
        @Nullable Boolean positions) {}
