package io.jofka.node.proxy.produce;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.batch.RecordHeader;
import io.jofka.node.records.produce.RecordReader;
import io.jofka.node.rest.data.schema.RecordPart;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A record of v3, as it was sent. Not thread-safe. */
final class V3Record {
    private static final List<String> MEMBERS = List.of("key", "value", "partition_id", "headers", "timestamp");
    private static final List<String> HEADER_MEMBERS = List.of("name", "value");

    final Map<RecordPart, V3Part> parts = new EnumMap<>(RecordPart.class);
    int partition = JsonInput.ABSENT;
    long timestampMs = -1;

    private V3Record() {}

    /** @param header gets each header in order */
    static V3Record read(JsonInput in, Consumer<RecordHeader> header) {
        V3Record read = new V3Record();
        in.object("A record", MEMBERS, name -> {
            if (!in.takeNull()) {
                read.member(in, name, header);
            }
        });
        in.expectEnd();
        return read;
    }

    private void member(JsonInput in, String name, Consumer<RecordHeader> header) {
        switch (name) {
            case "key" -> parts.put(RecordPart.KEY, V3Part.read(in, RecordPart.KEY));
            case "value" -> parts.put(RecordPart.VALUE, V3Part.read(in, RecordPart.VALUE));
            case "partition_id" -> partition = in.number(name);
            case "timestamp" -> timestampMs = timestampMs(Objects.requireNonNull(in.text(name)));
            default -> in.array(name, _ -> header.accept(header(in)));
        }
    }

    private static RecordHeader header(JsonInput in) {
        Map<String, String> members = new HashMap<>();
        in.object(
                "A header",
                HEADER_MEMBERS,
                name -> Optional.ofNullable(in.text(name)).ifPresent(text -> members.put(name, text)));
        String name = members.get("name");
        String value = members.get("value");
        if (name == null) {
            throw JsonInput.malformed("A header must have a name.");
        }
        return new RecordHeader(
                name,
                value == null ? null : DataEncoder.base64(ByteBuffer.wrap(value.getBytes(UTF_8)), "value of a header"));
    }

    /** A number counts seconds. */
    private static long timestampMs(String text) {
        try {
            long ms = text.matches("[0-9]{1,12}(\\.[0-9]{1,9})?")
                    ? new BigDecimal(text).movePointRight(3).longValue()
                    : Instant.parse(text).toEpochMilli();
            if (ms >= 0 && ms <= RecordReader.MAX_TIMESTAMP_MS) {
                return ms;
            }
            throw JsonInput.malformed("'timestamp' must be in the years 1970 to 9999.");
        } catch (DateTimeException | ArithmeticException notTime) {
            throw JsonInput.malformed("'timestamp' must be in RFC 3339 format, for example 2026-01-01T00:00:00Z.");
        }
    }

    JsonInput.@Nullable Data data(RecordPart part) {
        V3Part sent = parts.get(part);
        return sent == null ? null : sent.data();
    }
}
