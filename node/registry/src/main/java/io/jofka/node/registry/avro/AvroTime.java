package io.jofka.node.registry.avro;

import io.jofka.node.rest.data.schema.InvalidValue;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import org.apache.avro.Schema;
import org.jspecify.annotations.Nullable;

/** Dates, times and timestamps as ISO 8601 text. */
record AvroTime(String name, Form form, long unitsPerSecond) implements AvroLogical {
    private static final long NANOS_PER_SECOND = 1_000_000_000;
    private static final long SECONDS_PER_DAY = 86_400;

    enum Form {
        DATE,
        TIME,
        TIMESTAMP,
        LOCAL_TIMESTAMP
    }

    static @Nullable AvroTime named(String name) {
        long units = name.endsWith("millis") ? 1000 : name.endsWith("micros") ? 1_000_000 : NANOS_PER_SECOND;
        return switch (name) {
            case "date" -> new AvroTime(name, Form.DATE, 0);
            case "time-millis", "time-micros" -> new AvroTime(name, Form.TIME, units);
            case "timestamp-millis", "timestamp-micros", "timestamp-nanos" -> new AvroTime(name, Form.TIMESTAMP, units);
            case "local-timestamp-millis", "local-timestamp-micros", "local-timestamp-nanos" ->
                new AvroTime(name, Form.LOCAL_TIMESTAMP, units);
            default -> null;
        };
    }

    @Override
    public void check(AvroType type, AvroInput in) {
        readUnits(type, in);
    }

    private long readUnits(AvroType type, AvroInput in) {
        long units = type.kind == Schema.Type.INT ? in.readInt() : in.readLong();
        if (form == Form.TIME && (units < 0 || units >= SECONDS_PER_DAY * unitsPerSecond)) {
            throw new InvalidValue("A " + name + " must be at least 00:00 and before 24:00.");
        }
        return units;
    }

    @Override
    public String read(AvroType type, AvroInput in) {
        long units = readUnits(type, in);
        if (form == Form.DATE) {
            return LocalDate.ofEpochDay(units).toString();
        }
        int nanos = (int) (Math.floorMod(units, unitsPerSecond) * (NANOS_PER_SECOND / unitsPerSecond));
        LocalDateTime time = LocalDateTime.ofEpochSecond(Math.floorDiv(units, unitsPerSecond), nanos, ZoneOffset.UTC);
        String text = form == Form.TIME ? time.toLocalTime().toString() : time.toString();
        return text + (time.getSecond() == 0 && nanos == 0 ? ":00" : "") + (form == Form.TIMESTAMP ? "Z" : "");
    }

    @Override
    public void write(AvroType type, String text, AvroOutput out) {
        String iso = text.replace(' ', 'T');
        try {
            out.number(
                    switch (form) {
                        case DATE -> Math.toIntExact(LocalDate.parse(iso).toEpochDay());
                        case TIME ->
                            units(LocalTime.parse(iso).atDate(LocalDate.EPOCH).toInstant(ZoneOffset.UTC));
                        case TIMESTAMP -> units(OffsetDateTime.parse(iso).toInstant());
                        case LOCAL_TIMESTAMP -> units(LocalDateTime.parse(iso).toInstant(ZoneOffset.UTC));
                    });
        } catch (DateTimeException notIso) {
            throw malformed();
        } catch (ArithmeticException overflow) {
            throw new InvalidValue("The value is out of range for a " + name + ".");
        }
    }

    private long units(Instant time) {
        long nanosPerUnit = NANOS_PER_SECOND / unitsPerSecond;
        if (time.getNano() % nanosPerUnit != 0) {
            throw new InvalidValue("The seconds have more decimal places than a " + name + " can hold.");
        }
        int carry = time.getEpochSecond() < 0 ? 1 : 0; // so that the earliest time does not overflow
        return Math.addExact(
                Math.multiplyExact(time.getEpochSecond() + carry, unitsPerSecond),
                time.getNano() / nanosPerUnit - carry * unitsPerSecond);
    }

    @Override
    public boolean canRead(AvroLogical writer) {
        return writer instanceof AvroTime other
                && other.unitsPerSecond == unitsPerSecond
                && (other.form == Form.TIME) == (form == Form.TIME);
    }

    @Override
    public String example() {
        return switch (form) {
            case DATE -> "2026-01-31";
            case TIME -> "12:30:00";
            case TIMESTAMP -> "2026-01-31T12:30:00Z";
            case LOCAL_TIMESTAMP -> "2026-01-31T12:30:00";
        };
    }

    @Override
    public String toString() {
        return name;
    }
}
