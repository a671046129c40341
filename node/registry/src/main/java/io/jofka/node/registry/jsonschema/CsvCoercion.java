package io.jofka.node.registry.jsonschema;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.node.TextNode;
import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.node.registry.format.CsvCell;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.json.TextValues;
import io.jofka.node.rest.data.schema.Columns;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/** Reads the strings of a CSV row as JSON where the schema allows no string. Thread-safe. */
final class CsvCoercion {
    private static final int MAX_COLUMNS = 1_000;
    private static final int MAX_NAME = 100;

    private static final Set<String> TIME_FORMATS = Set.of("date", "date-time");

    /**
     * @param nullIfEmpty whether an empty cell is null; otherwise it is left out
     * @param emptyText whether an empty cell is the empty string
     * @param timeFormats those of which a text must have one; empty for other text
     */
    private record Column(
            boolean text,
            boolean integer,
            boolean nullable,
            boolean nullIfEmpty,
            boolean emptyText,
            Set<String> timeFormats) {}

    private final Map<String, Column> columns = new ConcurrentHashMap<>();
    private final List<Shape> objects;
    private final Set<String> required = new HashSet<>();
    private final Column whole;

    CsvCoercion(Subschema schema, StepBudget steps) {
        List<Shape> shapes = Shape.of(List.of(schema), steps);
        objects = shapes.stream()
                .filter(shape -> shape.kind() == Shape.Kind.OBJECT)
                .toList();
        objects.forEach(object -> required.addAll(object.required(steps)));
        whole = new Column(allow(shapes, Shape.Kind.STRING), isInteger(shapes), true, true, true, timeFormats(shapes));
    }

    /** @param row valid, compact JSON */
    byte[] coerce(byte[] row, StepBudget steps) {
        JsonScanner json = new JsonScanner(row, 0, row.length, ParsedSchema.MAX_DEPTH);
        JsonOut out = new JsonOut(row.length);
        if (json.take('{')) {
            out.raw('{');
            for (boolean more = !json.take('}'); more; more = json.more('}')) {
                int before = out.length();
                int start = json.position();
                json.name();
                out.ascii(before > 1 ? "," : "").raw(row, start, json.position());
                String name = JsonTree.text(json);
                try {
                    if (!copy(row, json, column(name, steps), out)) {
                        out.length(before);
                    }
                } catch (InvalidValue e) {
                    throw e.within(name);
                }
            }
            out.raw('}');
        } else {
            copy(row, json, whole, out);
        }
        return Arrays.copyOf(out.array(), out.length());
    }

    /** Returns whether the value is kept. A cell that is no JSON stays a string, for the check to reject. */
    private static boolean copy(byte[] row, JsonScanner json, Column column, JsonOut out) {
        int start = json.position();
        if (json.peek() != '"') {
            json.value();
        } else if (column.text) {
            json.string();
            if (json.tokenLength() == 0 && !column.emptyText) {
                out.ascii("null");
                return column.nullIfEmpty;
            }
            if (!column.timeFormats.isEmpty()) {
                checkTime(JsonTree.text(json), column.timeFormats);
            }
        } else {
            json.string();
            String text = JsonTree.text(json);
            if (column.integer) {
                CsvCell.checkInteger(text);
            } else {
                CsvCell.checkNumber(text);
            }
            byte[] cell = CsvCell.asJson(text).getBytes(UTF_8);
            if (cell.length == 0) {
                out.ascii("null");
                return column.nullIfEmpty;
            }
            if (JsonText.isJson(cell, 0, cell.length, ParsedSchema.MAX_DEPTH)) {
                JsonTree.compact(cell, 0, cell.length, out);
                return true;
            }
        }
        out.raw(row, start, json.position());
        return column.nullable || row[start] != 'n';
    }

