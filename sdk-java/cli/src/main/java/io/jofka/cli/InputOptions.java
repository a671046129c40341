package io.jofka.cli;

import java.io.IOException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The options of {@code produce} that say how to read its input. */
final class InputOptions {
    private static final Pattern SEVERAL_LINES_OF_JSON =
            Pattern.compile("\\s*(\\[\\s*\\{.*,\\h*\\R\\s*[{\"]|\\[\\h*\\R\\s*[{\"\\[\\d]|(\\[\\h*)?\\{\\h*\\R\\s*\")");

    /** How records are read from the input. */
    enum Format {
        lines,
        json,
        values,
        csv,
        tsv,
        whole
    }

    @Option(
            names = {"-f", "--format"},
            paramLabel = "FORMAT",
            description =
                    "lines (default): one value per line; csv or tsv: one JSON object per row; values: one per JSON value or element of an array; json: records with key, value, headers, partition and timestamp, as consume, REST and kcat -J print them; whole: one record per file.")
    private @Nullable Format format;

    @Option(
            names = {"-K", "--key-separator"},
            paramLabel = "TEXT",
            description = "Separates the key from the value in each line; \\t is a tab.")
    private @Nullable String separator;

    @Option(
            names = "--key-field",
            paramLabel = "NAME",
            description = "Column, or member of each JSON value, that is the key.")
    private @Nullable String keyField;

    @Option(
            names = "--delimiter",
            paramLabel = "CHARACTER",
            description = "Separates the cells of CSV; default: comma, semicolon, tab or |, as found.")
    private @Nullable String delimiter;

    @Option(
            names = "--header-line",
            paramLabel = "N",
            description = "Line with the header of CSV; default: the first row that is as wide as the table.")
    private @Nullable Integer headerLine;

    @Option(
            names = "--columns",
            paramLabel = "NAME",
            split = ",",
            description = "Names of the columns of CSV without a header.")
    private @Nullable List<String> columns;

    @Option(
            names = "--encoding",
            paramLabel = "NAME",
            description =
                    "Encoding of the input, such as windows-1252; default: UTF-8, or what a byte order mark says.")
    private @Nullable Charset encoding;

    @Option(names = "--no-quotes", description = "Quotes in CSV or TSV are text, as many programs write TSV.")
    private boolean withoutQuotes;

    @Option(
            names = "--decimal-point",
            description = "For a typed topic: the point in 1.250 does not separate thousands.")
    private boolean hasDecimalPoints;

    @Mixin
    private ColumnMapping mapping = new ColumnMapping();

    /** The format that is given or that other options imply; null if the content decides. */
    @Nullable
    Format format(String name) {
        if (format != null) {
            return format;
        }
        if (delimiter != null
                || headerLine != null
                || columns != null
                || withoutQuotes
                || hasDecimalPoints
                || mapping.isUsed()) {
            return Format.csv;
        }
        return keyField == null ? null : isTable(name) ? Format.csv : Format.values;
    }

    private static boolean isTable(String name) {
        return name.toLowerCase(Locale.ROOT).matches(".*\\.[ct]sv(\\.gz)?");
    }

    boolean hasKeys() {
        return separator != null || keyField != null;
    }

    /** Rejects options that would have no effect. */
    void check() {
        Format used = Objects.requireNonNullElse(format(""), Format.lines);
        boolean isTable = used == Format.csv || used == Format.tsv;
        Usage.rejectIf(
                separator != null && used != Format.lines,
                "--key-separator is only for --format lines; --key-field names a column or a member");
        Usage.rejectIf(
                keyField != null && !isTable && used != Format.values,
                "--key-field is only for --format csv, tsv and values");
        Usage.rejectIf(
                (headerLine != null || columns != null || withoutQuotes) && !isTable,
                "--header-line, --columns and --no-quotes are only for --format csv and tsv");
        Usage.rejectIf(mapping.isUsed() && !isTable, "--rename, --drop and --null are only for --format csv and tsv");
        Usage.rejectIf(hasDecimalPoints && !isTable, "--decimal-point is only for --format csv and tsv");
        Usage.rejectIf(delimiter != null && used != Format.csv, "--delimiter is only for --format csv");
        Usage.rejectIf(
                headerLine != null && columns != null,
                "--columns is for files without a header, so it excludes --header-line");
        Usage.rejectIf(headerLine != null && headerLine < 1, "--header-line must be at least 1");
        Usage.rejectIf(
                encoding != null && used == Format.whole,
                "--format whole stores the bytes unchanged, so it excludes --encoding");
        Usage.rejectIf(
                delimiter != null && !delimiter.matches("\\\\t|[\\t -!#-~]"),
                "--delimiter must be one ASCII character other than a quote, or \\t");
        Usage.rejectIf(separator != null && separator.isEmpty(), "the key separator must not be empty");
    }

    /** Throws if the content cannot be of this format. Not for {@link Format#whole}. */
    RecordInput open(String topic, boolean isTyped, InputFile file, Consumer<String> notes) throws IOException {
        Format given = format(file.name());
        file.decode(encoding);
        file.requireText(given == Format.lines || separator != null);
        Format used = given != null ? given : separator != null ? Format.lines : guess(file, notes);
        return switch (used) {
            case lines, whole -> new LineRecords(file.stream(), new RecordParser(topic, separator, notes), notes);
            case json -> new JsonRecords(topic, file.stream(), notes);
            case values -> new JsonValues(topic, file.stream(), keyField);
            case csv, tsv -> {
                String cells = used == Format.tsv ? "\t" : delimiter;
                yield new CsvRecords(
                        topic,
                        file.stream(),
                        new CsvRecords.Options(
                                cells == null
                                        ? null
                                        : cells.replace("\\t", "\t").charAt(0),
                                headerLine,
                                columns,
                                keyField,
                                !withoutQuotes,
                                isTyped && !hasDecimalPoints,
                                mapping),
                        notes);
            }
        };
    }

    /** Detects multi-line JSON. Anything else is read as lines, with a warning if it looks like another format. */
    private static Format guess(InputFile file, Consumer<String> notes) throws IOException {
        String start = file.sample();
        if (SEVERAL_LINES_OF_JSON.matcher(start).lookingAt()) {
            notes.accept(
                    "it is read as JSON, with one record for each value or element; for a dump of records use --format json");
            return Format.values;
        }
        String first = start.lines().findFirst().orElse("");
        if (isTable(file.name()) || first.equals(String.join(",", CsvDump.COLUMNS))) {
            notes.accept("each line is stored as it is, also the header; --format csv reads rows");
        } else if (first.matches("\\s*\\[\\s*\\{.*") && start.strip().lines().count() == 1) {
            notes.accept("the array is stored as one record; --format values stores its elements");
        } else if (first.startsWith("{") && first.contains("\"partition\":") && first.contains("\"offset\":")) {
            notes.accept("each line is stored as a value; --format json restores the records of a dump");
        }
        return Format.lines;
    }
}
