package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.rest.data.json.JsonOut;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Whole records as rows, with their stored bytes. */
final class CsvDump {
    static final List<String> COLUMNS = List.of(
            "topic",
            "partition",
            "offset",
            "timestamp",
            "key",
            "value",
            "headers",
            "tombstone",
            "keyBase64",
            "valueBase64");

    private CsvDump() {}

    /** @param text returns null for bytes that a cell cannot hold */
    static List<String> cells(
            String topic, int partition, LogRecord record, Function<ByteBuffer, @Nullable String> text) {
        ByteBuffer key = record.key();
        ByteBuffer value = record.value();
        String keyText = key == null ? "" : text.apply(key);
        String valueText = value == null ? "" : text.apply(value);
        return List.of(
                topic,
                Integer.toString(partition),
                Long.toString(record.offset()),
                time(record),
                Objects.requireNonNullElse(keyText, ""),
                Objects.requireNonNullElse(valueText, ""),
                headers(record),
                value == null ? "true" : "",
                key == null || keyText != null ? "" : base64(key),
                value == null || valueText != null ? "" : base64(value));
    }

    static String time(LogRecord record) {
        return record.timestampMs() < 0
                ? ""
                : Instant.ofEpochMilli(record.timestampMs()).toString();
    }

    static String headers(LogRecord record) {
        return record.headers().isEmpty()
                ? ""
                : new String(RawJson.bytes(JsonPrinter.headers(record, new JsonOut(0))), UTF_8);
    }

    static String base64(ByteBuffer bytes) {
        return Base64.getEncoder().encodeToString(JsonPrinter.array(bytes));
    }

    /** Reads a row that has {@link #COLUMNS}. An empty key is null. */
    static FileRecord read(List<String> row) {
        UnaryOperator<String> cell = name -> CsvCells.unescape(row.get(COLUMNS.indexOf(name)));
        Function<String, byte[]> bytes = name -> cell.apply(name + "Base64").isEmpty()
                ? cell.apply(name).getBytes(UTF_8)
                : JsonDump.base64(name + "Base64", cell.apply(name + "Base64"));
        String partition = cell.apply("partition");
        InvalidFile.throwIf(!partition.matches("\\d{0,9}"), "'partition' must be an integer.");
        byte[] key = bytes.apply("key");
        return new FileRecord(
                new FileRecord.Part(key.length == 0 ? null : key, FileRecord.Kind.STORED),
                new FileRecord.Part(
                        Boolean.parseBoolean(cell.apply("tombstone")) ? null : bytes.apply("value"),
                        FileRecord.Kind.STORED),
                JsonDump.headers(
                        cell.apply("headers").isEmpty()
                                ? null
                                : RawJson.value(cell.apply("headers").getBytes(UTF_8))),
                partition.isEmpty() ? -1 : Integer.parseInt(partition),
                cell.apply("timestamp").isEmpty() ? -1 : JsonDump.timeMs(cell.apply("timestamp")),
                cell.apply("topic"));
    }
}
