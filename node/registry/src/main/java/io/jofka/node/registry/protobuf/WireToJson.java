package io.jofka.node.registry.protobuf;

import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;

import com.google.protobuf.Descriptors.FieldDescriptor;
import io.jofka.node.registry.format.ParsedSchema;
import io.jofka.node.registry.protobuf.MessageType.Field;
import io.jofka.node.registry.protobuf.MessageType.Shape;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.data.schema.InvalidValue;
import io.jofka.node.rest.data.schema.JsonView;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes one record as JSON. On the wire, fields can come in any order and more than once. So each message is first scanned
 * for the occurrences of its fields, which are sorted on a stack. Parameters {@code from} and {@code to} are ranges of it.
 */
final class WireToJson {
    private static final Pattern WORD_START = Pattern.compile("_([a-z])");

    private final WireReader in;
    private final int end;
    private final MessageTypes types;
    private final JsonView view;
    private final JsonOut out;
    /** Default values produce output without consuming input. Each field that is visited lowers this limit of the output. */
    private long limit;
    /** The index of a field in the upper half, the position of its tag in the lower. */
    private long[] stack = new long[32];

    private int top;
    private int depth;

    /** The reader's names for the numbers of the current enum field. */
    private Map<Integer, String> symbols = Map.of();

    /** The current message in the version whose field names are wanted, if that is another one. */
    private @Nullable MessageLineage expected;

    WireToJson(WireReader in, int end, MessageTypes types, JsonView view, JsonOut out) {
        this.in = in;
        this.end = end;
        this.types = types;
        this.view = view;
        this.out = out;
        long size = (long) end - in.at;
        limit = out.length() + Math.min((2 << 20) + 256 * size, ParsedSchema.MAX_EXPANSION + 8 * size);
    }

    /** Writes the values as they are, with the fields that the message has in another version. */
    void writeAs(MessageType type, MessageLineage lineage) {
        expected = lineage;
        write(type);
    }

    void write(MessageType type) {
        depth = 1;
        scan(type, end);
        arrange(type, 0);
        message(type, 0);
    }

    private void scan(MessageType type, int messageEnd) {
        while (in.at < messageEnd) {
            int position = in.at;
            int tag = in.tag(messageEnd);
            Field field = type.field(tag >>> 3);
            if (field != null) {
                field.checkWireType(tag);
                if (top == stack.length) {
                    stack = Arrays.copyOf(stack, top * 2);
                }
                stack[top++] = (long) field.index << 32 | position;
            }
            in.skip(tag, messageEnd, depth);
        }
    }

    /** Drops what a later member of the same oneof has replaced, and sorts the rest by field. */
    private void arrange(MessageType type, int base) {
        spend(type.fields.length);
        if (type.oneofs > 0) {
            int[] member = new int[type.oneofs];
            int[] since = new int[type.oneofs];
            for (int i = base; i < top; i++) {
                int oneof = type.fields[fieldIndex(i)].oneof;
                if (oneof >= 0 && member[oneof] != fieldIndex(i)) {
                    member[oneof] = fieldIndex(i);
                    since[oneof] = i;
                }
            }
            int kept = base;
            for (int i = base; i < top; i++) {
                int oneof = type.fields[fieldIndex(i)].oneof;
                if (oneof < 0 || i >= since[oneof]) {
                    stack[kept++] = stack[i];
                }
            }
            top = kept;
        }
        Arrays.sort(stack, base, top);
    }

    private void spend(int steps) {
        limit -= steps;
        if (out.length() > limit) {
            throw new InvalidValue("The JSON would be too large for a record of this size.");
        }
    }

    private int fieldIndex(int occurrence) {
        return (int) (stack[occurrence] >>> 32);
    }

    /** The end of a field's occurrences that begin at {@code from}. */
    private int endOf(int fieldIndex, int from) {
        int to = from;
        while (to < top && fieldIndex(to) == fieldIndex) {
            to++;
        }
        return to;
    }

    /** Moves to the value of an occurrence, and returns its tag. */
    private int seek(int occurrence) {
        in.at = (int) stack[occurrence];
        return in.tag(end);
    }

    /** Moves to the bytes of the last occurrence, if any, and returns their end. */
    private int lastBytes(int from, int to) {
        return from == to ? in.at : in.enter(seek(to - 1), end);
    }

    private long lastNumber(int from, int to) {
        return from == to ? 0 : in.number(seek(to - 1) & 7, end);
    }

