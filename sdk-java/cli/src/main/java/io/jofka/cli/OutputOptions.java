package io.jofka.cli;

import java.util.List;
import java.util.Objects;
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
            description = "Print these members of JSON values as CSV.")
    private @Nullable List<String> columns;

    @Option(names = "--raw", description = "Print keys and values with a schema as they are stored, not as plain JSON.")
    private boolean isRaw;

    RecordFormat format(Main main) {
        Usage.rejectIf(
                main.out().json() && (columns != null || (format != null && !format.equals("json"))),
                "--output json excludes other formats");
        Usage.rejectIf(
                columns != null && format != null && !format.equals("csv"), "--columns is only for --format csv");
        Usage.rejectIf(
                isRaw && isDump(main), "--format json and csv always have the stored bytes, so they exclude --raw");
        return columns != null
                ? new CsvDump(columns, main::note)
                : RecordFormat.of(main.out().json() ? "json" : Objects.requireNonNullElse(format, "value"));
    }

    /** Whether keys and values with a schema are printed as plain JSON. */
    boolean decodes(Main main) {
        return !isRaw && !isDump(main);
    }

    private boolean isDump(Main main) {
        return main.out().json() || "json".equals(format) || ("csv".equals(format) && columns == null);
    }
}
