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
import java.nio.ByteBuffer;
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
    /** A member of the value with such a name takes precedence. */
    static final List<String> PROPERTIES =
            List.of("_timestamp", "_partition", "_offset", "_key", "_value", "_headers", "_topic");

    private static final HeaderName MISSING_COLUMNS = HeaderNames.create("Jofka-Missing-Columns");

    /** Avro and Protobuf are often valid UTF-8, but a spreadsheet cannot hold their control characters. */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}&&[^\\t\\r\\n]]");

    private final RecordContents contents;
    private final boolean hasHeading;
    private final boolean isForSpreadsheet;
    private final Set<Integer> missing = new TreeSet<>();

    /** Null for a dump. */
    private final @Nullable List<String> columns;

    CsvPrinter(RecordContents contents, @Nullable List<String> columns, boolean hasHeading, boolean isForSpreadsheet) {
        this.contents = contents;
        this.columns = columns;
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
            row(
                    isForSpreadsheet ? "\ufeff" : "",
                    Objects.requireNonNullElse(columns, CsvDump.COLUMNS).stream()
                            .map(CsvCells::escape)
                            .toList(),
                    out);
        }
    }

    @Override
    public void print(int partition, LogRecord record, JsonOut out) {
        if (columns == null) {
            row(
                    "",
                    CsvDump.cells(contents.topic(), partition, record, data -> text(JsonPrinter.array(data))).stream()
                            .map(cell -> escape(cell, false))
                            .toList(),
                    out);
            return;
        }
        Optional<RecordContents.Content> value = contents.of(RecordPart.VALUE, record);
        Map<String, byte[]> members = value.map(content -> members(content.bytes(), partition, record))
                .orElse(Map.of());
        List<String> cells = new ArrayList<>(columns.size());
        for (String name : columns) {
            Optional<byte[]> member = RawJson.member(members, name);
            if (member.isEmpty() && value.isPresent() && !PROPERTIES.contains(name)) {
                missing.add(cells.size());
            }
            cells.add(member.map(this::json).orElseGet(() -> property(name, partition, record, value)));
        }
        row("", cells, out);
    }

    private Map<String, byte[]> members(byte[] value, int partition, LogRecord record) {
        try {
            return RawJson.members(value);
        } catch (InvalidFile notJson) {
            List<String> names = Objects.requireNonNull(columns);
            if (names.contains("_value") || PROPERTIES.containsAll(names)) {
                return Map.of();
            }
            throw new ProblemException(
                    Fault.INVALID_RECORD,
                    "The value at offset " + record.offset() + " of " + contents.topic() + "-" + partition
                            + " is not JSON, so it has no members for these columns. The column _value shows any value.");
        }
    }

    private String property(String name, int partition, LogRecord record, Optional<RecordContents.Content> value) {
        return switch (name) {
            case "_timestamp" -> escape(CsvDump.time(record), false);
            case "_partition" -> Integer.toString(partition);
            case "_offset" -> Long.toString(record.offset());
            case "_key" -> contents.of(RecordPart.KEY, record).map(this::whole).orElse("");
            case "_value" -> value.map(this::whole).orElse("");
            case "_headers" -> escape(CsvDump.headers(record), false);
            case "_topic" -> escape(contents.topic(), false);
            default -> "";
        };
    }

    private String whole(RecordContents.Content content) {
        if (content.isDecoded()) {
            return json(content.bytes());
        }
        String text = text(content.bytes());
        return escape(
                text != null && !CONTROL.matcher(text).find()
                        ? text
                        : "base64:" + CsvDump.base64(ByteBuffer.wrap(content.bytes())),
                false);
    }

    private String json(byte[] member) {
        byte[] text = RawJson.text(JsonText.replaceUnpairedSurrogates(member, 0, member.length));
        return text == null ? "" : escape(new String(text, UTF_8), member[0] != '"');
    }

    /** Null for bytes that a cell cannot hold. */
    private @Nullable String text(byte[] bytes) {
        String text = Utf8.isValid(bytes, 0, bytes.length) ? new String(bytes, UTF_8) : null;
        return text != null && isForSpreadsheet && CONTROL.matcher(text).find() ? null : text;
    }

    private String escape(String text, boolean isNumber) {
        return isForSpreadsheet ? CsvCells.escapeForSpreadsheet(text, isNumber) : CsvCells.escape(text);
    }

    private static void row(String prefix, List<String> cells, JsonOut out) {
        byte[] bytes = (prefix + String.join(",", cells) + "\r\n").getBytes(UTF_8);
        out.raw(bytes, 0, bytes.length);
    }
}
