package io.jofka.node.groups.rest.member;

import io.jofka.api.model.TopicPartitions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The body of a heartbeat.
 *
 * @param waitMs how long to wait for a change of the assignment
 * @param settled whether all records are processed, so that partitions assigned to other members can be released
 * @param released revoked partitions whose records are processed; the member keeps its others
 * @param positions whether to return the positions to read from
 */
record HeartbeatBody(
        @Nullable String cursor,
        @Nullable Integer waitMs,
        @Nullable Boolean settled,
        @Nullable List<TopicPartitions> released,
        @Nullable Boolean positions) {}
