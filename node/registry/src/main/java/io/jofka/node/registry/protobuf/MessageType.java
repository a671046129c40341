package io.jofka.node.registry.protobuf;

import static com.google.protobuf.WireFormat.WIRETYPE_LENGTH_DELIMITED;
import static java.util.Objects.requireNonNull;

import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.jofka.node.rest.data.schema.InvalidValue;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A message with its extensions, arranged for quick look-ups. Not changed after {@link MessageTypes} has built it. */
final class MessageType {
    /** How a message looks in JSON. A wrapper, a Struct and a ListValue look like their only field. */
    enum Shape {
        OBJECT,
        ONLY_FIELD,
        VALUE,
        ANY,
        TIMESTAMP,
        DURATION,
        FIELD_MASK
    }

    static final class Field {
        final FieldDescriptor descriptor;
        final FieldDescriptor.Type type;
        final String name;
        /** The position in {@link MessageType#fields}. */
        final int index;

        final int number;
        /** The wire type of one value. */
        final int wireType;
        /** The index of its oneof, or -1. */
        final int oneof;

        final boolean repeated;
        final boolean required;
        final boolean packable;
        final boolean map;
        /** Whether a missing field differs from one with the zero value. */
        final boolean presence;

        final boolean closedEnum;
        final boolean nullValue;
        final @Nullable MessageType message;

        Field(FieldDescriptor field, int index, @Nullable MessageType message) {
            this.index = index;
            this.message = message;
            descriptor = field;
            type = field.getType();
            name = field.isExtension() ? "[" + field.getFullName() + "]" : field.getName();
            number = field.getNumber();
            wireType = field.getLiteType().getWireType();
            oneof = field.getRealContainingOneof() == null
                    ? -1
                    : field.getRealContainingOneof().getIndex();
            repeated = field.isRepeated();
            required = field.isRequired();
            packable = field.isPackable();
            map = field.isMapField();
            presence = field.hasPresence();
            closedEnum =
                    type == FieldDescriptor.Type.ENUM && field.getEnumType().isClosed();
            nullValue =
                    type == FieldDescriptor.Type.ENUM && Symbols.typeName(field).equals("google.protobuf.NullValue");
        }

        MessageType messageType() {
            return requireNonNull(message);
        }

        /** Parsers accept repeated numbers both packed and one by one. */
        void checkWireType(int tag) {
            if ((tag & 7) != wireType && !(packable && (tag & 7) == WIRETYPE_LENGTH_DELIMITED)) {
                throw new InvalidValue("Field " + number + " has wire type " + (tag & 7) + ", but "
                                + Symbols.typeName(descriptor) + " needs " + wireType + ".")
                        .within(name);
            }
        }

        void checkEnum(int value) {
            if (closedEnum && descriptor.getEnumType().findValueByNumber(value) == null) {
                throw new InvalidValue(value + " is not a value of the enum " + Symbols.typeName(descriptor) + ".");
            }
        }
    }

    final Descriptor descriptor;
    final Shape shape;
    final int oneofs;
    /** In the order of their declaration; extensions last. */
    Field[] fields = {};

    List<Field> required = List.of();
    private @Nullable Field[] lowNumbers = {};
    private final Map<Integer, Field> highNumbers = new HashMap<>();
    private final Map<String, Field> names = new HashMap<>();

    MessageType(Descriptor descriptor, Shape shape) {
        this.descriptor = descriptor;
        this.shape = shape;
        oneofs = descriptor.getRealOneofs().size();
    }

    void define(List<Field> all) {
        fields = all.toArray(Field[]::new);
        required = all.stream().filter(field -> field.required).toList();
        lowNumbers = new Field[16 + 4 * fields.length];
        for (Field field : fields) {
            if (field.number < lowNumbers.length) {
                lowNumbers[field.number] = field;
            } else {
                highNumbers.put(field.number, field);
            }
            names.put(field.name, field);
            if (!field.descriptor.isExtension()) {
                names.putIfAbsent(field.descriptor.getJsonName(), field);
            }
        }
    }

    String name() {
        return descriptor.getFullName();
    }

    @Nullable
    Field field(int number) {
        return number < lowNumbers.length ? lowNumbers[number] : highNumbers.get(number);
    }

    /** By its declared name or its JSON name. */
    @Nullable
    Field field(String name) {
        return names.get(name);
    }

    /** @param present the indexes of the required fields that are set */
    void checkRequired(BitSet present) {
        for (Field field : required) {
            if (!present.get(field.index)) {
                throw new InvalidValue("The required field is missing.").within(field.name);
            }
        }
    }
}
