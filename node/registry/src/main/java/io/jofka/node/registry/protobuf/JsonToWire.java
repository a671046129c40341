package io.jofka.node.registry.protobuf;

import static com.google.protobuf.WireFormat.WIRETYPE_END_GROUP;
import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static com.google.protobuf.WireFormat.WIRETYPE_START_GROUP;
import static java.util.Objects.requireNonNull;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.jofka.node.registry.format.CsvCell;
import io.jofka.node.registry.protobuf.MessageType.Field;
import io.jofka.node.registry.protobuf.MessageType.Shape;
import io.jofka.node.registry.protobuf.WireWriter.Span;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Encodes one JSON value. Like generated code, it orders fields by number and omits zero values, so that equal keys have
 * equal bytes. Each method starts at the first token of its value and ends at the last.
 */
final class JsonToWire {
    private static final JsonFactory JSON = JsonFactory.builder()
            .disable(JsonFactory.Feature.CANONICALIZE_FIELD_NAMES) // the shared table would keep the keys of maps
            .streamReadConstraints(StreamReadConstraints.builder()
                    .maxStringLength(Integer.MAX_VALUE)
                    .maxNameLength(Integer.MAX_VALUE)
                    .build())
            .build();
    private static final Pattern CAPITAL = Pattern.compile("[A-Z]");
    private static final String TYPE = "@type";

    private interface Step {
        void run(JsonToWire encoder) throws IOException;
    }

    private final char[] json;
    private final JsonParser parser;
    private final MessageTypes types;
    private final WireWriter out;

    /** Like Google's JsonFormat, takes a number or boolean as a string, and a boolean in quotes. */
    private boolean convertsScalars;

    private JsonToWire(char[] json, JsonParser parser, MessageTypes types, WireWriter out) {
        this.json = json;
        this.parser = parser;
        this.types = types;
        this.out = out;
    }

    static void write(String json, MessageType type, MessageTypes types, boolean coerce, WireWriter out) {
        parse(json, types, out, encoder -> encoder.root(type, coerce));
    }

    static void writeStandard(String json, MessageType type, MessageTypes types, WireWriter out) {
        parse(json, types, out, encoder -> {
            encoder.convertsScalars = true;
            encoder.root(type, false);
        });
    }

    private static void parse(String text, MessageTypes types, WireWriter out, Step step) {
        char[] json = text.toCharArray();
        try (JsonParser parser = JSON.createParser(json)) {
            if (parser.nextToken() == null) {
                throw new InvalidValue("The JSON is empty.");
            }
            step.run(new JsonToWire(json, parser, types, out));
            if (parser.nextToken() != null) {
                throw new InvalidValue("Expected only one JSON value.");
            }
        } catch (IOException e) {
            throw new InvalidValue("The JSON is malformed: "
                    + (e instanceof JsonProcessingException syntax ? syntax.getOriginalMessage() : e.getMessage()));
        }
    }

    private void root(MessageType type, boolean coerce) throws IOException {
        if (coerce && at(JsonToken.VALUE_STRING) && !takesString(type)) {
            write(parser.getText(), type, types, false, out);
        } else if (type.shape == Shape.OBJECT) {
            object(type, 1, coerce, false);
        } else {
            message(type, 1);
        }
    }

    private boolean at(JsonToken token) {
        return parser.currentToken() == token;
    }

    private void expect(JsonToken token, String what) {
        JsonScalars.expect(at(token), what, parser.currentToken());
    }

    private String string() throws IOException {
        expect(JsonToken.VALUE_STRING, "a string");
        return parser.getText();
    }

    private void message(MessageType type, int depth) throws IOException {
        WireReader.checkDepth(depth);
        switch (type.shape) {
            case OBJECT -> object(type, depth, false, false);
            case ONLY_FIELD -> field(type.fields[0], depth);
            case VALUE -> field(requireNonNull(type.field(kindOfValue())), depth);
            case ANY -> any(depth);
            case TIMESTAMP, DURATION -> {
                ProtoTime time = ProtoTime.parse(type.shape, string());
                number(type.fields[0], time.seconds(), false);
                number(type.fields[1], time.nanos(), false);
            }
            case FIELD_MASK ->
                Stream.of(string().split(",", -1))
                        .filter(path -> !path.isEmpty())
                        .map(path -> CAPITAL.matcher(path).replaceAll("_$0").toLowerCase(Locale.ROOT))
                        .forEach(path -> out.bytes(1, JsonScalars.utf8(path)));
        }
    }

