package io.jofka.cli;

import io.jofka.api.batch.Compression;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.http.HttpRequest;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code produce}. Each is a parameter of the node's operation, which has the rules for all of them. */
final class LoadOptions {
    /** How records are read from the input. */
    enum Format {
        auto,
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
                    "auto (default): what the name and the content show; lines: one value per line; csv or tsv: one JSON object per row; values: one per JSON value or element of an array; json: records with key, value, headers, partition and timestamp, as consume, REST and kcat -J print them; whole: one record per file.")
    private @Nullable Format format;

    @Option(
            names = {"-K", "--key-separator"},
            paramLabel = "TEXT",
            description = "Separates the key from the value in each line; \\t is a tab.")
    private @Nullable String keySeparator;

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
    private @Nullable String encoding;

    @Option(names = "--no-quotes", description = "Quotes in CSV or TSV are text, as many programs write TSV.")
    private boolean withoutQuotes;

    @Option(
            names = "--decimal-separator",
            paramLabel = "point|comma",
            description = "For a typed topic: whether 1.250 or 1,250 is 1.25; default: as the other numbers show.")
    private @Nullable String decimalSeparator;

    @Option(names = "--decimal-point", description = "The same as --decimal-separator point.")
    private boolean hasDecimalPoints;

    @Option(
            names = "--date-order",
            paramLabel = "dmy|mdy|ymd",
            description = "For a typed topic: what 01/02/2026 means; default: as the other dates show.")
    private @Nullable String dateOrder;

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description = "For a typed topic: the zone of times without an offset, such as UTC or Europe/Berlin.")
    private @Nullable String timeZone;

    @Option(
            names = "--rename",
            paramLabel = "COLUMN=FIELD",
            description = "Store a column of CSV under another name; can be repeated.")
    private List<String> renames = List.of();

    @Option(
            names = "--drop",
            paramLabel = "COLUMN",
            description = "Leave a column of CSV out of the value; can be repeated.")
    private List<String> dropped = List.of();

    @Option(
            names = "--null",
            paramLabel = "TEXT",
            description = "Cells of CSV with this text, such as NULL, have no value; can be repeated.")
    private List<String> nulls = List.of();

    @Option(names = "--repartition", description = "Let the keys of a dump choose their partitions.")
    private boolean repartitions;

    @Option(names = "--no-repartition", description = "Keep the partition numbers of a dump.")
    private boolean keepsPartitions;

    @Option(
            names = "--accept-doubtful",
            description =
                    "Load what looks damaged or like no record: short rows, totals, rounded ids, a table without rows, a dump that ends early.")
    private boolean acceptsDoubtful;

    @Option(
            names = {"-k", "--key"},
            paramLabel = "KEY",
            description = "Key for records that have none.")
    private @Nullable String key;

    @Option(
            names = {"-p", "--partition"},
            paramLabel = "N",
            description = "Send to this partition; by default, it depends on the key.")
    private @Nullable Integer partition;

    @Option(
            names = {"-H", "--header"},
            paramLabel = "NAME=VALUE",
            description = "Add this header to all records; can be repeated.")
    private List<String> headers = List.of();

    @Option(names = "--tombstones", description = "Send empty values as tombstones, which delete their keys.")
    private boolean tombstones;

    @Option(names = "--acks", paramLabel = "all|leader|none", description = "Replicas that must acknowledge a record.")
    private ProducerConfig.Acks acks = ProducerConfig.Acks.ALL;

    @Option(
            names = {"-z", "--compression"},
            paramLabel = "CODEC",
            description = "none, gzip, snappy, lz4 or zstd.")
    private @Nullable Compression compression;

    @Option(
            names = "--schema-id",
            paramLabel = "ID",
            description =
                    "Encode the values with this schema. Default for a topic with a subject: the newest version that keeps their meaning.")
    private @Nullable Integer schemaId;

    @Option(
            names = "--message",
            paramLabel = "NAME",
            description =
                    "Protobuf message of the values, if several fit. Selects the subject if subjects are named after records.")
    private @Nullable String message;

    @Option(
            names = "--raw",
            description =
                    "Store keys and values as they are, although the topic has a subject. It must not require a schema.")
    private boolean isRaw;

    @Option(
            names = "--original",
            paramLabel = "[TOPIC:]PARTITION:OFFSET",
            description =
                    "The input is an edit of this record, and keeps its schema, message, key, headers and partition.")
    private @Nullable String original;

    /** Whether the node can tell a repeated request from a new one. */
    boolean isIdempotent() {
        return acks == ProducerConfig.Acks.ALL;
    }

    /** @param found the format that the node has found in an earlier part of the input */
    String query(Optional<String> found) {
        Usage.rejectIf(hasDecimalPoints && decimalSeparator != null, "--decimal-point excludes --decimal-separator");
        Usage.rejectIf(repartitions && keepsPartitions, "--repartition excludes --no-repartition");
        StringJoiner query = new StringJoiner("&");
        BiConsumer<String, @Nullable Object> add = (name, value) -> {
            if (value != null) {
                query.add(name + "=" + HttpRequest.encoded(value.toString()));
            }
        };
        add.accept("format", found.isPresent() ? found.get() : format == null && hasDecimalPoints ? "csv" : format);
        add.accept("keySeparator", keySeparator);
        add.accept("keyField", keyField);
        add.accept("delimiter", delimiter);
        add.accept("headerLine", headerLine);
        add.accept("columns", columns == null ? null : String.join(",", columns));
        add.accept("encoding", encoding);
        add.accept("quotes", withoutQuotes ? "false" : null);
        add.accept("decimalSeparator", hasDecimalPoints ? "point" : decimalSeparator);
        add.accept("dateOrder", dateOrder);
        add.accept("timeZone", timeZone);
        renames.forEach(pair -> add.accept("rename", pair));
        dropped.forEach(column -> add.accept("drop", column));
        nulls.forEach(text -> add.accept("null", text));
        add.accept("repartition", repartitions ? "true" : keepsPartitions ? "false" : null);
        add.accept("acceptDoubtful", acceptsDoubtful ? "true" : null);
        add.accept("key", key);
        add.accept("partition", partition);
        headers.forEach(pair -> add.accept("header", pair));
        add.accept("tombstones", tombstones ? "true" : null);
        add.accept(
                "acks",
                switch (acks) {
                    case ALL -> "all";
                    case LEADER -> "1";
                    case NONE -> "0";
                });
        add.accept(
                "compression", compression == null ? null : compression.name().toLowerCase(Locale.ROOT));
        add.accept("valueSchemaId", schemaId);
        add.accept("valueMessage", message);
        add.accept("encode", isRaw ? "false" : null);
        add.accept("original", original);
        return query.toString();
    }
}