    private Column column(String name, StepBudget steps) {
        Column column = columns.get(name);
        if (column == null) {

            List<Shape> shapes = shapesOf(name, steps);
            if (shapes.isEmpty()) {
                rejectOtherCase(name, steps);
            }
            column = new Column(
                    shapes.isEmpty() || allow(shapes, Shape.Kind.STRING),
                    isInteger(shapes),
                    shapes.isEmpty() || allow(shapes, Shape.Kind.NULL),
                    allow(shapes, Shape.Kind.NULL) && required.contains(name),
                    shapes.isEmpty()
                            || (timeFormats(shapes).isEmpty()
                                    && shapes.stream()
                                            .anyMatch(shape -> shape.kind() == Shape.Kind.STRING
                                                    && shape.admits(TextNode.valueOf(""), steps))),
                    timeFormats(shapes));
            if (columns.size() < MAX_COLUMNS && name.length() <= MAX_NAME) {
                columns.put(name, column);
            }
        }
        return column;
    }

    /** Alternatives that say nothing about the property do not make it a string. */
    private List<Shape> shapesOf(String name, StepBudget steps) {
        return objects.stream()
                .map(object -> object.property(name, steps))
                .filter(schemas -> !schemas.isEmpty())
                .flatMap(schemas -> Shape.of(schemas, steps).stream())
                .toList();
    }

    Columns columns(StepBudget steps) {
        Map<String, Columns.Type> types = new HashMap<>();
        Set<String> optional = new HashSet<>();
        objects.stream()
                .flatMap(object -> object.declared(steps).stream())
                .distinct()
                .forEach(name -> {
                    List<Shape> shapes = shapesOf(name, steps);
                    types.put(name, type(shapes));
                    if (!required.contains(name) || shapes.isEmpty() || allow(shapes, Shape.Kind.NULL)) {
                        optional.add(name);
                    }
                });
        return new Columns(types, optional, true);
    }

    private static Columns.Type type(List<Shape> shapes) {
        Set<String> formats = timeFormats(shapes);
        return shapes.stream()
                .filter(shape -> shape.kind() != Shape.Kind.NULL)
                .map(shape -> switch (shape.kind()) {
                    case INTEGER, NUMBER -> Columns.Type.NUMBER;
                    case BOOLEAN -> Columns.Type.BOOLEAN;
                    case STRING ->
                        formats.size() != 1
                                ? Columns.Type.OTHER
                                : formats.contains("date") ? Columns.Type.DATE : Columns.Type.TIMESTAMP;
                    default -> Columns.Type.OTHER;
                })
                .reduce(Columns.Type::or)
                .orElse(Columns.Type.OTHER);
    }

    /** An open schema would store the column as unchecked text beside the property that was meant. */
    private void rejectOtherCase(String name, StepBudget steps) {
        List<String> similar = objects.stream()
                .flatMap(object -> object.declared(steps).stream())
                .filter(name::equalsIgnoreCase)
                .toList();
        if (!similar.isEmpty() && !similar.contains(name)) {
            throw new InvalidValue("The schema spells this column '" + similar.getFirst() + "'. Rename it.");
        }
    }

    private static Set<String> timeFormats(List<Shape> shapes) {
        Set<String> formats = shapes.stream()
                .filter(shape -> shape.kind() == Shape.Kind.STRING)
                .map(shape -> shape.parts().stream()
                        .filter(part -> part.node.has("format"))
                        .map(part -> part.node.get("format").asText())
                        .findFirst()
                        .orElse(""))
                .collect(Collectors.toSet());
        return TIME_FORMATS.containsAll(formats) ? formats : Set.of();
    }

    private static void checkTime(String cell, Set<String> formats) {
        if (TextValues.time(cell) == null || !formats.contains(TextValues.isDate(cell) ? "date" : "date-time")) {
            throw new InvalidValue("Expected "
                    + (formats.contains("date")
                            ? "a date such as 2026-01-31."
                            : "a time such as 2026-01-31T12:30:00Z."));
        }
    }

    private static boolean isInteger(List<Shape> shapes) {
        return allow(shapes, Shape.Kind.INTEGER) && !allow(shapes, Shape.Kind.NUMBER);
    }

    private static boolean allow(List<Shape> shapes, Shape.Kind kind) {
        return shapes.stream().anyMatch(shape -> shape.kind() == kind);
    }
}
