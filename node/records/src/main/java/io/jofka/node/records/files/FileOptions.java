package io.jofka.node.records.files;

import io.jofka.api.ParsedTime;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.MediaTypes;
import java.nio.charset.Charset;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The parameters that say how to read a file. Those that are not given are null.
 *
 * @param format the one that is given or that other parameters imply
 * @param guess finds it otherwise
 * @param isEdit whether the file is an edit of one stored record
 * @param emptyDeletes whether empty values are tombstones
 * @param firstLine the number of the first line, which is above 1 for the later parts of a stream
 */
record FileOptions(
        @Nullable FileFormat format,
        FormatGuess guess,
        boolean isEdit,
        boolean emptyDeletes,
        @Nullable Charset encoding,
        @Nullable String keySeparator,
        @Nullable String keyField,
        Table table,
        ColumnMapping mapping,
        Notation notation,
        long firstLine) {
    private static final List<String> OF_TABLES =
            List.of("delimiter", "headerLine", "columns", "quotes", "rename", "drop", "null");
    private static final List<String> OF_CELLS = List.of("decimalSeparator", "dateOrder", "timeZone");

    static final String TOMBSTONES_RULE =
            "is only for the formats lines, json and whole, and for tables with the column _value";

    /** Where the table is in a CSV file. */
    record Table(
            @Nullable Character delimiter,
            @Nullable Integer headerLine,
            @Nullable List<String> columns,
            boolean hasQuotes) {}

    /** How cells have numbers and times, and whether the request has only a part of a stream. */
    record Notation(
            NumberCells.@Nullable Separator decimalSeparator,
            ParsedTime.@Nullable Order dateOrder,
            @Nullable ZoneId timeZone,
            boolean isPart) {}

    /** Throws a problem for parameters that are invalid or would have no effect. */
    static FileOptions of(Parameters params, String mediaType) {
        String given = params.choice("format", "auto", "auto", "lines", "csv", "tsv", "values", "json", "whole");
        FileFormat format =
                given.equals("auto") ? implied(params, mediaType) : FileFormat.valueOf(given.toUpperCase(Locale.ROOT));
        rejectIf(params, "maxRecords", !params.flag("dryRun").orElse(false), "is only for a dry run", "dryRun=true");
        if (format != null) {
            check(params, format);
        }
        return new FileOptions(
                format,
                new FormatGuess(params, mediaType),
                params.has("original"),
                params.flag("tombstones").orElse(false),
                parse(params, "encoding", Charset::forName, "an encoding such as windows-1252"),
                params.text("keySeparator", 1_000)
                        .map(text -> text.replace("\\t", "\t").replace("\\0", "\0"))
                        .orElse(null),
                params.text("keyField", 1_000).orElse(null),
                new Table(
                        params.text("delimiter")
                                .map(text -> text.replace("\\t", "\t").charAt(0))
                                .or(() -> Optional.of('\t').filter(_ -> format == FileFormat.TSV))
                                .orElse(null),
                        params.has("headerLine") ? params.integer("headerLine", 1, Integer.MAX_VALUE, 1) : null,
                        params.text("columns", 8_192)
                                .map(text -> List.of(text.split(",", -1)))
                                .orElse(null),
                        params.flag("quotes").orElse(true)),
                ColumnMapping.of(params),
                new Notation(
                        parse(
                                params,
                                "decimalSeparator",
                                text -> NumberCells.Separator.valueOf(text.toUpperCase(Locale.ROOT)),
                                "point or comma"),
                        parse(
                                params,
                                "dateOrder",
                                text -> ParsedTime.Order.valueOf(text.toUpperCase(Locale.ROOT)),
                                "dmy, mdy or ymd"),
                        parse(params, "timeZone", ZoneId::of, "a zone such as UTC, Europe/Berlin or +01:00"),
                        !params.text("part").orElse("whole").equals("whole")),
                params.integer("firstLine", 1, Long.MAX_VALUE / 2, 1L));
    }

    private static @Nullable FileFormat implied(Parameters params, String mediaType) {
        if (mediaType.equals("text/tab-separated-values")) {
            return FileFormat.TSV;
        } else if (mediaType.equals(MediaTypes.CSV) || OF_TABLES.stream().anyMatch(params::has)) {
            return FileFormat.CSV;
        } else if (params.has("keySeparator")) {
            return FileFormat.LINES;
        }
        return null;
    }

    private static <T> @Nullable T parse(Parameters params, String name, Function<String, T> parser, String expected) {
        try {
            return params.text(name).map(parser).orElse(null);
        } catch (IllegalArgumentException | DateTimeException unknown) {
            throw invalid(name, "It must be " + expected + ".");
        }
    }

    /** Throws a problem for a parameter that this format does not have. */
    static void check(Parameters params, FileFormat format) {
        boolean isDump = format == FileFormat.JSON;
        boolean hasKeys = params.has("keySeparator") || params.has("keyField");
        rejectIf(
                params,
                "keySeparator",
                format != FileFormat.LINES,
                "is only for the format lines; other formats have the key in a column or member",
                "keyField");
        rejectIf(params, "keySeparator", params.text("keySeparator").orElse("").isEmpty(), "must not be empty");
        rejectIf(
                params,
                "keyField",
                !format.isTable() && format != FileFormat.VALUES,
                "is only for the formats csv, tsv and values");
        OF_TABLES.forEach(name -> rejectIf(params, name, !format.isTable(), "is only for the formats csv and tsv"));
        OF_CELLS.forEach(name ->
                rejectIf(params, name, isDump || format == FileFormat.WHOLE, "is not for the formats json and whole"));
        rejectIf(params, "delimiter", format != FileFormat.CSV, "is only for the format csv");
        rejectIf(
                params,
                "delimiter",
                !params.text("delimiter").orElse("").matches("\\\\t|[\\t -!#-~]"),
                "must be one ASCII character other than a quote, or \\t");
        rejectIf(
                params,
                "columns",
                params.has("headerLine"),
                "is for files without a header, so it excludes a header line");
        rejectIf(
                params,
                "encoding",
                format == FileFormat.WHOLE,
                "is not for the format whole, which stores the bytes unchanged");
        rejectIf(params, "key", hasKeys, "is for records without keys, so it excludes a key separator and a key field");
        rejectIf(params, "tombstones", format == FileFormat.VALUES, TOMBSTONES_RULE);
        rejectIf(
                params,
                "repartition",
                params.has("partition") || hasKeys || (!isDump && format != FileFormat.CSV),
                "is only for dumps, in the formats json and csv, and excludes a partition and a key field");
        Stream.of("valueSchemaId", "valueMessage", "original")
                .forEach(name -> rejectIf(
                        params, name, isDump, "is not for the format json, whose records have their own schemas"));
    }

    private static void rejectIf(Parameters params, String name, boolean isWrong, String rule, String... suggestions) {
        if (isWrong && params.has(name)) {
            throw invalid(name, "It " + rule + ".").suggest(suggestions);
        }
    }

    /** Only the detail has the name, so that a client can show the rule beside its own option or control. */
    static ProblemException invalid(String name, String rule) {
        return new ProblemException(
                ProblemException.parameter(name, rule).problem().detail("Invalid parameter '" + name + "': " + rule));
    }
}
