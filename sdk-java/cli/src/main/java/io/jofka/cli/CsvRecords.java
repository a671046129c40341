package io.jofka.cli;

import de.siegmar.fastcsv.reader.CsvParseException;
import de.siegmar.fastcsv.reader.CsvRecord;
import io.jofka.cli.RecordInput.InputRecord;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.json.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.SequenceInputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One record for each row of a CSV or TSV file: a JSON object with the names of the header, and the cells as strings. A
 * file of {@link CsvDump} gives its records back.
 */
final class CsvRecords implements RecordInput {
    private static final int SAMPLE_BYTES = 1 << 16;
    /** A row after the last one. The parser accepts a quote that is never closed, which would swallow it. */
    private static final String END = "\uffff";

    /** Spreadsheets with a decimal comma separate thousands with points, and cells with anything but commas. */
    private static final Pattern MAY_BE_GROUPED = Pattern.compile("\\s*-?[1-9]\\d{0,2}\\.\\d{3}\\s*");

    private static final Pattern DECIMAL_POINT =
            Pattern.compile("(?m)(^|[\\t|])-?\\d+\\.(\\d{1,2}|\\d{4,})(?=[\\t|\\r\\n])");
    private static final Pattern DECIMAL_COMMA = Pattern.compile("(?m)(^|[\\t|])\"?-?[\\d.]+,\\d+\"?(?=[\\t|\\r\\n])");

    private static final Pattern SHORTENED = Pattern.compile("\\d[.,]\\d{1,5}E\\+\\d\\d");

    private final boolean mayHaveGroupedNumbers;
    private final String topic;
    private final Options options;
    private final Consumer<String> notes;
    private final CsvLayout layout;
    private final Iterator<CsvRecord> rows;
    private List<String> names = List.of();
    private List<String> header = List.of();
    private long line;

    /** What the user has given; the rest is null. */
    record Options(
            @Nullable Character delimiter,
            @Nullable Integer headerLine,
            @Nullable List<String> columns,
            @Nullable String keyField,
            boolean hasQuotes,
            boolean rejectsAmbiguousNumbers,
            ColumnMapping mapping) {}

    CsvRecords(String topic, InputStream in, Options options, Consumer<String> notes) throws IOException {
        this.topic = topic;
        this.options = options;
        this.notes = notes;
        in.mark(SAMPLE_BYTES);
        String sample = new String(in.readNBytes(SAMPLE_BYTES), StandardCharsets.ISO_8859_1);
        in.reset();
        layout = CsvLayout.of(sample, options);
        mayHaveGroupedNumbers = layout.delimiter() == ';'
                || (layout.delimiter() != ','
                        && (!DECIMAL_POINT.matcher(sample).find()
                                || DECIMAL_COMMA.matcher(sample).find()));
        // one character for each byte, so that an invalid one is reported with its row
        InputStream end = new ByteArrayInputStream(("\n" + END).getBytes(StandardCharsets.UTF_8));
        rows = CsvLayout.reader(
                        layout.delimiter(),
                        options.hasQuotes(),
                        new InputStreamReader(new SequenceInputStream(in, end), StandardCharsets.ISO_8859_1))
                .iterator();
    }

    @Override
    public @Nullable InputRecord next() throws IOException {
        for (List<String> cells = row(); cells != null; cells = row()) {
            if (line < layout.headerLine() || cells.stream().allMatch(String::isBlank)) {
                continue;
            }
            if (names.isEmpty() && options.columns() != null) {
                name(options.columns());
            }
            if (names.isEmpty()) {
                readHeader(cells);
            } else if (cells.equals(header)) {
                notes.accept("rows that repeat the header are skipped");
            } else {
                return record(cells);
            }
        }
        if (names.isEmpty() && options.headerLine() != null) {
            line = 0;
            throw new IllegalArgumentException("the file ends before line " + options.headerLine());
        }
        return null;
    }