    private String kindOfValue() {
        return switch (parser.currentToken()) {
            case VALUE_NULL -> "null_value";
            case VALUE_STRING -> "string_value";
            case VALUE_TRUE, VALUE_FALSE -> "bool_value";
            case START_OBJECT -> "struct_value";
            case START_ARRAY -> "list_value";
            default -> "number_value";
        };
    }

    private void object(MessageType type, int depth, boolean coerce, boolean inAny) throws IOException {
        WireReader.checkDepth(depth);
        expect(JsonToken.START_OBJECT, "an object");
        int start = out.length();
        List<Span> spans = new ArrayList<>();
        boolean ordered = true;
        // the members of oneofs that a row has a cell for, and whether it is empty
        Map<Field, Boolean> choices = coerce ? new HashMap<>() : Map.of();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            if (inAny && name.equals(TYPE)) {
                continue;
            }
            Field field = type.field(name);
            if (field == null) {
                throw new InvalidValue("%s has no such field. Its fields are: %s."
                                .formatted(
                                        type.name(),
                                        JsonScalars.formatChoices(Arrays.asList(type.fields), each -> each.name)))
                        .within(name);
            }
            if (coerce && field.oneof >= 0 && !at(JsonToken.VALUE_NULL)) {
                choices.put(field, at(JsonToken.VALUE_STRING) && parser.getTextLength() == 0);
            }
            int from = out.length();
            try {
                if (coerce && at(JsonToken.VALUE_STRING)) {
                    cell(field);
                } else {
                    member(field, depth);
                }
            } catch (InvalidValue e) {
                throw e.within(name);
            }
            ordered &= spans.isEmpty() || spans.getLast().field().number < field.number;
            spans.add(new Span(field, from, out.length()));
        }
        if ((coerce && addEmptyChoices(choices, spans)) || !ordered) {
            sort(start, spans);
        }
        if (type.oneofs > 0 || !type.required.isEmpty()) {
            checkPresence(type, spans);
        }
    }

    /**
     * Some files have empty text for all members of a oneof that are not set, so it is a value only if the others are null.
     * Returns whether it has written any.
     */
    private boolean addEmptyChoices(Map<Field, Boolean> choices, List<Span> spans) {
        int end = out.length();
        choices.forEach((field, isEmpty) -> {
            if (isEmpty
                    && takesEmptyString(field)
                    && choices.keySet().stream()
                                    .filter(other -> other.oneof == field.oneof)
                                    .count()
                            == 1) {
                int from = out.length();
                parse("\"\"", types, out, encoder -> encoder.member(field, 1));
                spans.removeIf(span -> span.field().number == field.number && span.from() == span.to());
                spans.add(new Span(field, from, out.length()));
            }
        });
        return out.length() > end;
    }

    private void sort(int start, List<Span> spans) {
        spans.sort(Comparator.comparingInt(span -> span.field().number));
        for (int i = 1; i < spans.size(); i++) {
            if (spans.get(i).field().number == spans.get(i - 1).field().number) {
                throw duplicate().within(spans.get(i).field().name);
            }
        }
        out.rearrange(start, spans);
    }

    private static InvalidValue duplicate() {
        return new InvalidValue("The member occurs more than once.");
    }

    private static void checkPresence(MessageType type, List<Span> spans) {
        Map<Integer, Field> chosen = new HashMap<>();
        var present = new BitSet();
        for (Span span : spans) {
            Field field = span.field();
            boolean set = span.to() > span.from();
            present.set(field.index, set && field.required);
            Field other = set && field.oneof >= 0 ? chosen.put(field.oneof, field) : null;
            if (other != null) {
                throw new InvalidValue("Only one field of the oneof %s can be set, but %s is set too."
                                .formatted(field.descriptor.getContainingOneof().getName(), other.name))
                        .within(field.name);
            }
        }
        type.checkRequired(present);
    }

    /** A CSV cell in a top-level field. */
    private void cell(Field field) throws IOException {
        String text = parser.getText();
        // whether empty text sets a member of a oneof depends on the other cells
        if (text.isEmpty() && (!takesEmptyString(field) || field.oneof >= 0)) {
            return;
        }
        Field scalar =
                field.message != null && field.message.shape == Shape.ONLY_FIELD ? field.message.fields[0] : field;
        if (scalar.type.getJavaType() == FieldDescriptor.JavaType.INT
                || scalar.type.getJavaType() == FieldDescriptor.JavaType.LONG) {
            CsvCell.checkInteger(text);
        } else if (scalar.type == FieldDescriptor.Type.FLOAT || scalar.type == FieldDescriptor.Type.DOUBLE) {
            CsvCell.checkFloat(text, scalar.type == FieldDescriptor.Type.FLOAT);
        } else if (field.type == FieldDescriptor.Type.ENUM
                && !field.repeated
                && field.descriptor.getEnumType().findValueByNumber((int)
                                JsonScalars.enumNumber(field, JsonToken.VALUE_STRING, text))
                        == null) {
            throw new InvalidValue(
                    "The enum " + field.descriptor.getEnumType().getFullName() + " has no value " + text + ".");
        }
        if (takesString(field)) {
            field(field, 1);
        } else {
            parse(CsvCell.asJson(text), types, out, encoder -> encoder.member(field, 1));
        }
    }

    private static boolean takesEmptyString(Field field) {
        return !field.repeated
                && (field.message == null
                        ? field.wireType == WIRETYPE_LENGTH_DELIMITED
                        : field.message.shape == Shape.VALUE
                                || (field.message.shape == Shape.ONLY_FIELD
                                        && takesEmptyString(field.message.fields[0])));
    }

    private static boolean takesString(Field field) {
        return !field.repeated
                && (field.message == null ? field.type != FieldDescriptor.Type.BOOL : takesString(field.message));
    }

    private static boolean takesString(MessageType type) {
        return type.shape == Shape.ONLY_FIELD
                ? takesString(type.fields[0])
                : type.shape != Shape.OBJECT && type.shape != Shape.ANY;
    }

    /** Null is a missing field, unless the type has null as a value. */
    private void member(Field field, int depth) throws IOException {
        if (!at(JsonToken.VALUE_NULL)
                || (!field.repeated
                        && (field.nullValue || (field.message != null && field.message.shape == Shape.VALUE)))) {
            field(field, depth);
        }
    }

    private void field(Field field, int depth) throws IOException {
        if (field.map) {
            map(field, depth + 1);
        } else if (field.repeated) {
            list(field, depth);
        } else {
            value(field, depth, field.presence);
        }
    }

    private void list(Field field, int depth) throws IOException {
        expect(JsonToken.START_ARRAY, "an array");
        int start = out.length();
        boolean packed = field.descriptor.isPacked();
        int content = packed ? out.open(field.number) : start;
        for (int index = 0; parser.nextToken() != JsonToken.END_ARRAY; index++) {
            try {
                if (packed) {
                    out.number(field.wireType, bits(field));
                } else {
                    value(field, depth, true);
                }
            } catch (InvalidValue e) {
                throw e.within(index);
            }
        }
        if (packed && out.close(content) == 0) {
            out.truncate(start);
        }
    }

    private void map(Field field, int depth) throws IOException {
        expect(JsonToken.START_OBJECT, "an object");
        Field[] entry = field.messageType().fields;
        Set<Object> keys = new HashSet<>();
        for (String key = parser.nextFieldName(); key != null; key = parser.nextFieldName()) {
            parser.nextToken();
            int content = out.open(field.number);
            try {
                WireReader.checkDepth(depth);
                Long bits = entry[0].type == FieldDescriptor.Type.STRING ? null : JsonScalars.keyBits(entry[0], key);
                if (!keys.add(bits == null ? key : bits)) {
                    throw duplicate();
                }
                if (bits == null) {
                    out.bytes(1, JsonScalars.utf8(key));
                } else {
                    number(entry[0], bits, true);
                }
                value(entry[1], depth, true);
            } catch (InvalidValue e) {
                throw e.within(key);
            }
            out.close(content);
        }
    }

    private void value(Field field, int depth, boolean keepZero) throws IOException {
        switch (field.type) {
            case MESSAGE -> {
                int content = out.open(field.number);
                message(field.messageType(), depth + 1);
                out.close(content);
            }
            case GROUP -> {
                out.tag(field.number, WIRETYPE_START_GROUP);
                message(field.messageType(), depth + 1);
                out.tag(field.number, WIRETYPE_END_GROUP);
            }
            case STRING -> {
                boolean converts = convertsScalars
                        && (parser.currentToken().isNumeric()
                                || parser.currentToken().isBoolean());
                bytes(field.number, JsonScalars.utf8(converts ? parser.getText() : string()), keepZero);
            }
            case BYTES -> bytes(field.number, JsonScalars.base64(string()), keepZero);
            default -> number(field, bits(field), keepZero);
        }
    }

    private long bits(Field field) throws IOException {
        String text = parser.getText();
        return convertsScalars
                        && field.type == FieldDescriptor.Type.BOOL
                        && (text.equals("true") || text.equals("false"))
                ? JsonScalars.keyBits(field, text)
                : JsonScalars.bits(field, parser.currentToken(), text);
    }

    private void bytes(int number, byte[] value, boolean keepEmpty) {
        if (keepEmpty || value.length > 0) {
            out.bytes(number, value);
        }
    }

    private void number(Field field, long bits, boolean keepZero) {
        if (keepZero || bits != 0) {
            out.tag(field.number, field.wireType);
            out.number(field.wireType, bits);
        }
    }

    private void any(int depth) throws IOException {
        expect(JsonToken.START_OBJECT, "an object");
        String url = typeUrl();
        if (url == null) {
            if (parser.nextToken() != JsonToken.END_OBJECT) {
                throw new InvalidValue("An Any needs the member @type.");
            }
            return;
        }
        bytes(1, JsonScalars.utf8(url), false);
        MessageType type = types.ofUrl(url);
        if (type == null) {
            onlyMember(
                    "@bytes",
                    "The schema and its imports do not declare this @type. Give the encoded message as base64 in @bytes.",
                    _ -> bytes(2, JsonScalars.base64(string()), false));
            return;
        }
        int start = out.length();
        int content = out.open(2);
        if (type.shape == Shape.OBJECT) {
            object(type, depth + 1, false, true);
        } else {
            onlyMember(
                    "value",
                    "An Any with this @type needs exactly one other member: value.",
                    _ -> message(type, depth + 1));
        }
        if (out.close(content) == 0) {
            out.truncate(start);
        }
    }

    /** Looks ahead, since the type need not be the first member. */
    private @Nullable String typeUrl() throws IOException {
        int start = (int) parser.currentTokenLocation().getCharOffset();
        String url = null;
        try (JsonParser ahead = JSON.createParser(json, start, json.length - start)) {
            ahead.nextToken();
            for (String name = ahead.nextFieldName(); name != null; name = ahead.nextFieldName()) {
                JsonToken token = ahead.nextToken();
                if (name.equals(TYPE)) {
                    if (url != null || token != JsonToken.VALUE_STRING) {
                        throw new InvalidValue("Expected one type URL as a string.").within(TYPE);
                    }
                    url = ahead.getText();
                }
                ahead.skipChildren();
            }
        }
        return url;
    }

    private void onlyMember(String wanted, String rule, Step step) throws IOException {
        boolean found = false;
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            if (name.equals(wanted) && !found) {
                found = true;
                try {
                    step.run(this);
                } catch (InvalidValue e) {
                    throw e.within(name);
                }
            } else if (!name.equals(TYPE)) {
                throw new InvalidValue(rule);
            }
        }
        if (!found) {
            throw new InvalidValue(rule);
        }
    }
}
