package io.jofka.node.registry.avro;

import io.jofka.api.json.JsonScanner;
import java.util.EnumMap;
import java.util.Map;
import org.apache.avro.Schema;

/** Decides which branch of a union a JSON value means, and which values need the wrapper {@code {"branch":value}}. */
final class AvroUnion {
    static final int NONE = -1;
    static final int SEVERAL = -2;

    /** The kinds of JSON values. */
    enum Shape {
        NULL("null"),
        BOOLEAN("a boolean"),
        NUMBER("a number"),
        STRING("a string"),
        ARRAY("an array"),
        OBJECT("an object");

        final String description;

        Shape(String description) {
            this.description = description;
        }

        static Shape startingWith(int first) {
            return switch (first) {
                case 'n' -> NULL;
                case 't', 'f' -> BOOLEAN;
                case '"' -> STRING;
                case '[' -> ARRAY;
                case '{' -> OBJECT;
                default -> NUMBER;
            };
        }

        static Shape of(AvroType type) {
            if (type.logical != null) {
                return type.logical instanceof AvroDecimal ? NUMBER : STRING;
            }
            return of(type.kind);
        }

        static Shape of(Schema.Type kind) {
            return switch (kind) {
                case NULL -> NULL;
                case BOOLEAN -> BOOLEAN;
                case INT, LONG, FLOAT, DOUBLE -> NUMBER;
                case STRING, BYTES, FIXED, ENUM -> STRING;
                case ARRAY -> ARRAY;
                case RECORD, MAP, UNION -> OBJECT;
            };
        }
    }

    private final AvroType type;
    private final Map<Shape, Integer> branches = new EnumMap<>(Shape.class);

    /** Whether some value needs a wrapper. */
    final boolean ambiguous;

    AvroUnion(AvroType type) {
        this.type = type;
        Map<Shape, Integer> secondForms = new EnumMap<>(Shape.class); // "NaN", and times as numbers
        for (int i = 0; i < type.children.length; i++) {
            AvroType branch = type.children[i];
            branches.merge(Shape.of(branch), i, (_, _) -> SEVERAL);
            if (branch.kind == Schema.Type.FLOAT || branch.kind == Schema.Type.DOUBLE) {
                secondForms.merge(Shape.STRING, i, (_, _) -> SEVERAL);
            } else if (branch.logical instanceof AvroTime) {
                secondForms.merge(Shape.NUMBER, i, (_, _) -> SEVERAL);
            }
        }
        ambiguous = branches.containsValue(SEVERAL)
                || (branches.containsKey(Shape.STRING) && secondForms.containsKey(Shape.STRING));
        secondForms.forEach(branches::putIfAbsent);
        int number = branchForShape(Shape.NUMBER);
        if (number >= 0 && type.children[number].isLongOrDecimal()) {
            branches.putIfAbsent(Shape.STRING, number);
        }
    }

    /** The branch of a value without a wrapper, {@link #NONE} or {@link #SEVERAL}. */
    int branchForShape(Shape shape) {
        return branches.getOrDefault(shape, NONE);
    }

    /** Whether an object with this member is a value of the union's map or record, and never a wrapper. */
    boolean isMemberName(String name) {
        int object = branchForShape(Shape.OBJECT);
        return !ambiguous
                && object >= 0
                && (type.children[object].kind == Schema.Type.MAP || type.children[object].indexOf(name) >= 0);
    }

    /** The branch that the JSON value at {@code from} names with its first member, otherwise {@link #NONE}. */
    int branchOfFirstMember(byte[] bytes, int from, int to) {
        JsonScanner json = new JsonScanner(bytes, from, to, JsonToAvro.MAX_JSON_DEPTH);
        if (!json.take('{') || json.peek() != '"') {
            return NONE;
        }
        json.name();
        return type.indexOf(JsonToAvro.text(json));
    }

    /** The branch that the JSON value at {@code from} names if it is a wrapper, otherwise {@link #NONE}. */
    int branchOfWrapper(byte[] bytes, int from, int to) {
        JsonScanner json = new JsonScanner(bytes, from, to, JsonToAvro.MAX_JSON_DEPTH);
        if (!json.take('{') || json.peek() != '"') {
            return NONE;
        }
        json.name();
        String name = JsonToAvro.text(json);
        int branch = type.indexOf(name);
        if (branch < 0 || branchForShape(Shape.OBJECT) < 0) {
            return branch;
        }
        if (isMemberName(name)) {
            return NONE;
        }
        json.value();
        return json.take('}') ? branch : NONE;
    }
}
