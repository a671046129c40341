package io.jofka.node.records.files;

import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.data.schema.Columns;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Turns the columns of a table into fields.
 *
 * @param nulls the texts of cells that have no value
 */
record ColumnMapping(Map<String, String> renames, List<String> dropped, List<String> nulls) {
    static ColumnMapping of(Parameters params) {
        Map<String, String> renames = new LinkedHashMap<>();
        for (String pair : params.all("rename")) {
            String[] parts = pair.split("=", 2);
            if (parts.length < 2 || parts[1].isEmpty() || renames.put(parts[0], parts[1]) != null) {
                throw FileOptions.invalid("rename", "It must be COLUMN=FIELD, once for a column.");
            }
        }
        return new ColumnMapping(renames, params.all("drop"), params.all("null"));
    }

    boolean isUsed() {
        return !renames.isEmpty() || !dropped.isEmpty() || !nulls.isEmpty();
    }

    /** Also leaves out these columns. */
    ColumnMapping without(Set<String> columns) {
        return new ColumnMapping(
                renames, Stream.concat(dropped.stream(), columns.stream()).toList(), nulls);
    }

    /** The field of each column, or null for one that is dropped. Throws {@link InvalidFile} if the options do not fit the header. */
    List<@Nullable String> fields(List<String> columns, Columns schema, Notes notes) {
        Stream.concat(renames.keySet().stream(), dropped.stream()).forEach(name -> require(columns, name, ""));
        Set<String> taken = columns.stream()
                .filter(column -> !dropped.contains(column))
                .map(column -> renames.getOrDefault(column, column))
                .collect(Collectors.toSet());
        Map<String, List<String>> similar =
                schema.types().keySet().stream().collect(Collectors.groupingBy(name -> fold(name, schema)));
        List<@Nullable String> fields = new ArrayList<>();
        List<String> matched = new ArrayList<>();
        for (String column : columns) {
            InvalidFile.throwIf(
                    dropped.contains(column) && renames.containsKey(column),
                    "The column '" + column + "' is both renamed and dropped.");
            String field = renames.getOrDefault(column, column);
            List<String> meant = similar.getOrDefault(fold(field, schema), List.of());
            if (meant.size() == 1
                    && !dropped.contains(column)
                    && !renames.containsKey(column)
                    && taken.add(meant.getFirst())) {
                field = meant.getFirst();
                matched.add(column + " is " + field);
            }
            InvalidFile.throwIf(
                    !dropped.contains(column) && fields.contains(field), "Two columns would be named '" + field + "'.");
            if (!dropped.contains(column) && !schema.types().containsKey(field)) {
                requireTopLevel(field, schema);
            }
            fields.add(dropped.contains(column) ? null : field);
        }
        if (!matched.isEmpty()) {
            notes.add("Some columns get the names of their fields: " + Parameters.abbreviate(String.join(", ", matched))
                    + ".");
        }
        return fields;
    }

    /** A saved file can have columns that are no members at the top of its values. */
    private static void requireTopLevel(String column, Columns schema) {
        String parent = column.replaceFirst("\\..*", "");
        InvalidFile.throwIf(
                schema.types().containsKey(parent),
                "The column '" + column + "' is a member of the field '" + parent
                        + "'. Give that field as JSON in one column, as it is saved in the column " + parent + ".");
    }

    /** A JSON Schema accepts other columns beside its properties, so only their case may differ. */
    private static String fold(String name, Columns schema) {
        String lower = name.toLowerCase(Locale.ROOT);
        return schema.isJsonSchema() ? lower : lower.replaceAll("[\\h_-]", "");
    }

    /** The index of a column, or throws {@link InvalidFile}. */
    static int require(List<String> columns, String name, String purpose) {
        if (!columns.contains(name)) {
            throw new InvalidFile("There is no column '" + name + "'" + purpose + "; the columns are "
                    + Parameters.abbreviate(String.join(", ", columns)) + ".");
        }
        return columns.indexOf(name);
    }
}
