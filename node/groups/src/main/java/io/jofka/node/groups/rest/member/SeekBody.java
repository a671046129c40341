package io.jofka.node.groups.rest.member;

import io.jofka.api.model.TopicPartitions;
import io.jofka.node.records.read.OffsetSpec;
import io.jofka.node.rest.body.BodyFields;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The body of a seek.
 *
 * @param to earliest, latest, an offset or a time
 * @param partitions the partitions to seek in; all partitions of the member if it is missing
 */
record SeekBody(
        @Nullable String cursor,
        @Nullable String to,
        @Nullable List<TopicPartitions> partitions) {
    /** Returns where to seek to, or throws a problem. */
    OffsetSpec target(long nowMs) {
        return Optional.ofNullable(to)
                .flatMap(text -> OffsetSpec.parse(text, nowMs))
                .orElseThrow(() -> BodyFields.invalid(
                        "/to",
                        "'to' must be earliest, latest, an offset, or a time such as 2026-01-01T00:00:00Z or -1h."));
    }

    /** Returns the partitions, or throws a problem. */
    List<TopicPartitions> checkedPartitions(int max) {
        List<TopicPartitions> topics = BodyFields.selection("partitions", partitions, max);
        for (int i = 0; i < topics.size(); i++) {
            String of = "partitions/" + i + "/partitions";
            if (BodyFields.list(of, topics.get(i).partitions(), max).isEmpty()) {
                throw BodyFields.invalid("/" + of, "At least one partition is required.");
            }
        }
        return topics;
    }
}
