package io.jofka.node.records.copy;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.node.metadata.TopicImage;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;

/** Reads where a dead letter came from. Its key alone cannot tell, since producers differ in how they choose partitions. */
final class DeadLetterOrigin {
    /** Before "topic" and "partition" in the headers of queues and listeners, stream processing, Spring Kafka and Kafka Connect. */
    private static final List<String> PREFIXES =
            List.of("__dlq.errors.", "jofka-", "kafka_dlt-original-", "__connect.errors.");

    private DeadLetterOrigin() {}

    /** The partition of this topic that the record came from, or -1. */
    static int partitionIn(TopicImage topic, LogRecord record) {
        ByteBuffer name = StandardCharsets.UTF_8.encode(topic.name());
        return PREFIXES.stream()
                .filter(prefix -> last(record, prefix + "topic").equals(Optional.of(name)))
                .flatMap(prefix -> last(record, prefix + "partition").stream())
                .map(DeadLetterOrigin::number)
                .filter(number -> number >= 0 && number < topic.partitions().size())
                .findFirst()
                .orElse(-1);
    }

    private static Optional<ByteBuffer> last(LogRecord record, String name) {
        return record.headers().reversed().stream()
                .filter(header -> header.name().equals(name))
                .findFirst()
                .map(RecordHeader::value);
    }

    /** Spring Kafka writes four bytes, and the others digits. */
    private static int number(ByteBuffer value) {
        String text = StandardCharsets.ISO_8859_1.decode(value.duplicate()).toString();
        if (text.matches("\\d{1,9}")) {
            return Integer.parseInt(text);
        }
        return value.remaining() == Integer.BYTES ? value.duplicate().getInt() : -1;
    }
}
