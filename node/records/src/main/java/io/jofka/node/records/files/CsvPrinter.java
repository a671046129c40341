package io.jofka.node.records.files;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.LogRecord;
import io.jofka.api.fault.Fault;
import io.jofka.api.json.JsonText;
import io.jofka.api.json.Utf8;
import io.jofka.node.records.read.RecordPrinter;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.RecordPart;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints each record as a row: as a {@link CsvDump}, or with members of its value and its own properties as columns. */
final class CsvPrinter implements RecordPrinter {
    private static final HeaderName MISSING_COLUMNS = HeaderNames.create("Jofka-Missing-Columns");

    /** Avro and Protobuf are often valid UTF-8, but a spreadsheet cannot hold their control characters. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t\\r\\n]]");

    private static final Pattern PLAIN_NAME = Pattern.compile("[\\p{L}_]([\\p{L}\\w. -]*[\\p{L}\\w])?");

    private final RecordContents contents;
    private final boolean hasHeading;
    private final boolean isForSpreadsheet;
    private final Set<Integer> missing = new TreeSet<>();

    /** Null for a dump. */
    private final @Nullable List<String> columns;

    private final List<String> namesAsCells;

    CsvPrinter(RecordContents contents, @Nullable List<String> columns, boolean hasHeading, boolean isForSpreadsheet) {
        this.contents = contents;
        this.columns = columns;
        this.namesAsCells = Objects.requireNonNullElse(columns, CsvDump.COLUMNS).stream()
                .map(CsvCells::escape)
                .toList();
        this.hasHeading = hasHeading;
        this.isForSpreadsheet = isForSpreadsheet;
    }

    @Override
    public void setHeaders(ServerResponse response) {
        SaveRoute.setFileHeaders(response, MediaTypes.CSV + "; charset=utf-8", contents.topic() + ".csv");
        if (!missing.isEmpty()) {
            response.header(
                    MISSING_COLUMNS, missing.stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
    }

    /** Excel takes a file for UTF-8 only if it has a byte order mark. */
    @Override
    public void heading(JsonOut out) {
        if (hasHeading) {
            List<String> cells = new ArrayList<>(namesAsCells);
            // if all names had quotes, those of other cells would mean nothing to a load
            if (columns != null && cells.stream().allMatch(cell -> cell.startsWith("\""))) {
                columns.stream()
                        .filter(PLAIN_NAME.asMatchPredicate())
                        .findFirst()
                        .ifPresent(name -> cells.set(columns.indexOf(name), name));
            }
            row(isForSpreadsheet ? "\ufeff" : "", cells, out);
        }
    }

    @Override
    public void print(int partition, LogRecord record, JsonOut out) {
        if (columns == null) {
            row(
                    "",
                    CsvDump.cells(contents, partition, record, this::text).stream()
                            .map(cell -> escape(cell, false))
                            .toList(),
                    out);
            return;
        }
        Optional<RecordContents.Content> key = columns.contains(PropertyColumns.KEY) || columns.contains("_keySchema")
                ? contents.of(RecordPart.KEY, record)
                : Optional.empty();
        Optional<RecordContents.Content> value = contents.of(RecordPart.VALUE, record);
        boolean hasWholeValue = columns.contains(PropertyColumns.VALUE);
        Map<String, byte[]> members = value.map(content -> members(content.bytes(), partition, record))
                .orElse(Map.of());
        List<String> cells = new ArrayList<>(columns.size());
        for (String name : columns) {
            boolean isProperty = PropertyColumns.isProperty(name);
            // a member with the name of a property takes precedence, unless the whole value shows it
            Optional<byte[]> member = isProperty && hasWholeValue ? Optional.empty() : RawJson.member(members, name);
            if (member.isEmpty() && value.isPresent() && !isProperty) {
                missing.add(cells.size());
            }
            cells.add(member.map(this::json).orElseGet(() -> property(name, partition, record, key, value)));
        }
        // a load skips empty rows, and those that repeat the header
        if (cells.stream().allMatch(String::isEmpty)) {
            cells.set(0, CsvCells.ROW_OF_NULLS);
        } else if (cells.equals(namesAsCells)) {
            cells.replaceAll(cell -> cell.startsWith("\"") ? cell : '"' + cell + '"');
        }
        row("", cells, out);
    }

    private Map<String, byte[]> members(byte[] value, int partition, LogRecord record) {
        try {
            return RawJson.members(value);
        } catch (InvalidFile notJson) {
            List<String> names = Objects.requireNonNull(columns);
            if (names.contains(PropertyColumns.VALUE) || names.stream().allMatch(PropertyColumns::isProperty)) {
                return Map.of();
            }
            throw new ProblemException(
                    Fault.INVALID_RECORD,
                    "The value at offset " + record.offset() + " of " + contents.topic() + "-" + partition
                            + " is not JSON, so it has no members for these columns. The column _value shows any value.");
        }
    }

    private String property(
            String name,
            int partition,
            LogRecord record,
            Optional<RecordContents.Content> key,
            Optional<RecordContents.Content> value) {
        return switch (name) {
            case "_timestamp" -> escape(CsvDump.time(record), false);
            case "_partition" -> Integer.toString(partition);
            case "_offset" -> Long.toString(record.offset());
            case "_key" -> key.map(this::whole).orElse("");
            case "_value" -> value.map(this::whole).orElse("");
            case "_headers" -> escape(CsvDump.headers(record), false);
            case "_topic" -> escape(contents.topic(), false);
            case "_partitionCount" -> Integer.toString(contents.partitionCount());
            case "_keySchema" -> key.map(PropertyColumns::schemaCell).orElse("");
            case "_valueSchema" -> value.map(PropertyColumns::schemaCell).orElse("");
            case "_tombstone" -> value.isEmpty() ? "true" : "";
            default -> "";
        };
    }

    private String whole(RecordContents.Content content) {
        if (content.isDecoded()) {
            return json(content.bytes());
        }
        String text = text(content.bytes());
        // a spreadsheet saves empty text as it saves null
        boolean isShown = text != null
                && !CONTROL.matcher(text).find()
                && !text.startsWith(PropertyColumns.BASE64)
                && !(isForSpreadsheet && text.isEmpty());
        return escape(isShown ? text : PropertyColumns.BASE64 + CsvDump.base64(content.bytes()), false);
    }

    private String json(byte[] member) {
        return RawJson.isNull(member) ? "" : escape(textOf(member), member[0] != '"');
    }

    /** What the cell of a JSON value shows. */
    static String textOf(byte[] member) {
        byte[] text = RawJson.text(JsonText.replaceUnpairedSurrogates(member, 0, member.length));
        return text == null ? "" : new String(text, UTF_8);
    }

    /** Null for bytes that a cell cannot hold. */
    private @Nullable String text(byte[] bytes) {
        String text = Utf8.isValid(bytes, 0, bytes.length) ? new String(bytes, UTF_8) : null;
        return text != null && isForSpreadsheet && CONTROL.matcher(text).find() ? null : text;
    }

    private String escape(@Nullable String text, boolean isNumber) {
        if (text == null) {
            return "";
        }
        return isForSpreadsheet ? CsvCells.escapeForSpreadsheet(text, isNumber) : CsvCells.escape(text);
    }

    private static void row(String prefix, List<String> cells, JsonOut out) {
        byte[] bytes = (prefix + String.join(",", cells) + "\r\n").getBytes(UTF_8);
        out.raw(bytes, 0, bytes.length);
    }
}