    /** Pushes the fields of the message that these occurrences merge to, and returns where they begin. */
    private int push(MessageType type, int from, int to) {
        WireReader.checkDepth(++depth);
        int base = top;
        for (int i = from; i < to; i++) {
            scan(type, in.enter(seek(i), end));
        }
        arrange(type, base);
        return base;
    }

    private void pop(int base) {
        top = base;
        depth--;
    }

    private void message(MessageType type, int base) {
        switch (type.shape) {
            case OBJECT -> {
                out.raw('{');
                members(type, base);
                close('}');
            }
            case ONLY_FIELD -> field(type.fields[0], base, top);
            case VALUE -> field(type.fields[base == top ? 0 : fieldIndex(base)], base, top);
            case ANY -> any(base);
            case TIMESTAMP, DURATION -> {
                int split = endOf(0, base);
                out.string(new ProtoTime(lastNumber(base, split), (int) lastNumber(split, top)).text(type.shape));
            }
            case FIELD_MASK ->
                out.string(IntStream.range(base, top)
                        .mapToObj(i -> WORD_START
                                .matcher(in.string(lastBytes(i, i + 1)))
                                .replaceAll(word -> word.group(1).toUpperCase(Locale.ROOT)))
                        .collect(Collectors.joining(",")));
        }
    }

    /** Every member and element is followed by a comma; the bracket replaces the last one. */
    private void close(char bracket) {
        if (out.array()[out.length() - 1] == ',') {
            out.length(out.length() - 1);
        }
        out.raw(bracket);
    }

    private void members(MessageType type, int base) {
        if (expected != null) {
            membersAs(type, expected, base);
            return;
        }
        Set<String> wanted = depth == 1 ? view.fields() : null;
        int from = base;
        for (Field field : type.fields) {
            int to = endOf(field.index, from);
            boolean shown = to > from || !(field.presence || field.descriptor.isExtension());
            if (shown && (wanted == null || wanted.contains(field.name))) {
                name(field).raw(':');
                try {
                    field(field, from, to);
                } catch (InvalidValue e) {
                    throw e.within(field.name);
                }
                out.raw(',');
            }
            from = to;
        }
    }

    private void membersAs(MessageType type, MessageLineage lineage, int base) {
        MessageType other = lineage.reader();
        spend(other.fields.length);
        int[] starts = new int[type.fields.length + 1];
        starts[0] = base;
        for (Field field : type.fields) {
            starts[field.index + 1] = endOf(field.index, starts[field.index]);
            if (starts[field.index + 1] > starts[field.index] && lineage.isUnknownChoice(field)) {
                throw new InvalidValue("The reader's version does not have this member of the oneof.")
                        .within(field.name);
            }
        }
        for (Field wanted : other.fields) {
            Field written = counterpart(type, wanted, lineage);
            int from = written == null ? base : starts[written.index];
            int to = written == null ? base : starts[written.index + 1];
            Field field = written == null || isReinterpreted(written, wanted, from, to) ? wanted : written;
            // the writer has said nothing of a field that its version lacks; only a new primitive needs a zero
            boolean isAbsent = written == null
                    && (lineage.isReaderOlder()
                            || (view.version().isAuto() && names(wanted).noneMatch(view.reader()::hasPrimitive)));
            if (to > from || wanted.repeated || !(isAbsent || field.presence || field.descriptor.isExtension())) {
                expected = field == written && field.message != null ? lineage.inner(field, wanted) : null;
                symbols = field == written && (field.map || field.type == FieldDescriptor.Type.ENUM)
                        ? lineage.symbols(field, wanted)
                        : Map.of();
                name(wanted).raw(':');
                if (wanted.repeated && !field.repeated) {
                    list(field, from, to);
                } else if (!wanted.repeated && !field.packable && !field.map && to - from <= 1) {
                    value(field, from, to);
                } else {
                    field(field, from, to);
                }
                out.raw(',');
            }
        }
        expected = lineage;
    }

    private @Nullable Field counterpart(MessageType type, Field wanted, MessageLineage lineage) {
        Field same = lineage.writtenAs(wanted);
        return same != null
                ? same
                : names(wanted)
                        .flatMap(view.reader()::aliasesOf)
                        .flatMap(alias -> Arrays.stream(type.fields)
                                .filter(field -> names(field).anyMatch(alias::equals)))
                        .findFirst()
                        .orElse(null);
    }

    private static Stream<String> names(Field field) {
        return Stream.of(field.name, field.descriptor.getJsonName());
    }

