package io.jofka.cli;

import io.jofka.api.VisibleText;
import java.util.Collection;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** A column of a table: its heading and its value for each row. Numbers are aligned to the right. */
record Column<T>(String heading, boolean right, Function<T, @Nullable Object> value) {
    static <T> Column<T> text(String heading, Function<T, @Nullable Object> value) {
        return new Column<>(heading, false, value);
    }

    static <T> Column<T> number(String heading, Function<T, @Nullable Object> value) {
        return new Column<>(heading, true, value);
    }

    /** Shows unknown values as a dash and joins lists with commas. */
    String cell(T row) {
        return formatValue(value.apply(row));
    }

    static String formatValue(@Nullable Object value) {
        if (value instanceof Collection<?> items) {
            return items.isEmpty()
                    ? "-"
                    : items.stream().map(Column::formatValue).collect(Collectors.joining(","));
        }
        return value == null || value.toString().isEmpty() ? "-" : VisibleText.of(value.toString());
    }
}
