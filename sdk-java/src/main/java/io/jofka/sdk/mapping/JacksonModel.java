package io.jofka.sdk.mapping;

import com.fasterxml.jackson.annotation.JsonAnyGetter;
import com.fasterxml.jackson.annotation.JsonAnySetter;
import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Describes a type by the serializers or deserializers that a mapper of Jackson has built for it. So its naming strategy, mix-ins,
 * modules and creators all count.
 */
final class JacksonModel {
    private static final Set<JsonInclude.Include> OMITTING_EMPTY =
            Set.of(JsonInclude.Include.NON_EMPTY, JsonInclude.Include.NON_DEFAULT, JsonInclude.Include.CUSTOM);

    private JacksonModel() {}

    /** What a codec does. A custom one runs code of the application. */
    enum Kind {
        BEAN,
        CUSTOM,
        ARRAY,
        MAP,
        REFERENCE,
        OTHER
    }

    /** A serializer or deserializer with its type, in terms that Jackson 2 and 3 have in common. */
    interface Codec {
        /** Jackson's {@code JavaType}. */
        Object type();

        Class<?> raw();

        Kind kind();

        /** Of an array, a map or a reference. */
        Codec content();

        /** Of a bean. */
        List<Member> members();

        /** Those that annotations or the mapper name. */
        Stream<Class<?>> namedSubtypes();

        Codec subtype(Class<?> subtype);

        /** Whether the JSON is inside an object whose only member names the subclass. */
        boolean isWrapped();

        String write(Object value);
    }

    /** @param inclusions the rules of the mapper, the property and its class for what is written */
    record Member(
            String name,
            List<String> aliases,
            Codec codec,
            boolean readsNull,
            JsonFormat.Value format,
            List<JsonInclude.Value> inclusions) {}

    static Mapped describe(Codec codec) {
        Class<?> raw = codec.raw();
        return switch (codec.kind()) {
            case BEAN ->
                bean(
                        codec,
                        () -> codec.members().stream()
                                .map(JacksonModel::property)
                                .toList());
            case CUSTOM -> Mapped.ANY;
            case ARRAY -> raw == byte[].class ? Mapped.Scalar.of(raw) : new Mapped.Items(describe(codec.content()));
            case MAP -> new Mapped.Entries(describe(codec.content()));
            case REFERENCE -> describe(codec.content());
            case OTHER ->
                raw.isEnum()
                        ? symbols(codec)
                        : ApplicationClasses.isOwn(raw) && Modifier.isAbstract(raw.getModifiers())
                                ? bean(codec, List::of)
                                : Mapped.Scalar.of(raw);
        };
    }

    private static Mapped bean(Codec codec, Supplier<List<Mapped.Property>> properties) {
        Class<?> raw = codec.raw();
        // the JSON of these has members that are not among the properties
        boolean isOpen = Modifier.isAbstract(raw.getModifiers())
                || ApplicationClasses.annotations(raw)
                        .anyMatch(one -> one instanceof JsonUnwrapped
                                || one instanceof JsonAnyGetter
                                || one instanceof JsonAnySetter);
        return new Mapped.Bean(
                codec.type(),
                codec.isWrapped() ? Mapped.Shape.WRAPPED : isOpen ? Mapped.Shape.OPEN : Mapped.Shape.EXACT,
                properties,
                () -> Stream.concat(codec.namedSubtypes(), ApplicationClasses.permittedSubclasses(raw))
                        .filter(subtype -> subtype != raw && raw.isAssignableFrom(subtype))
                        .distinct()
                        .map(subtype -> describe(codec.subtype(subtype)))
                        .toList());
    }

    private static Mapped.Property property(Member member) {
        Class<?> declared = member.codec().raw();
        Mapped value = describe(member.codec());
        // however a time is written, a node must know that it is one to keep its offset and its unit
        boolean isCustomTime =
                value.equals(Mapped.ANY) && Mapped.Scalar.of(declared).name().equals("time");
        return new Mapped.Property(
                member.name(),
                member.aliases(),
                member.readsNull() && declared.isPrimitive() ? Object.class : declared,
                isCustomTime ? Mapped.Scalar.of(declared) : value,
                isCustomTime || member.format().hasShape() || member.format().hasPattern(),
                member.inclusions().stream().anyMatch(rule -> OMITTING_EMPTY.contains(rule.getValueInclusion())));
    }

    private static Mapped symbols(Codec codec) {
        List<String> written =
                Arrays.stream(codec.raw().getEnumConstants()).map(codec::write).toList();
        return written.stream().allMatch(json -> json.startsWith("\""))
                ? Mapped.Scalar.ofEnum(written.stream()
                        .map(json -> json.substring(1, json.length() - 1))
                        .toList())
                : Mapped.ANY;
    }
}
