package io.jofka.node.registry.jsonschema;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import io.jofka.api.json.JsonScanner;
import io.jofka.api.json.JsonText;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.json.LargeNumbers;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Turns the numbers that JavaScript would round into strings, and back. It does so only where the schema allows no string, so
 * that each value keeps its meaning. One instance converts one value.
 */
final class NumberStrings {
    private final byte[] data;
    private final boolean toStrings;
    private final StepBudget steps;
    private final JsonScanner json;
    private final JsonOut out;

    private NumberStrings(byte[] data, boolean toStrings, StepBudget steps) {
        this.data = data;
        this.toStrings = toStrings;
        this.steps = steps;
        this.json = new JsonScanner(data, 0, data.length, ParsedSchema.MAX_DEPTH);
        this.out = new JsonOut(data.length + 16);
    }

    /** @param data valid, compact JSON */
    static byte[] quote(Subschema schema, byte[] data, StepBudget steps) {
        return new NumberStrings(data, true, steps).convert(schema);
    }

    /** @param data valid, compact JSON */
    static byte[] unquote(Subschema schema, byte[] data, StepBudget steps) {
        return new NumberStrings(data, false, steps).convert(schema);
    }

    private byte[] convert(Subschema schema) {
        value(new Place(() -> Shape.of(List.of(schema), steps)));
        return Arrays.copyOf(out.array(), out.length());
    }

    private void value(Place place) {
        if (json.take('{')) {
            out.raw('{');
            for (boolean more = !json.take('}'); more; more = next('}')) {
                int start = json.position();
                json.name();
                out.raw(data, start, json.position());
                value(place.property(JsonTree.text(json)));
            }
            out.raw('}');
        } else if (json.take('[')) {
            out.raw('[');
            int index = 0;
            for (boolean more = !json.take(']'); more; more = next(']')) {
                value(place.item(index++));
            }
            out.raw(']');
        } else {
            scalar(place);
        }
    }

    private boolean next(char end) {
        boolean more = json.more(end);
        out.ascii(more ? "," : "");
        return more;
    }

    private void scalar(Place place) {
        int start = json.position();
        json.value();
        int end = json.position();
        if (toStrings && isRounded(start, end) && place.allowsNoString()) {
            out.raw('"').raw(data, start, end).raw('"');
        } else if (!toStrings && data[start] == '"' && isRounded(start + 1, end - 1) && place.allowsNoString()) {
            out.raw(data, start + 1, end - 1);
        } else {
            out.raw(data, start, end);
        }
    }

    private boolean isRounded(int from, int to) {
        return from < to
                && "-0123456789".indexOf(data[from]) >= 0
                && Character.isDigit(data[to - 1])
                && JsonText.isJson(data, from, to, 1)
                && LargeNumbers.isRounded(new String(data, from, to - from, ISO_8859_1));
    }

    /** A position in the value. The schema is searched only for those that have a large number. */
    private final class Place {
        private final Supplier<List<Shape>> search;
        private final Map<String, Place> properties = new HashMap<>();
        private @Nullable List<Shape> shapes;
        private @Nullable Place furtherItems;

        Place(Supplier<List<Shape>> search) {
            this.search = search;
        }

        private List<Shape> shapes() {
            if (shapes == null) {
                shapes = search.get();
            }
            return shapes;
        }

        boolean allowsNoString() {
            return !shapes().isEmpty() && shapes().stream().noneMatch(shape -> shape.kind() == Shape.Kind.STRING);
        }

        Place property(String name) {
            Place known = properties.get(name);
            return known != null
                    ? known
                    : new Place(() -> {
                        List<Shape> found = inside(Shape.Kind.OBJECT, object -> object.property(name, steps));
                        properties.put(name, new Place(() -> found));
                        return found;
                    });
        }

        Place item(int index) {
            return furtherItems != null
                    ? furtherItems
                    : new Place(() -> {
                        List<Shape> found = inside(Shape.Kind.ARRAY, array -> array.item(index, steps));
                        if (shapes().stream().allMatch(array -> index >= array.tupleSize())) {
                            furtherItems = new Place(() -> found);
                        }
                        return found;
                    });
        }

        private List<Shape> inside(Shape.Kind kind, Function<Shape, List<Subschema>> schemas) {
            return shapes().stream()
                    .filter(shape -> shape.kind() == kind)
                    .flatMap(shape -> Shape.of(schemas.apply(shape), steps).stream())
                    .distinct()
                    .toList();
        }
    }
}
