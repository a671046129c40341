package io.jofka.sdk.mapping;

import java.math.BigDecimal;
import java.time.Year;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;

/** What a mapper makes of a Java type. The members of an object are found when they are needed, since it may be recursive. */
public sealed interface Mapped {
    /** The mapper runs code of the application, so the JSON may be anything. */
    Scalar ANY = new Scalar("any");

    /** @param name as the nodes take it, such as {@code long} or {@code enum=A,B} */
    record Scalar(String name) implements Mapped {
        private static final Map<Class<?>, String> NAMES = Map.ofEntries(
                Map.entry(Boolean.class, "boolean"),
                Map.entry(Byte.class, "byte"),
                Map.entry(Short.class, "short"),
                Map.entry(Integer.class, "int"),
                Map.entry(Long.class, "long"),
                Map.entry(Float.class, "float"),
                Map.entry(Double.class, "double"),
                Map.entry(BigDecimal.class, "decimal"),
                Map.entry(String.class, "text"),
                Map.entry(UUID.class, "text"),
                Map.entry(byte[].class, "bytes"));

        /** For a class that the library maps by itself. */
        static Scalar of(Class<?> type) {
            if (type.isPrimitive() || NAMES.containsKey(type)) {
                return new Scalar(NAMES.getOrDefault(type, type.getName()));
            }
            return type.getName().startsWith("java.time.") ? new Scalar("time") : ANY;
        }

        static Scalar ofEnum(List<String> symbols) {
            return new Scalar(
                    "enum=" + String.join(",", symbols.stream().sorted().toList()));
        }
    }

    /** A JSON array. */
    record Items(Mapped item) implements Mapped {}

    /** A JSON object with any names. */
    record Entries(Mapped value) implements Mapped {}

    /**
     * A JSON object with known members.
     *
     * @param type equal for equal types, with their type arguments
     */
    record Bean(Object type, Shape shape, Supplier<List<Property>> properties, Supplier<List<Mapped>> subtypes)
            implements Mapped {}

    /** How the JSON of a bean relates to its properties. */
    enum Shape {
        EXACT,
        /** It may have other members, as that of a subclass has. */
        OPEN,
        /** It is inside an object whose only member names the subclass. */
        WRAPPED
    }

    /**
     * @param declared the class of the property, or {@code Object} for a primitive for which the mapper has a way to read null
     * @param hasFormat whether an annotation says how it is written
     * @param omitsEmpty whether the mapper leaves it out also if it is empty, so that its absence does not mean null
     */
    record Property(
            String name, List<String> aliases, Class<?> declared, Mapped value, boolean hasFormat, boolean omitsEmpty) {
        /** Whether a time may be an integer. */
        boolean hasUnit() {
            return hasFormat || declared == Year.class;
        }
    }
}