    /** Whether the other version has a name for the same number, or takes the same bytes for another kind of value. */
    private boolean isReinterpreted(Field written, Field wanted, int from, int to) {
        if (written.number != wanted.number
                || written.wireType != wanted.wireType
                || (!view.version().isAuto() && written.type != wanted.type)) {
            return false;
        }
        return switch (wanted.type.getJavaType()) {
            case ENUM ->
                !written.repeated
                        && (written.type != wanted.type
                                || written.descriptor.getEnumType().findValueByNumber((int) lastNumber(from, to))
                                        == null)
                        && wanted.descriptor.getEnumType().findValueByNumber((int) lastNumber(from, to)) != null;
            case INT, LONG -> written.type == FieldDescriptor.Type.ENUM || written.type == FieldDescriptor.Type.BOOL;
            default -> written.type != wanted.type;
        };
    }

    /** The name as it is declared, unless the view is the standard one or the reader knows the field only by its JSON name. */
    private JsonOut name(Field field) {
        return (view.isStandard() && !field.descriptor.isExtension())
                        || ProtobufFields.hasJsonName(field, view.reader().names())
                ? out.string(field.descriptor.getJsonName())
                : out.raw('"').ascii(field.name).raw('"');
    }

    private void field(Field field, int from, int to) {
        if (field.map) {
            map(field.messageType(), from, to);
        } else if (field.repeated) {
            list(field, from, to);
        } else {
            value(field, from, to);
        }
    }

    private void list(Field field, int from, int to) {
        out.raw('[');
        int index = 0;
        try {
            for (int i = from; i < to; i++) {
                if ((seek(i) & 7) == field.wireType) {
                    value(field, i, i + 1);
                    out.raw(',');
                    index++;
                    continue;
                }
                for (int packedEnd = in.delimited(end); in.at < packedEnd; index++) {
                    number(field, in.number(field.wireType, packedEnd));
                    out.raw(',');
                }
            }
        } catch (InvalidValue e) {
            throw e.within(index);
        }
        close(']');
    }

    private void map(MessageType entry, int from, int to) {
        Field keyField = entry.fields[0];
        Map<String, Integer> lastOfKey = new LinkedHashMap<>();
        for (int i = from; i < to; i++) {
            int base = push(entry, i, i + 1);
            int split = endOf(0, base);
            lastOfKey.put(
                    keyField.type == FieldDescriptor.Type.STRING
                            ? in.string(lastBytes(base, split))
                            : JsonScalars.keyText(keyField, lastNumber(base, split)),
                    i);
            pop(base);
        }
        out.raw('{');
        lastOfKey.forEach((key, i) -> {
            out.string(key).raw(':');
            int base = push(entry, i, i + 1);
            try {
                value(entry.fields[1], endOf(0, base), top);
            } catch (InvalidValue e) {
                throw e.within(key);
            }
            pop(base);
            out.raw(',');
        });
        close('}');
    }

    private void value(Field field, int from, int to) {
        if (field.message != null) {
            int base = push(field.message, from, to);
            message(field.message, base);
            pop(base);
        } else if (field.wireType == WIRETYPE_LENGTH_DELIMITED) {
            int bytesEnd = lastBytes(from, to);
            if (field.type == FieldDescriptor.Type.BYTES) {
                out.base64(in.data, in.at, bytesEnd);
            } else if (!out.tryString(in.data, in.at, bytesEnd)) {
                throw WireReader.invalidString();
            }
        } else {
            number(field, lastNumber(from, to));
        }
    }

    private void number(Field field, long bits) {
        spend(0);
        String symbol = field.type == FieldDescriptor.Type.ENUM ? symbols.get((int) bits) : null;
        if (symbol != null) {
            out.string(symbol);
        } else {
            JsonScalars.print(field, bits, view.longs() == JsonView.Longs.NUMBERS, out);
        }
    }

    private void any(int base) {
        int split = endOf(0, base);
        String url = in.string(lastBytes(base, split));
        MessageType content = types.ofUrl(url);
        out.raw('{');
        if (content != null) {
            out.ascii("\"@type\":").string(url).raw(',');
            int inner = push(content, Math.max(split, top - 1), top);
            if (content.shape == Shape.OBJECT) {
                members(content, inner);
            } else {
                out.ascii("\"value\":");
                message(content, inner);
            }
            pop(inner);
        } else if (top > base) {
            int bytesEnd = lastBytes(split, top);
            out.ascii("\"@type\":").string(url).ascii(",\"@bytes\":").base64(in.data, in.at, bytesEnd);
        }
        close('}');
    }
}
