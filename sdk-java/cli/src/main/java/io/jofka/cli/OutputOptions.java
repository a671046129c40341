package io.jofka.cli;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.http.HttpRequest;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that say how to print records. */
final class OutputOptions {
    @Option(
            names = {"-f", "--format"},
            paramLabel = "FORMAT",
            description =
                    "value (default); json or csv: whole records, with the stored bytes; or a template with %%t topic, %%p partition, %%o offset, "
                            + "%%T timestamp in ms, %%d time, %%k key, %%s value, %%K key size, %%S value size, %%h headers, "
                            + "\\n and \\t.")
    private @Nullable String format;

    @Option(
            names = "--columns",
            paramLabel = "NAME",
            split = ",",
            description =
                    "Print these members of JSON values as CSV; also _timestamp, _partition, _offset, _key, _value, _headers, _topic, _partitionCount, _keySchema, _valueSchema and _tombstone.")
    private @Nullable List<String> columns;

    @Option(names = "--raw", description = "Print keys and values with a schema as they are stored, not as plain JSON.")
    private boolean isRaw;

    @Option(
            names = "--spreadsheet",
            description =
                    "Write CSV with a byte order mark, and so that a spreadsheet keeps cells such as 007 as text.")
    private boolean isForSpreadsheet;

    /**
     * @param decodesJson whether {@code --output json} has plain JSON instead of the stored bytes
     * @param prepare applied to the records that this command prints itself
     */
    RecordOutput open(
            Main main,
            boolean decodesJson,
            Optional<String> readerVersion,
            UnaryOperator<List<ConsumerRecord<byte[], byte[]>>> prepare) {
        Usage.rejectIf(
                main.out().json() && (columns != null || (format != null && !format.equals("json"))),
                "--output json excludes other formats");
        Usage.rejectIf(
                columns != null && format != null && !format.equals("csv"), "--columns is only for --format csv");
        boolean isCsv = columns != null || "csv".equals(format);
        boolean isDump = columns == null
                && (isCsv || "json".equals(format) || (main.out().json() && !decodesJson));
        Usage.rejectIf(isRaw && isDump, "--format json and csv always have the stored bytes, so they exclude --raw");
        Usage.rejectIf(isForSpreadsheet && !isCsv, "--spreadsheet is only for --format csv and --columns");
        Usage.rejectIf(
                readerVersion.isPresent() && (isRaw || isDump) && !decodesJson,
                "--raw and dumps have the stored bytes, so they exclude --reader-version");
        if (!isWrittenByNode(main)) {
            RecordFormat template = RecordFormat.of(Objects.requireNonNullElse(format, "value"));
            return records -> {
                ByteArrayOutputStream text = new ByteArrayOutputStream();
                (isRaw ? records : prepare.apply(records)).forEach(record -> text.writeBytes(template.bytes(record)));
                return text.toByteArray();
            };
        }
        String query = "type=" + (isCsv ? "csv" : "json") + "&raw=" + (isRaw || isDump)
                + (columns == null ? "" : "&columns=" + HttpRequest.encoded(String.join(",", columns)))
                + (isForSpreadsheet ? "&spreadsheet=true" : "")
                + readerVersion
                        .map(version -> "&readerVersion=" + HttpRequest.encoded(version))
                        .orElse("");
        return new SavedRecords(main, main.nodes(), query, isCsv, Objects.requireNonNullElse(columns, List.of()));
    }

    /** Whether the command needs keys and values as plain JSON. */
    boolean decodes(Main main) {
        return !isRaw && !isWrittenByNode(main);
    }

    private boolean isWrittenByNode(Main main) {
        return main.out().json() || columns != null || "json".equals(format) || "csv".equals(format);
    }
}
