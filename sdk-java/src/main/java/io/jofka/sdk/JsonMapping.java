package io.jofka.sdk;

import java.lang.reflect.AccessibleObject;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A serde that uses JSON-B, Jackson 2 or Jackson 3 by reflection, so that the SDK depends on none of them. */
final class JsonMapping<T> implements Serde<T> {
    private static final String JSONB = "jakarta.json.bind.";
    private static final String JACKSON_2 = "com.fasterxml.jackson.databind.";
    private static final String JACKSON_3 = "tools.jackson.databind.";

    private final Object mapper;
    private final Method write;
    private final Method read;
    /** The type as {@link #read} takes it. */
    private final Object type;

    private JsonMapping(Object mapper, Method write, Method read, Object type) {
        this.mapper = mapper;
        this.write = write;
        this.read = read;
        this.type = type;
    }

    static <T> Serde<T> of(Object mapper, Class<T> type) {
        ClassLoader loader = mapper.getClass().getClassLoader();
        Class<?> api = Stream.of(JSONB + "Jsonb", JACKSON_3 + "ObjectMapper", JACKSON_2 + "ObjectMapper")
                .flatMap(name -> find(name, loader).stream())
                .filter(one -> one.isInstance(mapper))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The mapper must be a Jsonb or an ObjectMapper, not a "
                        + mapper.getClass().getName() + "."));
        try {
            if (api.getName().startsWith(JSONB)) {
                return new JsonMapping<>(
                        mapper,
                        api.getMethod("toJson", Object.class),
                        api.getMethod("fromJson", String.class, Type.class),
                        type);
            }
            Method typeOf = api.getMethod("constructType", Type.class);
            return new JsonMapping<>(
                    mapper,
                    api.getMethod("writeValueAsString", Object.class),
                    api.getMethod("readValue", String.class, typeOf.getReturnType()),
                    typeOf.invoke(mapper, type));
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("This version of " + api.getName() + " is not supported.", e);
        }
    }

    /** Prefers JSON-B, unless the class has annotations of Jackson. */
    static <T> Serde<T> of(Class<T> type) {
        ClassLoader loader = Stream.of(
                        type.getClassLoader(),
                        Thread.currentThread().getContextClassLoader(),
                        JsonMapping.class.getClassLoader())
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
        try {
            Optional<Object> mapper = hasJacksonAnnotations(type) ? Optional.empty() : jsonb(loader);
            for (String version : List.of(JACKSON_3, JACKSON_2)) {
                mapper = mapper.isPresent() ? mapper : jackson(version, loader);
            }
            return of(
                    mapper.orElseThrow(
                            () -> new IllegalStateException(
                                    "Serde.json needs JSON-B or Jackson. Add"
                                            + " org.eclipse:yasson or com.fasterxml.jackson.core:jackson-databind to the application.")),
                    type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create a JSON mapper. Pass your own to Serde.json.", e);
        }
    }

    private static boolean hasJacksonAnnotations(Class<?> type) {
        Stream<AccessibleObject> members = Stream.<AccessibleObject[]>of(
                        type.getDeclaredFields(), type.getDeclaredMethods(), type.getDeclaredConstructors())
                .flatMap(Arrays::stream);
        return Stream.concat(
                        Arrays.stream(type.getAnnotations()),
                        members.flatMap(member -> Arrays.stream(member.getAnnotations())))
                .anyMatch(annotation -> annotation.annotationType().getName().contains(".jackson."));
    }

    /** Writes nulls and base64 as Jackson does: a typed topic would put its default in the place of a missing field. */
    private static Optional<Object> jsonb(ClassLoader loader) throws ReflectiveOperationException {
        Class<?> settings = find(JSONB + "JsonbConfig", loader).orElse(null);
        if (settings == null) {
            return Optional.empty();
        }
        Object config = settings.getConstructor().newInstance();
        settings.getMethod("withNullValues", Boolean.class).invoke(config, true);
        settings.getMethod("withBinaryDataStrategy", String.class).invoke(config, "BASE_64");
        try {
            return Optional.of(loader.loadClass(JSONB + "JsonbBuilder")
                    .getMethod("create", settings)
                    .invoke(null, config));
        } catch (InvocationTargetException withoutProvider) {
            return Optional.empty();
        }
    }

    /** Ignores unknown members, so that producers can add some, and writes times as text. */
    private static Optional<Object> jackson(String version, ClassLoader loader) throws ReflectiveOperationException {
        Class<?> mapper = find(version + "json.JsonMapper", loader).orElse(null);
        if (mapper == null) {
            return Optional.empty();
        }
        Object builder = mapper.getMethod("builder").invoke(null);
        builder.getClass().getMethod("findAndAddModules").invoke(builder);
        Class<?> reading = loader.loadClass(version + "DeserializationFeature");
        configure(builder, reading, "FAIL_ON_UNKNOWN_PROPERTIES", false);
        configure(builder, reading, "FAIL_ON_NULL_FOR_PRIMITIVES", false);
        configure(builder, reading, "FAIL_ON_TRAILING_TOKENS", true);
        configure(builder, reading, "ACCEPT_FLOAT_AS_INT", false);
        if (version.equals(JACKSON_2)) {
            configure(builder, loader.loadClass(version + "SerializationFeature"), "WRITE_DATES_AS_TIMESTAMPS", false);
        }
        return Optional.of(builder.getClass().getMethod("build").invoke(builder));
    }

    private static void configure(Object builder, Class<?> features, String name, boolean isOn)
            throws ReflectiveOperationException {
        builder.getClass()
                .getMethod("configure", features, boolean.class)
                .invoke(builder, features.getField(name).get(null), isOn);
    }

    private static Optional<Class<?>> find(String name, @Nullable ClassLoader loader) {
        try {
            return Optional.of(Class.forName(name, false, loader));
        } catch (ClassNotFoundException absent) {
            return Optional.empty();
        }
    }

    @Override
    public Form form() {
        return Form.JSON;
    }

    @Override
    public byte[] toBytes(T value) {
        return ((String) call(write, value)).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    @SuppressWarnings("unchecked")
    public T fromBytes(ByteBuffer bytes) {
        try {
            return (T) call(
                    read,
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(bytes.duplicate())
                            .toString(),
                    type);
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the data is not UTF-8", e);
        }
    }

    private Object call(Method method, Object... arguments) {
        try {
            return method.invoke(mapper, arguments);
        } catch (InvocationTargetException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (cause instanceof Error error) {
                throw error;
            }
            throw cause instanceof RuntimeException unchecked
                    ? unchecked
                    : new IllegalArgumentException(cause.getMessage(), cause);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("The JSON library is not accessible.", e);
        }
    }
}
