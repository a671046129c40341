package io.jofka.cli;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options of {@code produce} that turn the columns of a table into fields. */
final class ColumnMapping {
    @Option(
            names = "--rename",
            paramLabel = "COLUMN=FIELD",
            description = "Store a column of CSV under another name; can be repeated.")
    private Map<String, String> renames = new LinkedHashMap<>();

    @Option(
            names = "--drop",
            paramLabel = "COLUMN",
            description = "Leave a column of CSV out of the value; can be repeated.")
    private List<String> dropped = List.of();

    @Option(
            names = "--null",
            paramLabel = "TEXT",
            description = "Cells of CSV with this text, such as NULL or '', have no value; can be repeated.")
    private List<String> nulls = List.of();

    boolean isUsed() {
        return !renames.isEmpty() || !dropped.isEmpty() || !nulls.isEmpty();
    }

    /** Throws if the options do not fit the header. */
    void check(List<String> columns) {
        Stream.concat(renames.keySet().stream(), dropped.stream())
                .forEach(name -> Usage.rejectIf(
                        !columns.contains(name),
                        "there is no column '" + name + "'; the columns are " + String.join(", ", columns)));
        Set<String> fields = new HashSet<>();
        for (String column : columns) {
            String field = renames.getOrDefault(column, column);
            Usage.rejectIf(
                    dropped.contains(column) && renames.containsKey(column),
                    "the column '" + column + "' is both renamed and dropped");
            Usage.rejectIf(field.isEmpty(), "the column '" + column + "' needs a name; --drop leaves it out");
            Usage.rejectIf(
                    !dropped.contains(column) && !fields.add(field), "two columns would be named '" + field + "'");
        }
    }

    boolean isNull(String cell) {
        return nulls.contains(cell);
    }

    Map<String, @Nullable String> fields(Map<String, String> row) {
        Map<String, @Nullable String> fields = new LinkedHashMap<>();
        row.forEach((column, cell) -> {
            if (!dropped.contains(column)) {
                fields.put(renames.getOrDefault(column, column), isNull(cell) ? null : cell);
            }
        });
        return fields;
    }
}
