package io.jofka.sdk.mapping;

import static io.jofka.sdk.mapping.Calls.call;
import static io.jofka.sdk.mapping.Calls.optional;
import static io.jofka.sdk.mapping.Calls.test;

import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Looks at the serializers or deserializers that a mapper of Jackson 2 or 3 has built for a type. So its naming strategy, mix-ins,
 * modules and creators all count. A codec is one of those two.
 */
public final class JacksonModel {
    private final Object mapper;
    private final boolean isWriting;
    private final boolean isVersion2;
    private final Object context;
    private final Object config;

    private JacksonModel(Object mapper, boolean isWriting) {
        this.mapper = mapper;
        this.isWriting = isWriting;
        this.isVersion2 =
                Calls.ancestors(mapper).anyMatch(type -> type.getName().startsWith(DefaultMapper.JACKSON_2));
        if (!isVersion2) {
            context = call(mapper, isWriting ? "_serializationContext" : "_deserializationContext");
        } else if (isWriting) {
            context = call(mapper, "getSerializerProviderInstance");
        } else {
            context = call(
                    call(mapper, "getDeserializationContext"),
                    "createDummyInstance",
                    call(mapper, "getDeserializationConfig"));
        }
        config = call(context, "getConfig");
    }

    /** @param isWriting whether to describe the JSON that the mapper writes, rather than that which it reads */
    public static Mapped of(Object mapper, Type type, boolean isWriting) {
        return new JacksonModel(mapper, isWriting).describe(call(mapper, "constructType", type), Optional.empty());
    }

    /** @param chosen the codec of a property, which its annotations may have selected */
    private Mapped describe(Object type, Optional<Object> chosen) {
        Object codec = chosen.orElseGet(
                () -> call(context, isWriting ? "findValueSerializer" : "findNonContextualValueDeserializer", type));
        Class<?> raw = (Class<?>) call(type, "getRawClass");
        if (is(codec, "Bean(Des|S)erializerBase")) {
            return bean(type, raw, codec);
        } else if (!codec.getClass().getName().matches("(com\\.fasterxml|tools)\\.jackson\\..*")
                || is(codec, "Std(Delegating|Converting).*")) {
            return Mapped.ANY;
        } else if (raw.isEnum()) {
            return symbols(raw);
        } else if (raw != byte[].class && (test(type, "isContainerType") || test(type, "isReferenceType"))) {
            Optional<Object> ofContent = is(codec, "ContainerDeserializerBase|(Std)?ContainerSerializer")
                    ? optional(codec, isWriting ? "getContentSerializer" : "getContentDeserializer")
                    : Optional.empty();
            Mapped content = describe(call(type, "getContentType"), ofContent);
            return test(type, "isReferenceType")
                    ? content
                    : test(type, "isMapLikeType") ? new Mapped.Entries(content) : new Mapped.Items(content);
        }
        return ApplicationClasses.isOwn(raw) && Modifier.isAbstract(raw.getModifiers())
                ? new Mapped.Bean(type, shape(type, true), List::of, () -> subtypes(type, raw))
                : Mapped.Scalar.of(raw);
    }

    private Mapped bean(Object type, Class<?> raw, Object codec) {
        if (!isWriting && !readsMembers(call(codec, "getValueInstantiator"))) {
            return Mapped.ANY;
        }
        List<Object> members = new ArrayList<>();
        ((Iterator<?>) call(codec, "properties")).forEachRemaining(members::add);
        // the JSON of these has members that are not among the properties
        boolean isOpen = Modifier.isAbstract(raw.getModifiers())
                || Stream.of("JsonUnwrapped", "JsonAny").anyMatch(name -> ApplicationClasses.hasAnnotation(raw, name));
        members.removeIf(member -> isWriting
                ? is(member, "AnyGetterWriter|UnwrappingBeanPropertyWriter")
                : test(member, "isIgnorable") || test(member, "isInjectionOnly"));
        return new Mapped.Bean(
                type,
                shape(type, isOpen),
                () -> members.stream().map(member -> property(member, type)).toList(),
                () -> subtypes(type, raw));
    }

