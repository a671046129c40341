package io.jofka.sdk.mapping;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.annotation.JsonbDateFormat;
import jakarta.json.bind.annotation.JsonbProperty;
import jakarta.json.bind.annotation.JsonbTransient;
import jakarta.json.bind.annotation.JsonbTypeAdapter;
import jakarta.json.bind.annotation.JsonbTypeDeserializer;
import jakarta.json.bind.annotation.JsonbTypeInfo;
import jakarta.json.bind.annotation.JsonbTypeSerializer;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** JSON-B cannot be asked for the properties of a class, so these are the rules of its specification. A probe shows its naming strategy. */
public final class JsonbModel {
    private static final List<Class<? extends Annotation>> CUSTOM =
            List.of(JsonbTypeAdapter.class, JsonbTypeSerializer.class, JsonbTypeDeserializer.class);

    /** Shows how a mapper names fields. */
    public record Probe(int twoWords) {}

    private final FieldNaming naming;

    private JsonbModel(FieldNaming naming) {
        this.naming = naming;
    }

    /** With an unknown way of naming, the members are unknown too, and records are read as they were written. */
    static Mapped of(Jsonb jsonb, Type type) {
        return FieldNaming.ofProbe(probe(jsonb))
                .map(naming -> new JsonbModel(naming).describe(type, Map.of()))
                .orElse(Mapped.ANY);
    }

    private static String probe(Jsonb jsonb) {
        try {
            return jsonb.toJson(new Probe(1));
        } catch (RuntimeException withoutRecords) {
            return "twoWords";
        }
    }

    /** @param arguments the values of the type variables */
    private Mapped describe(Type type, Map<Type, Mapped> arguments) {
        if (type instanceof WildcardType wildcard) {
            return describe(wildcard.getUpperBounds()[0], arguments);
        } else if (type instanceof ParameterizedType generic && generic.getRawType() instanceof Class<?> raw) {
            Type[] given = generic.getActualTypeArguments();
            if (ApplicationClasses.isOwn(raw)) {
                return bean(type, raw, bind(generic, arguments));
            }
            Mapped last = describe(given[given.length - 1], arguments);
            return Map.class.isAssignableFrom(raw)
                    ? new Mapped.Entries(last)
                    : Iterable.class.isAssignableFrom(raw) ? new Mapped.Items(last) : last;
        } else if (!(type instanceof Class<?> plain)) {
            return arguments.getOrDefault(type, Mapped.ANY);
        } else if (plain.isArray() && plain != byte[].class) {
            return new Mapped.Items(describe(plain.getComponentType(), arguments));
        } else if (plain.isEnum()) {
            return Mapped.Scalar.ofEnum(Arrays.stream(plain.getDeclaredFields())
                    .filter(Field::isEnumConstant)
                    .map(constant -> givenName(List.of(constant)).orElse(constant.getName()))
                    .toList());
        } else {
            return ApplicationClasses.isOwn(plain) ? bean(type, plain, Map.of()) : Mapped.Scalar.of(plain);
        }
    }

    private Map<Type, Mapped> bind(ParameterizedType generic, Map<Type, Mapped> outer) {
        Map<Type, Mapped> bound = new HashMap<>();
        Type[] variables = ((Class<?>) generic.getRawType()).getTypeParameters();
        for (int i = 0; i < variables.length; i++) {
            bound.put(variables[i], describe(generic.getActualTypeArguments()[i], outer));
        }
        return bound;
    }

    private Mapped bean(Type type, Class<?> raw, Map<Type, Mapped> arguments) {
        if (isCustom(List.of(raw)) || Iterable.class.isAssignableFrom(raw) || Map.class.isAssignableFrom(raw)) {
            return Mapped.ANY;
        }
        return new Mapped.Bean(
                type,
                Modifier.isAbstract(raw.getModifiers()) ? Mapped.Shape.OPEN : Mapped.Shape.EXACT,
                () -> properties(raw, arguments),
                () -> ApplicationClasses.permittedSubclasses(raw)
                        .map(subclass -> describe(subclass, Map.of()))
                        .toList());
    }

    private List<Mapped.Property> properties(Class<?> type, Map<Type, Mapped> arguments) {
        List<Mapped.Property> all = new ArrayList<>();
        Arrays.stream(type.getDeclaredFields())
                .filter(field ->
                        !field.isSynthetic() && (field.getModifiers() & (Modifier.STATIC | Modifier.TRANSIENT)) == 0)
                .forEach(field -> property(field, arguments).ifPresent(all::add));
        Class<?> parent = type.getSuperclass();
        if (parent != null && ApplicationClasses.isOwn(parent)) {
            all.addAll(properties(
                    parent,
                    type.getGenericSuperclass() instanceof ParameterizedType generic
                            ? bind(generic, arguments)
                            : Map.of()));
        }
        return all;
    }

    /** The getter has the type that is mapped, which may be another one than that of the field. */
    private Optional<Mapped.Property> property(Field field, Map<Type, Mapped> arguments) {
        List<Method> accessors = Arrays.stream(field.getDeclaringClass().getDeclaredMethods())
                .filter(method -> !method.isBridge()
                        && Stream.of("", "get", "set", "is")
                                .anyMatch(prefix -> method.getName().equalsIgnoreCase(prefix + field.getName())))
                .toList();
        List<AnnotatedElement> places = new ArrayList<>(accessors);
        places.add(field);
        if ((accessors.isEmpty() && !Modifier.isPublic(field.getModifiers())) || has(places, JsonbTransient.class)) {
            return Optional.empty();
        }
        Optional<Method> getter = accessors.stream()
                .filter(method -> method.getParameterCount() == 0)
                .findFirst();
        // the property of a bean's isFragile() is fragile
        boolean losesPrefix = !field.getDeclaringClass().isRecord()
                && field.getName().matches("is[A-Z].*")
                && getter.filter(method -> method.getName().equals(field.getName()))
                        .isPresent();
        String name = losesPrefix
                ? Character.toLowerCase(field.getName().charAt(2))
                        + field.getName().substring(3)
                : field.getName();
        return Optional.of(new Mapped.Property(
                givenName(places).orElse(naming.apply(name)),
                List.of(),
                getter.isPresent() ? getter.get().getReturnType() : field.getType(),
                isCustom(places)
                        ? Mapped.ANY
                        : describe(getter.map(Method::getGenericReturnType).orElse(field.getGenericType()), arguments),
                has(places, JsonbDateFormat.class),
                false));
    }

    /** Whether the annotation takes the mapping of a type out of the usual rules. */
    static boolean mapsType(Annotation annotation) {
        return CUSTOM.contains(annotation.annotationType()) || annotation instanceof JsonbTypeInfo;
    }

    private static boolean isCustom(List<AnnotatedElement> places) {
        return CUSTOM.stream().anyMatch(annotation -> has(places, annotation));
    }

    private static boolean has(List<AnnotatedElement> places, Class<? extends Annotation> annotation) {
        return places.stream().anyMatch(place -> place.isAnnotationPresent(annotation));
    }

    private static Optional<String> givenName(List<AnnotatedElement> places) {
        return places.stream()
                .flatMap(place -> Stream.ofNullable(place.getAnnotation(JsonbProperty.class)))
                .map(JsonbProperty::value)
                .filter(name -> !name.isEmpty())
                .findFirst();
    }
}