    private @Nullable List<String> row() throws IOException {
        try {
            if (!rows.hasNext()) {
                return null;
            }
            CsvRecord row = rows.next();
            line = row.getStartingLineNumber();
            List<String> cells = row.getFields().stream()
                    .map(cell -> Utf8.text(cell.getBytes(StandardCharsets.ISO_8859_1)))
                    .map(cell -> layout.isPadded() ? cell.strip() : cell)
                    .toList();
            if (cells.getLast().endsWith("\n" + END)) {
                throw new IllegalArgumentException("a quote is not closed; if quotes are text, add --no-quotes");
            }
            if (layout.delimiter() == '\t'
                    && cells.stream().anyMatch(cell -> cell.contains("\n") && cell.contains("\t"))) {
                notes.accept("a cell in quotes has line breaks and tabs; if quotes are text, add --no-quotes");
            }
            // joined files have byte order marks in the middle
            return cells.equals(List.of(END))
                    ? null
                    : Stream.concat(
                                    Stream.of(cells.getFirst().replace("\ufeff", "")),
                                    cells.stream().skip(1))
                            .toList();
        } catch (CsvParseException e) {
            line++;
            throw new IllegalArgumentException(
                    "the row is not valid CSV; a quote inside quotes is written twice. If quotes are text, add --no-quotes",
                    e);
        } catch (UncheckedIOException e) {
            throw new IOException(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        }
    }

    private void readHeader(List<String> cells) {
        header = cells;
        name(cells);
        if (line > 1 && options.headerLine() == null) {
            notes.accept("the header is in line " + line + ", with the columns " + String.join(", ", names)
                    + "; the lines above it are skipped");
        } else if (!layout.hasNumbers() && options.headerLine() == null && !names.equals(CsvDump.COLUMNS)) {
            notes.accept("the first row is taken for the header, with the columns " + String.join(", ", names));
        }
    }

    private void name(List<String> cells) {
        List<String> given = cells.stream()
                .map(cell -> cell.replaceAll("^[\\s\\p{Z}]+|[\\s\\p{Z}]+$", ""))
                .collect(Collectors.toCollection(ArrayList::new));
        while (given.size() > 1 && given.getLast().isEmpty()) {
            given.removeLast();
        }
        names = IntStream.range(0, given.size())
                .mapToObj(i -> given.get(i).isEmpty() ? "column" + (i + 1) : given.get(i))
                .toList();
        names.stream()
                .filter(name -> names.indexOf(name) != names.lastIndexOf(name))
                .findFirst()
                .ifPresent(name -> {
                    throw new IllegalArgumentException("two columns are named '" + name + "'");
                });
        options.mapping().check(names);
        if (options.keyField() != null && !names.contains(options.keyField())) {
            throw new IllegalArgumentException("there is no column '" + options.keyField()
                    + "' for the key; the columns are " + String.join(", ", names));
        }
    }

    private InputRecord record(List<String> cells) {
        if (!cells.stream().skip(names.size()).allMatch(String::isBlank)) {
            throw new IllegalArgumentException(
                    "the row has " + cells.size() + " cells, but there are " + names.size()
                            + " columns. A cell that contains the separator needs quotes; --delimiter and --header-line say what the table is");
        }
        if (cells.size() < names.size()) {
            notes.accept("some rows have fewer cells than the header; the missing ones are empty");
        }
        Map<String, String> row = new LinkedHashMap<>();
        for (int i = 0; i < names.size(); i++) {
            row.put(names.get(i), i < cells.size() ? cells.get(i) : "");
        }
        if (names.equals(CsvDump.COLUMNS)
                && options.keyField() == null
                && !options.mapping().isUsed()) {
            return CsvDump.read(topic, row);
        }
        if (cells.stream().anyMatch(cell -> !CsvDump.unescaped(cell).equals(cell))) {
            notes.accept(
                    "an apostrophe before =, +, - or @ marks text for spreadsheets, and is removed; write two to keep one");
            row.replaceAll((name, cell) -> CsvDump.unescaped(cell));
        }
        var fields = options.mapping().fields(row);
        if (options.rejectsAmbiguousNumbers() && mayHaveGroupedNumbers) {
            fields.forEach(CsvRecords::rejectIfGrouped);
        }
        String keyCell = row.getOrDefault(options.keyField(), "");
        String key = options.mapping().isNull(keyCell) ? "" : keyCell;
        if (key.isEmpty() && options.keyField() != null) {
            notes.accept("rows with an empty " + options.keyField() + " have no key");
        }
        if (SHORTENED.matcher(key).matches()) {
            notes.accept(
                    "some keys look like 1.23457E+15, as if a spreadsheet has rounded them; different rows may then share a key");
        }
        return new InputRecord(
                new ProducerRecord<>(
                        topic, key.isEmpty() ? null : key.getBytes(StandardCharsets.UTF_8), Json.write(fields)),
                null,
                true);
    }

    private static void rejectIfGrouped(String column, @Nullable Object cell) {
        if (cell instanceof String text && MAY_BE_GROUPED.matcher(text).matches()) {
            throw new IllegalArgumentException("the point of " + text.strip() + " in the column '" + column
                    + "' may separate thousands. Remove it, or add --decimal-point if it does not");
        }
    }

    @Override
    public long line() {
        return line;
    }
}
