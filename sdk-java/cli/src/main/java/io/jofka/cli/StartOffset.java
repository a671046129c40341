package io.jofka.cli;

import io.jofka.sdk.Consumer;
import io.jofka.sdk.TopicPartition;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Where to start reading: {@code earliest}, {@code latest}, an offset, the last N records, or a time. */
record StartOffset(String text) {
    /**
     * From this value on (1973), a number may be a time in milliseconds, as programs write it. It is a time if no
     * partition has such a high offset.
     */
    private static final long FIRST_TIME = 100_000_000_000L;

    static StartOffset of(String typed) {
        String text = Times.normalized(typed);
        if (!text.matches("earliest|latest|-?[0-9]{1,18}")) {
            try {
                Instant.parse(text);
            } catch (DateTimeParseException e) {
                throw new IllegalArgumentException(
                        "'" + text + "' is not a position. Use earliest, latest, an offset, -N for the last N records, "
                                + "or " + Times.EXAMPLES,
                        e);
            }
        }
        return new StartOffset(text);
    }

    /** First and end offset of a partition. */
    record Span(long first, long end) {
        boolean has(long offset) {
            return offset >= first && offset <= end;
        }
    }

    boolean atEnd() {
        return text.equals("latest");
    }

    /** Whether the consumer's own setting for a missing offset is enough. */
    boolean isEarliestOrLatest() {
        return atEnd() || text.equals("earliest");
    }

    boolean isOffset() {
        return text.matches("[0-9]+");
    }

    /**
     * Returns this offset, or a time if the number is higher than any offset and may be one.
     *
     * @throws IllegalArgumentException if no partition has the offset
     */
    StartOffset within(Map<TopicPartition, Span> spans) {
        if (!isOffset() || spans.values().stream().anyMatch(span -> span.has(offset()))) {
            return this;
        }
        long highest = spans.values().stream().mapToLong(Span::end).max().orElse(0);
        if (offset() > highest && offset() >= FIRST_TIME) {
            return new StartOffset(Instant.ofEpochMilli(offset()).toString());
        }
        Map.Entry<TopicPartition, Span> one = spans.entrySet().iterator().next();
        throw new IllegalArgumentException(
                "offset " + text + " does not exist: " + describeRange(one.getKey(), one.getValue())
                        + (spans.size() > 1 ? ", and the other partitions do not have it either" : "")
                        + ". Write a time as 2026-01-31T08:00:00Z");
    }

    private static String describeRange(TopicPartition partition, Span span) {
        return "partition " + partition.partition() + " of " + partition.topic() + " has "
                + (span.first() == span.end()
                        ? "no records, and its next offset is " + span.end()
                        : "offsets " + span.first() + " to " + (span.end() - 1));
    }

    long offset() {
        return Long.parseLong(text);
    }

    /** Moves the consumer to this offset. Prints a note for each partition that does not have it. */
    void seek(Consumer<?, ?> consumer, Map<TopicPartition, Span> spans, Main main) {
        Set<TopicPartition> all = spans.keySet();
        if (isEarliestOrLatest()) {
            return;
        }
        if (text.startsWith("-")) {
            try (Nodes nodes = main.nodes()) {
                spans.forEach((partition, span) -> consumer.seek(partition, startOfLast(nodes, partition, span)));
            }
        } else if (isOffset()) {
            spans.forEach((partition, span) -> {
                if (!span.has(offset())) {
                    main.err()
                            .println("note: " + describeRange(partition, span) + "; reading starts at its "
                                    + (offset() < span.first() ? "first record" : "end"));
                }
                consumer.seek(partition, Math.clamp(offset(), span.first(), span.end()));
            });
        } else {
            consumer.seek(all, Instant.parse(text));
        }
    }

    /** A node counts the records, since not every offset has one. */
    private long startOfLast(Nodes nodes, TopicPartition partition, Span span) {
        long byOffsets = Math.max(span.first(), span.end() + offset());
        if (offset() == 0 || byOffsets == span.first()) {
            return byOffsets;
        }
        HttpRequest request = HttpRequest.get("/api/v1/topics/" + HttpRequest.encoded(partition.topic())
                + "/partitions/" + partition.partition() + "/records?format=base64&maxRecords=1&offset=" + text);
        return Json.members(nodes.call(request).body()).get("records") instanceof List<?> records
                        && !records.isEmpty()
                        && records.getFirst() instanceof Map<?, ?> first
                        && first.get("offset") instanceof Long found
                ? Math.min(found, byOffsets)
                : span.first();
    }
}
