package io.jofka.node.registry.avro;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.node.rest.data.schema.InvalidValue;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** A logical type. It converts between data and the text of a JSON string or, for decimals, of a JSON number. */
interface AvroLogical {
    /** Null also for unknown and invalid logical types, which the specification says to ignore. */
    static @Nullable AvroLogical of(Schema schema) {
        LogicalType type = LogicalTypes.fromSchemaIgnoreInvalid(schema);
        if (type instanceof LogicalTypes.Decimal decimal) {
            return new AvroDecimal(decimal.getPrecision(), decimal.getScale());
        }
        return type == null
                ? null
                : switch (type.getName()) {
                    case "big-decimal" -> new AvroDecimal(AvroDecimal.MAX_DIGITS, AvroDecimal.ANY_SCALE);
                    case "uuid" -> new Uuid();
                    case "duration" -> new Interval();
                    default -> AvroTime.named(type.getName());
                };
    }

    /** Consumes a value and rejects what {@link #read} rejects. */
    void check(AvroType type, AvroInput in);

    String read(AvroType type, AvroInput in);

    void write(AvroType type, String text, AvroOutput out);

    String example();

    /** Whether stored values of the other type mean the same in this one. */
    default boolean canRead(AvroLogical writer) {
        return equals(writer);
    }

    default InvalidValue malformed() {
        return new InvalidValue("Expected a " + this + " such as \"" + example() + "\".");
    }

    /** A UUID in a string or in 16 bytes. */
    record Uuid() implements AvroLogical {
        @Override
        public void check(AvroType type, AvroInput in) {
            if (type.kind != Schema.Type.STRING) {
                in.bytes(type);
                return;
            }
            int from = in.string();
            if (!in.acceptsAnyUuid) {
                checkText(in.data, from, in.position());
            }
        }

        /** Python's libraries also write UUIDs without hyphens. */
        private void checkText(byte[] text, int from, int to) {
            boolean hasHyphens = to - from == 36;
            boolean valid = hasHyphens || to - from == 32;
            for (int i = 0; valid && i < to - from; i++) {
                valid = (hasHyphens && (i == 8 || i == 13 || i == 18 || i == 23))
                        ? text[from + i] == '-'
                        : HexFormat.isHexDigit(text[from + i]);
            }
            if (!valid) {
                throw malformed();
            }
        }

        /** For 16 bytes; a string is printed as it is. */
        @Override
        public String read(AvroType type, AvroInput in) {
            in.bytes(type);
            ByteBuffer bits = ByteBuffer.wrap(in.data, in.position() - 16, 16);
            return new UUID(bits.getLong(), bits.getLong()).toString();
        }

        @Override
        public void write(AvroType type, String text, AvroOutput out) {
            byte[] utf8 = text.getBytes(UTF_8);
            checkText(utf8, 0, utf8.length);
            out.bytes(
                    type,
                    type.kind == Schema.Type.STRING ? utf8 : HexFormat.of().parseHex(text.replace("-", "")));
        }

        @Override
        public String example() {
            return "00000000-0000-4000-8000-000000000000";
        }

        @Override
        public String toString() {
            return "uuid";
        }
    }

    /** Avro's {@code duration}: months, days and milliseconds, each unsigned in four bytes. */
    record Interval() implements AvroLogical {
        private static final Pattern ISO =
                Pattern.compile("P(?=.)(?:#Y)?(?:#M)?(?:#W)?(?:#D)?(?:T(?=.)(?:#H)?(?:#M)?(?:#(?:\\.(\\d{1,3}))?S)?)?"
                        .replace("#", "(\\d{1,10})"));

        @Override
        public void check(AvroType type, AvroInput in) {
            in.bytes(type);
        }

        @Override
        public String read(AvroType type, AvroInput in) {
            return "P" + in.littleEndian(4) + "M" + in.littleEndian(4) + "DT"
                    + BigDecimal.valueOf(in.littleEndian(4), 3) + "S";
        }

        @Override
        public void write(AvroType type, String text, AvroOutput out) {
            Matcher iso = ISO.matcher(text);
            if (!iso.matches()) {
                throw malformed();
            }
            long months = 12 * part(iso, 1) + part(iso, 2);
            long days = 7 * part(iso, 3) + part(iso, 4);
            long seconds = 3600 * part(iso, 5) + 60 * part(iso, 6) + part(iso, 7);
            long millis = 1000 * seconds + (iso.group(8) == null ? 0 : Long.parseLong(iso.group(8) + "00", 0, 3, 10));
            if ((months | days | millis) >>> Integer.SIZE != 0) {
                throw new InvalidValue("The months, days and milliseconds of a duration must each be less than 2^32.");
            }
            out.littleEndian(months, 4);
            out.littleEndian(days, 4);
            out.littleEndian(millis, 4);
        }

        private static long part(Matcher iso, int group) {
            return iso.group(group) == null ? 0 : Long.parseLong(iso.group(group));
        }

        @Override
        public String example() {
            return "P1M2DT3.000S";
        }

        @Override
        public String toString() {
            return "duration";
        }
    }
}
