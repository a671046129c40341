package io.jofka.cli;

import io.jofka.api.VisibleText;
import io.jofka.api.model.QueueInfo;
import io.jofka.sdk.json.Json;
import java.io.PrintStream;
import java.lang.reflect.RecordComponent;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Prints results: tables for people, JSON for programs. Ends the command if the output has been closed. */
final class Output {
    /** How to print results. */
    enum Format {
        table,
        json
    }

    /** The output has been closed by its reader, for example by {@code head}. */
    static final class ClosedException extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private static final Pattern TEXT = Pattern.compile("[^\\n\\t]+");

    private final PrintStream out;
    private final Format format;

    Output(PrintStream out, Format format) {
        this.out = out;
        this.format = format;
    }

    boolean json() {
        return format == Format.json;
    }

    /** Prints a list as a table, or as a JSON array. */
    @SafeVarargs
    @SuppressWarnings("varargs")
    final <T> void list(List<T> rows, Column<T>... columns) {
        if (json()) {
            json(rows);
        } else {
            print(Table.of(rows, List.of(columns)));
        }
    }

    /** Prints the plain members of a value, one per line, or the whole value as a JSON object. */
    void details(Record value) {
        if (json()) {
            json(value);
            return;
        }
        List<Map.Entry<String, String>> facts = new ArrayList<>();
        for (RecordComponent component : value.getClass().getRecordComponents()) {
            Object member = member(value, component);
            boolean plain = !(member instanceof Record)
                    && !(member instanceof Map && value instanceof QueueInfo)
                    && !(member instanceof Collection<?> items && holdsRecords(items));
            if (member != null && plain && !member.toString().isEmpty()) {
                facts.add(Map.entry(words(component.getName()), Column.formatValue(member)));
            }
        }
        int width =
                facts.stream().mapToInt(fact -> fact.getKey().length()).max().orElse(0);
        facts.forEach(fact ->
                line(fact.getKey() + " ".repeat(width + 2 - fact.getKey().length()) + fact.getValue()));
    }

    private static boolean holdsRecords(Collection<?> items) {
        return items.stream().anyMatch(Record.class::isInstance);
    }

    private static @Nullable Object member(Record value, RecordComponent component) {
        try {
            return component.getAccessor().invoke(value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Turns {@code replicationFactor} into {@code replication factor}. */
    private static String words(String name) {
        return name.replaceAll("([A-Z])", " $1").toLowerCase(Locale.ROOT);
    }

    void json(Object value) {
        line(new String(Json.write(value), StandardCharsets.UTF_8));
    }

    void line(String text) {
        print(text + "\n");
    }

    /** Prints a sentence about what was done. Omitted in JSON output. */
    void printMessage(String message) {
        if (!json()) {
            line(VisibleText.of(message));
        }
    }

    void print(String text) {
        write(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Prints keys and values: unchanged for programs, and with visible control characters on a terminal. */
    void records(byte[] bytes) {
        if (Terminal.isStdoutTerminal()) {
            print(TEXT.matcher(new String(bytes, StandardCharsets.UTF_8).replace("\r\n", "\n"))
                    .replaceAll(text -> Matcher.quoteReplacement(VisibleText.of(text.group()))));
        } else {
            write(bytes);
        }
    }

    private void write(byte[] bytes) {
        out.write(bytes, 0, bytes.length);
        if (out.checkError()) {
            throw new ClosedException();
        }
    }
}
