package io.jofka.sdk.mapping;

import static io.jofka.sdk.mapping.Calls.call;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Creates a mapper with the library that the application has. */
public final class DefaultMapper {
    public static final String JSONB = "jakarta.json.bind.";
    public static final String JACKSON_2 = "com.fasterxml.jackson.databind.";
    public static final String JACKSON_3 = "tools.jackson.databind.";

    private DefaultMapper() {}

    /** Prefers Jackson, which maps more classes, unless annotations of JSON-B are used. Jackson 3 would ignore some of Jackson 2. */
    public static Object of(Type type) {
        ApplicationClasses classes = new ApplicationClasses(type);
        ClassLoader loader = Stream.concat(
                        classes.all().stream().map(Class::getClassLoader),
                        Stream.of(Thread.currentThread().getContextClassLoader(), DefaultMapper.class.getClassLoader()))
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
        try {
            for (String version : classes.haveAnnotation(JSONB)
                    ? List.<String>of()
                    : classes.haveAnnotation(JACKSON_2) ? List.of(JACKSON_2) : List.of(JACKSON_3, JACKSON_2)) {
                Optional<Class<?>> mapper = find(version + "json.JsonMapper", loader);
                if (mapper.isPresent()) {
                    return jackson(mapper.get(), version, loader);
                }
            }
            Object jsonb = jsonb(loader)
                    .orElseThrow(
                            () -> new IllegalStateException(
                                    "Serde.json needs JSON-B or Jackson. Add"
                                            + " org.eclipse:yasson or com.fasterxml.jackson.core:jackson-databind to the application."));
            requireNoAlias(type);
            classes.all().forEach(DefaultMapper::requireFitForJsonb);
            return jsonb;
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create a JSON mapper. Pass your own to Serde.json.", e);
        }
    }

    public static void requireNoAlias(Type type) {
        if (new ApplicationClasses(type).haveAnnotation("JsonAlias")) {
            throw new IllegalArgumentException("JSON-B ignores @JsonAlias in " + type.getTypeName()
                    + ". Keep the old name with @JsonbProperty, or use Jackson.");
        }
    }

    /** JSON-B would fail only at the first record, as if the record were at fault. */
    private static void requireFitForJsonb(Class<?> type) {
        if (!type.isRecord() || ApplicationClasses.hasAnnotation(type, JSONB + "annotation.JsonbType")) {
            return;
        }
        if (!Modifier.isPublic(type.getModifiers())) {
            throw new IllegalArgumentException("JSON-B cannot map " + type.getName() + ". Make the record public.");
        }
        if (type.getDeclaredConstructors().length > 1 && !ApplicationClasses.hasAnnotation(type, "JsonbCreator")) {
            throw new IllegalArgumentException(
                    "JSON-B cannot read " + type.getName() + ". Mark one of its constructors with @JsonbCreator.");
        }
    }

    /** Writes nulls and base64 as Jackson does: a typed topic would put its default in the place of a missing field. */
    private static Optional<Object> jsonb(ClassLoader loader) throws ReflectiveOperationException {
        Class<?> settings = find(JSONB + "JsonbConfig", loader).orElse(null);
        if (settings == null) {
            return Optional.empty();
        }
        Object config = settings.getConstructor().newInstance();
        call(call(config, "withNullValues", true), "withBinaryDataStrategy", "BASE_64");
        try {
            return Optional.of(loader.loadClass(JSONB + "JsonbBuilder")
                    .getMethod("create", settings)
                    .invoke(null, config));
        } catch (InvocationTargetException withoutProvider) {
            return Optional.empty();
        }
    }

    /** Ignores unknown members, so that producers can add some, and writes times as text. */
    private static Object jackson(Class<?> mapper, String version, ClassLoader loader)
            throws ReflectiveOperationException {
        Object builder = call(mapper.getMethod("builder").invoke(null), "findAndAddModules");
        Class<?> reading = loader.loadClass(version + "DeserializationFeature");
        configure(builder, reading, "FAIL_ON_UNKNOWN_PROPERTIES", false);
        configure(builder, reading, "USE_BIG_DECIMAL_FOR_FLOATS", true);
        configure(builder, reading, "FAIL_ON_TRAILING_TOKENS", true);
        configure(builder, reading, "ACCEPT_FLOAT_AS_INT", false);
        boolean isOld = version.equals(JACKSON_2);
        Class<?> times = loader.loadClass(version + (isOld ? "SerializationFeature" : "cfg.DateTimeFeature"));
        configure(builder, times, "WRITE_DATES_AS_TIMESTAMPS", false);
        configure(builder, times, "WRITE_DATES_WITH_ZONE_ID", true);
        configure(builder, times, "WRITE_DURATIONS_AS_TIMESTAMPS", false);
        configure(builder, isOld ? reading : times, "ADJUST_DATES_TO_CONTEXT_TIME_ZONE", false);
        return call(builder, "build");
    }

    private static void configure(Object builder, Class<?> features, String name, boolean isOn)
            throws ReflectiveOperationException {
        call(builder, "configure", features.getField(name).get(null), isOn);
    }

    public static Optional<Class<?>> find(String name, @Nullable ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException absent) {
            return Optional.empty();
        }
    }
}
