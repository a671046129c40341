package io.jofka.node.common;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.batch.RecordHeader;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;

/**
 * Where a dead letter came from, as its headers say. Its key alone cannot tell the partition, since producers differ in how they
 * choose it.
 *
 * @param partition -1 if no header names it
 * @param error why the record has failed; empty if no header says so
 */
public record DeadLetterOrigin(String topic, int partition, String error) {
    private static final int MAX_TOPIC_BYTES = 249;
    private static final int MAX_ERROR_BYTES = 1_000;

    private record Headers(String topic, String partition, String error) {}

    /** Of queues and listeners, stream processing, Spring Kafka and Kafka Connect. */
    private static final List<Headers> KNOWN = List.of(
            new Headers("__dlq.errors.topic", "__dlq.errors.partition", "__dlq.errors.message"),
            new Headers("jofka-topic", "jofka-partition", "jofka-text"),
            new Headers("kafka_dlt-original-topic", "kafka_dlt-original-partition", "kafka_dlt-exception-message"),
            new Headers("__connect.errors.topic", "__connect.errors.partition", "__connect.errors.exception.message"));

    /** Empty if the record is no dead letter. If it has failed several times, the last header counts. */
    public static Optional<DeadLetterOrigin> of(List<RecordHeader> headers) {
        for (RecordHeader header : headers.reversed()) {
            ByteBuffer topic = header.value();
            for (Headers names : KNOWN) {
                if (header.name().equals(names.topic()) && topic != null && topic.remaining() <= MAX_TOPIC_BYTES) {
                    return Optional.of(new DeadLetterOrigin(
                            text(topic),
                            last(headers, names.partition())
                                    .map(DeadLetterOrigin::number)
                                    .orElse(-1),
                            last(headers, names.error())
                                    .map(DeadLetterOrigin::text)
                                    .orElse("")));
                }
            }
        }
        return Optional.empty();
    }

    /** The partition of this topic that the record came from, or -1. */
    public static int partitionIn(String topic, int partitions, List<RecordHeader> headers) {
        return of(headers)
                .filter(origin -> origin.topic.equals(topic) && origin.partition < partitions)
                .map(DeadLetterOrigin::partition)
                .orElse(-1);
    }

    private static Optional<ByteBuffer> last(List<RecordHeader> headers, String name) {
        return headers.reversed().stream()
                .filter(header -> header.name().equals(name))
                .findFirst()
                .map(RecordHeader::value);
    }

    private static String text(ByteBuffer value) {
        return UTF_8.decode(value.slice(value.position(), Math.min(value.remaining(), MAX_ERROR_BYTES)))
                .toString();
    }

    /** Spring Kafka writes four bytes, and the others digits. */
    private static int number(ByteBuffer value) {
        String text = text(value);
        if (text.matches("\\d{1,9}")) {
            return Integer.parseInt(text);
        }
        return value.remaining() == Integer.BYTES
                ? Math.max(-1, value.duplicate().getInt())
                : -1;
    }
}
