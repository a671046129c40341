package io.jofka.node.proxy.consume;

import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.body.MemberName;
import java.time.DateTimeException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The bodies of requests to a consumer instance. */
final class ConsumerBodies {
    private ConsumerBodies() {}

    record Topics(
            @Nullable List<String> topics,
            @MemberName("topic_pattern") @Nullable String pattern) {}

    record Partitions(List<Partition> partitions) {}

    record Partition(String topic, int partition) {}

    record Offsets(@Nullable List<Offset> offsets) {
        /** Throws a problem if an offset is out of range. */
        List<Offset> checked() {
            List<Offset> all = Objects.requireNonNullElse(offsets, List.of());
            if (all.stream().anyMatch(one -> one.offset() < 0 || one.offset() == Long.MAX_VALUE)) {
                throw BodyFields.invalid("/offsets", "An offset must be from 0 to " + (Long.MAX_VALUE - 1) + ".");
            }
            return all;
        }
    }

    record Positions(
            @Nullable List<Offset> offsets, @Nullable List<Timestamp> timestamps) {}

    /** @param metadata has no effect */
    record Timestamp(
            String topic,
            int partition,
            String timestamp,
            @Nullable String metadata) {
        /** Throws a problem if it is no time. */
        long epochMs() {
            try {
                return Math.max(0, OffsetDateTime.parse(timestamp).toInstant().toEpochMilli());
            } catch (DateTimeException | ArithmeticException notTime) {
                throw BodyFields.invalid("/timestamps", "A timestamp must be a time such as 2026-03-01T12:00:00Z.");
            }
        }
    }

    /** @param metadata stored with a commit */
    record Offset(
            String topic,
            int partition,
            long offset,
            @Nullable String metadata) {}
}
