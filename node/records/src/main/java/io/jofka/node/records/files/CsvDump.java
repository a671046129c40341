package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.batch.RecordHeader;
import io.jofka.node.rest.NumberParser;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.RecordPart;
import java.time.Instant;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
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
            "valueBase64",
            "partitionCount",
            "keySchemaGuid",
            "valueSchemaGuid");

    private CsvDump() {}

    /** A dump may lack the columns after those with the bytes. */
    static boolean isHeader(List<String> names) {
        return names.equals(COLUMNS) || names.equals(COLUMNS.subList(0, COLUMNS.indexOf("partitionCount")));
    }

    /**
     * Null for the cells without a value.
     *
     * @param text returns null for bytes that a cell cannot hold
     */
    static List<@Nullable String> cells(
            RecordContents contents, int partition, LogRecord record, Function<byte[], @Nullable String> text) {
        Optional<RecordContents.Content> key = contents.of(RecordPart.KEY, record);
        Optional<RecordContents.Content> value = contents.of(RecordPart.VALUE, record);
        String keyText = key.map(content -> text.apply(content.bytes())).orElse(null);
        String valueText = value.map(content -> text.apply(content.bytes())).orElse(null);
        return Arrays.<@Nullable String>asList(
                contents.topic(),
                Integer.toString(partition),
                Long.toString(record.offset()),
                time(record),
                keyText,
                valueText,
                headers(record),
                value.isEmpty() ? "true" : null,
                key.isEmpty() || keyText != null ? null : base64(key.get().bytes()),
                value.isEmpty() || valueText != null ? null : base64(value.get().bytes()),
                Integer.toString(contents.partitionCount()),
                key.flatMap(RecordContents.Content::guid).map(UUID::toString).orElse(null),
                value.flatMap(RecordContents.Content::guid).map(UUID::toString).orElse(null));
    }

    static @Nullable String time(LogRecord record) {
        return record.timestampMs() < 0
                ? null
                : Instant.ofEpochMilli(record.timestampMs()).toString();
    }

    static @Nullable String headers(LogRecord record) {
        return record.headers().isEmpty()
                ? null
                : new String(RawJson.bytes(JsonPrinter.headers(record, new JsonOut(0))), UTF_8);
    }

    static String base64(byte[] bytes) {
        return Base64.getEncoder().encodeToString(bytes);
    }

    /** Reads a row below a header of a dump. */
    static FileRecord read(CsvTable.Row row, Notes notes) {
        UnaryOperator<String> cell =
                name -> COLUMNS.indexOf(name) < row.cells().size() ? row.text(COLUMNS.indexOf(name)) : "";
        Function<String, FileRecord.Part> part = name -> FileRecord.Part.stored(
                cell.apply(name + "Base64").isEmpty()
                        ? cell.apply(name).getBytes(UTF_8)
                        : JsonDump.base64(name + "Base64", cell.apply(name + "Base64")),
                DumpSchemas.guid(cell.apply(name + "SchemaGuid")));
        FileRecord.Part none = FileRecord.Part.stored(null, null);
        int key = COLUMNS.indexOf("key");
        if (row.cells().size() == COLUMNS.size()) {
            // only with these columns has the writer marked text that looks rounded
            row.doubtIfRounded(key, notes);
        }
        boolean hasKey = row.isMarkedAsText(key) || !(cell.apply("key") + cell.apply("keyBase64")).isEmpty();
        return new FileRecord(
                hasKey ? part.apply("key") : none,
                isTombstone("tombstone", cell.apply("tombstone"), cell.apply("value") + cell.apply("valueBase64"))
                        ? none
                        : part.apply("value"),
                headers(cell.apply("headers")),
                number("partition", cell.apply("partition"), -1),
                timeMs(cell.apply("timestamp")),
                number("partitionCount", cell.apply("partitionCount"), FileRecord.UNKNOWN_COUNT));
    }

    /** Reads the cell that marks a tombstone, which a spreadsheet may have translated. */
    static boolean isTombstone(String name, String cell, String value) {
        boolean isMarked = !cell.isBlank()
                && CellReader.truth(cell.strip())
                        .orElseThrow(() -> new InvalidFile("'" + name + "' must be true, false or empty."));
        InvalidFile.throwIf(isMarked && !value.isEmpty(), "A tombstone cannot have a value. Empty one of the cells.");
        return isMarked;
    }

    static List<RecordHeader> headers(String cell) {
        return JsonDump.headers(cell.isEmpty() ? null : RawJson.value(cell.getBytes(UTF_8)));
    }

    static long timeMs(String cell) {
        return cell.isEmpty() ? -1 : JsonDump.timeMs(cell);
    }

    static int number(String name, String cell, int ifEmpty) {
        if (cell.isEmpty()) {
            return ifEmpty;
        }
        long number = NumberParser.parseLong(cell).orElse(-1);
        InvalidFile.throwIf(number < 0 || number > Integer.MAX_VALUE, "'" + name + "' must be an integer.");
        return (int) number;
    }
}
