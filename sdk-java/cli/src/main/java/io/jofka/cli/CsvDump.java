package io.jofka.cli;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Records as rows of CSV. Text that a spreadsheet would run as a formula gets an apostrophe in front. */
final class CsvDump implements RecordFormat {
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

    /** Also matches formulas that already start with apostrophes, so that escaping is reversible. */
    private static final Pattern FORMULA =
            Pattern.compile("'*([\\t\\r\\n]|[\\s\\p{Z}\\ufeff]*[-=+@\uff1d\uff0b\uff0d\uff20])");

    private static final Pattern NUMBER = Pattern.compile("-?\\d+(\\.\\d+)?([eE][+-]?\\d+)?");

    private final @Nullable List<String> members;

    private final Consumer<String> notes;

    CsvDump() {
        this.members = null;
        this.notes = unused -> {};
    }

    /** Prints these members of the values instead of whole records. */
    CsvDump(List<String> members, Consumer<String> notes) {
        this.notes = notes;
        this.members = members;
    }

    @Override
    public byte[] heading() {
        return row(members == null ? COLUMNS : members);
    }

    @Override
    public byte[] bytes(ConsumerRecord<byte[], byte[]> record) {
        if (members != null) {
            return row(members.stream().map(name -> member(record, name)).toList());
        }
        return row(List.of(
                record.topic(),
                "" + record.partition(),
                "" + record.offset(),
                record.timestampMs() < 0
                        ? ""
                        : Instant.ofEpochMilli(record.timestampMs()).toString(),
                text(record.key()),
                text(record.value()),
                record.headers().isEmpty()
                        ? ""
                        : text(Json.write(
                                record.headers().stream().map(JsonLine::header).toList())),
                record.value() == null ? "true" : "",
                base64(record.key()),
                base64(record.value())));
    }

    private String member(ConsumerRecord<byte[], byte[]> record, String name) {
        try {
            return record.value() == null
                    ? ""
                    : text(JsonLine.text(
                            JsonValues.member(text(record.value()), name).orElseGet(() -> {
                                notes.accept("some values have no member '" + name + "'");
                                return "null";
                            })));
        } catch (DataException e) {
            throw new StoppedException(
                    ExitCode.INPUT,
                    "The value at offset " + record.offset() + " of " + record.topicPartition()
                            + " is not JSON, which --columns needs.",
                    e);
        }
    }

    private static String text(byte @Nullable [] bytes) {
        return bytes == null ? "" : Objects.requireNonNullElse(JsonLine.text(bytes), "");
    }

    private static String base64(byte @Nullable [] bytes) {
        return bytes == null || JsonLine.text(bytes) != null
                ? ""
                : Base64.getEncoder().encodeToString(bytes);
    }

    private static byte[] row(List<String> cells) {
        return cells.stream()
                .map(CsvDump::cell)
                .collect(Collectors.joining(",", "", "\r\n"))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static String cell(String text) {
        if (NUMBER.matcher(text).matches() || text.matches("\\w*")) {
            return text;
        }
        return '"' + (FORMULA.matcher(text).lookingAt() ? "'" : "") + text.replace("\"", "\"\"") + '"';
    }

    /** Removes the apostrophe that keeps a spreadsheet from running a cell as a formula. */
    static String unescaped(String cell) {
        return cell.startsWith("'") && FORMULA.matcher(cell).lookingAt() ? cell.substring(1) : cell;
    }

    /** Reads a row that has {@link #COLUMNS}. */
    static RecordInput.InputRecord read(String topic, Map<String, String> row) {
        UnaryOperator<String> cell = name -> unescaped(row.getOrDefault(name, ""));
        Function<String, byte[]> bytes = name -> cell.apply(name + "Base64").isEmpty()
                ? cell.apply(name).getBytes(StandardCharsets.UTF_8)
                : Base64.getDecoder().decode(cell.apply(name + "Base64"));
        byte[] key = bytes.apply("key");
        return new RecordInput.InputRecord(
                new ProducerRecord<>(
                        topic,
                        cell.apply("partition").isEmpty() ? null : Integer.valueOf(cell.apply("partition")),
                        cell.apply("timestamp").isEmpty() ? null : JsonLine.time(cell.apply("timestamp")),
                        key.length == 0 ? null : key,
                        Boolean.parseBoolean(cell.apply("tombstone")) ? null : bytes.apply("value"),
                        JsonLine.headers(cell.apply("headers").isEmpty() ? null : cell.apply("headers"))),
                cell.apply("topic"));
    }
}