    private Mapped.Shape shape(Object type, boolean isOpen) {
        boolean isWrapped = isWriting
                && optional(context, "findTypeSerializer", type)
                        .filter(ids -> call(ids, "getTypeInclusion").toString().equals("WRAPPER_OBJECT"))
                        .isPresent();
        return isWrapped ? Mapped.Shape.WRAPPED : isOpen ? Mapped.Shape.OPEN : Mapped.Shape.EXACT;
    }

    /** By the settings of the mapper, or an annotation of the property or of its class. */
    private boolean omitsEmpty(Object property, Object owner) {
        Object annotations = call(config, "getAnnotationIntrospector");
        Object ofClass = isVersion2
                ? call(annotations, "findPropertyInclusion", annotated(owner))
                : call(annotations, "findPropertyInclusion", config, annotated(owner));
        return Stream.of(ofClass, call(property, "findPropertyInclusion", config, call(owner, "getRawClass")))
                .anyMatch(rule -> call(rule, "getValueInclusion").toString().matches("NON_EMPTY|NON_DEFAULT|CUSTOM"));
    }

    private Object annotated(Object type) {
        return isVersion2
                ? call(call(config, "introspectClassAnnotations", type), "getClassInfo")
                : call(context, "introspectClassAnnotations", type);
    }

    /** Other classes are created from one value, such as a string. */
    private static boolean readsMembers(Object creators) {
        return !test(creators, "canCreateUsingDelegate")
                && (test(creators, "canCreateFromObjectWith") || test(creators, "canCreateUsingDefault"));
    }

    private Mapped.Property property(Object property, Object owner) {
        Object type = call(property, "getType");
        Optional<Object> codec = optional(property, isWriting ? "getSerializer" : "getValueDeserializer");
        Class<?> declared = (Class<?>) call(type, "getRawClass");
        boolean readsNull =
                !isWriting && !optional(property, "getNullValueProvider").equals(codec);
        Mapped value = describe(type, codec);
        // however a time is written, a node must know that it is one to keep its offset and its unit
        boolean isCustomTime =
                value.equals(Mapped.ANY) && Mapped.Scalar.of(declared).name().equals("time");
        Object format = call(property, "findPropertyFormat", config, declared);
        return new Mapped.Property(
                (String) call(property, "getName"),
                ((List<?>) call(property, "findAliases", config))
                        .stream()
                                .map(alias -> (String) call(alias, "getSimpleName"))
                                .toList(),
                readsNull && declared.isPrimitive() ? Object.class : declared,
                isCustomTime ? Mapped.Scalar.of(declared) : value,
                isCustomTime || test(format, "hasShape") || test(format, "hasPattern"),
                isWriting && omitsEmpty(property, owner));
    }

    private Mapped symbols(Class<?> type) {
        List<String> written = Arrays.stream(type.getEnumConstants())
                .map(constant -> (String) call(mapper, "writeValueAsString", constant))
                .toList();
        return written.stream().allMatch(json -> json.startsWith("\""))
                ? Mapped.Scalar.ofEnum(written.stream()
                        .map(json -> json.substring(1, json.length() - 1))
                        .toList())
                : Mapped.ANY;
    }

    private List<Mapped> subtypes(Object type, Class<?> raw) {
        Collection<?> named = (Collection<?>)
                call(call(config, "getSubtypeResolver"), "collectAndResolveSubtypesByClass", config, annotated(type));
        return Stream.<Class<?>>concat(
                        named.stream().map(subtype -> (Class<?>) call(subtype, "getType")),
                        Stream.ofNullable(raw.getPermittedSubclasses()).flatMap(Arrays::stream))
                .filter(subtype -> subtype != raw && raw.isAssignableFrom(subtype))
                .distinct()
                .map(subtype -> describe(
                        call(call(config, "getTypeFactory"), "constructSpecializedType", type, subtype),
                        Optional.empty()))
                .toList();
    }

    /** Whether the simple name of its class or of a superclass matches. */
    private static boolean is(Object instance, String pattern) {
        return Calls.ancestors(instance).anyMatch(type -> type.getSimpleName().matches(pattern));
    }
}
