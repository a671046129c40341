package io.jofka.sdk;

import static io.jofka.sdk.mapping.Calls.call;

import io.jofka.sdk.error.DataException;
import io.jofka.sdk.mapping.Calls;
import io.jofka.sdk.mapping.ClassFields;
import io.jofka.sdk.mapping.DefaultMapper;
import io.jofka.sdk.mapping.JacksonModel;
import io.jofka.sdk.mapping.JsonbModel;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** A serde that uses JSON-B, Jackson 2 or Jackson 3. */
final class JsonMapping<T> implements Serde<T> {
    private final Object mapper;
    private final Type type;
    private final Class<?> api;
    private final Options options;
    private final Function<T, String> writer;
    private final Function<String, T> reader;
    private final Map<Boolean, Serde<T>> strictSerdes = new ConcurrentHashMap<>();

    /** For writing and for reading. */
    private final Map<Boolean, ClassFields> fields = new ConcurrentHashMap<>();

    /**
     * @param isDefaultMapper otherwise, the mapper of the application alone decides what a plain topic may contain
     * @param schemaVersion of the subject; 0 if the fields of the class select it
     */
    private record Options(boolean isDefaultMapper, boolean zeroesAbsent, int schemaVersion) {}

    /** Shows how a mapper names fields. */
    public record Probe(int twoWords) {}

    @SuppressWarnings("unchecked")
    private JsonMapping(Object mapper, Type type, Options options) {
        if (!(type instanceof Class || type instanceof ParameterizedType)) {
            throw new IllegalArgumentException(
                    "The type must be a class, with or without arguments, not " + type + ".");
        }
        this.mapper = mapper;
        this.type = type;
        this.options = options;
        this.api = Stream.of(
                        DefaultMapper.JSONB + "Jsonb",
                        DefaultMapper.JACKSON_3 + "ObjectMapper",
                        DefaultMapper.JACKSON_2 + "ObjectMapper")
                .flatMap(name -> DefaultMapper.find(name, mapper.getClass().getClassLoader()).stream())
                .filter(one -> one.isInstance(mapper))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("The mapper must be a Jsonb or an ObjectMapper, not a "
                        + mapper.getClass().getName() + "."));
        if (isJsonb()) {
            Method write = Calls.method(mapper, "toJson", new Object(), type);
            Method read = Calls.method(mapper, "fromJson", "", type);
            writer = value ->
                    (String) invoke(mapper, write, value, value.getClass() == rawType() ? type : value.getClass());
            reader = json -> (T) invoke(mapper, read, json, type);
        } else {
            Object javaType = call(mapper, "constructType", type);
            Method read = Calls.method(mapper, "readValue", "", javaType);
            Map<Class<?>, Function<T, String>> writers = new ConcurrentHashMap<>();
            writer = value -> writers.computeIfAbsent(value.getClass(), actual -> jacksonWriter(javaType, actual))
                    .apply(value);
            reader = json -> (T) invoke(mapper, read, json, javaType);
        }
    }

    private Class<?> rawType() {
        return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
    }

    /** Writes all members of the actual class. Without the declared arguments, Jackson would leave out the type ids of its content. */
    private Function<T, String> jacksonWriter(Object declared, Class<?> actual) {
        Object target = type instanceof Class
                ? mapper
                : call(
                        call(mapper, "writer"),
                        "forType",
                        call(call(mapper, "getTypeFactory"), "constructSpecializedType", declared, actual, true));
        Method write = Calls.method(target, "writeValueAsString", "");
        return value -> (String) invoke(target, write, value);
    }

    /** The JSON {@code null} is read as null, like a tombstone. */
    @SuppressWarnings("NullAway")
    private static Object invoke(Object target, Method method, Object... arguments) {
        return Calls.invoke(target, method, arguments);
    }

    static <T> Serde<T> of(Type type) {
        return new JsonMapping<>(DefaultMapper.of(type), type, new Options(true, false, 0));
    }

    static <T> Serde<T> of(Object mapper, Type type) {
        JsonMapping<T> mapping = new JsonMapping<>(mapper, type, new Options(false, false, 0));
        if (mapping.isJsonb()) {
            DefaultMapper.requireNoAlias(type);
        }
        return mapping;
    }

    static <T> Serde<T> withAbsentAsZero(Object mapper, Type type) {
        return new JsonMapping<>(mapper, type, new Options(false, true, 0));
    }

    @Override
    public Serde<T> withSchemaVersion(int version) {
        if (version < 1) {
            throw new IllegalArgumentException("The versions of a subject begin with 1, not " + version + ".");
        }
        return new JsonMapping<>(mapper, type, new Options(options.isDefaultMapper(), options.zeroesAbsent(), version));
    }

    private boolean isJsonb() {
        return api.getName().startsWith(DefaultMapper.JSONB);
    }

    @Override
    public Form form() {
        return Form.JSON;
    }

    /** The fields that the mapper writes or reads, by which a node selects the version of a schema. */
    List<String> fields(boolean isWriting) {
        List<String> own = described(isWriting).list();
        return options.schemaVersion() == 0
                ? own
                : Stream.concat(Stream.of("#:" + options.schemaVersion()), own.stream())
                        .toList();
    }

    boolean lacksMember(ByteBuffer json) {
        try {
            return described(false)
                    .values()
                    .lacksMember(StandardCharsets.UTF_8.decode(json.duplicate()).toString());
        } catch (RuntimeException reportedByTheMapper) {
            return false;
        }
    }

    private ClassFields described(boolean isWriting) {
        return fields.computeIfAbsent(
                isWriting,
                same -> new ClassFields(
                        isJsonb()
                                ? JsonbModel.of(mapper, type, new Probe(1))
                                : JacksonModel.of(mapper, type, isWriting),
                        rawType()));
    }

    /**
     * For JSON that a node has decoded. No mapper then guesses: null is no 0, and a number is not truncated and is no enum constant.
     * With Jackson, an unknown field is an error if the class should have all.
     */
    Serde<T> strict(boolean isExact) {
        return strictSerdes.computeIfAbsent(isExact, same -> {
            Function<String, T> read = isJsonb() ? reader : strictJackson(isExact);
            return Serde.of(this::toBytes, bytes -> {
                String json = text(ByteBuffer.wrap(bytes));
                T value = read.apply(json);
                described(false)
                        .values()
                        .check(
                                json,
                                options.isDefaultMapper() && !isJsonb(),
                                () -> options.zeroesAbsent() ? json : writer.apply(value));
                return value;
            });
        });
    }

    @SuppressWarnings("unchecked")
    private Function<String, T> strictJackson(boolean isExact) {
        Object strict = call(mapper, "readerFor", call(mapper, "constructType", type));
        for (String name : List.of("NULL_FOR_PRIMITIVES", "NUMBERS_FOR_ENUMS", "UNKNOWN_PROPERTIES")) {
            boolean hasMoved = name.endsWith("ENUMS") && api.getName().startsWith(DefaultMapper.JACKSON_3);
            // Jackson takes an absent primitive for a null, so ValueCheck looks for nulls
            boolean fails = name.endsWith("ENUMS") || (isExact && name.startsWith("UNKNOWN"));
            strict = call(
                    strict,
                    fails ? "with" : "without",
                    feature(hasMoved ? ".cfg.EnumFeature" : ".DeserializationFeature", "FAIL_ON_" + name));
        }
        Object configured = strict;
        Method read = Calls.method(configured, "readValue", "");
        return json -> {
            try {
                return (T) invoke(configured, read, json);
            } catch (RuntimeException e) {
                Throwable cause =
                        e instanceof IllegalArgumentException ? Objects.requireNonNullElse(e.getCause(), e) : e;
                throw cause.getClass().getSimpleName().equals("UnrecognizedPropertyException")
                        ? new Calls.UnmappableClass(cause)
                        : e;
            }
        };
    }

    private Object feature(String owner, String name) {
        try {
            return Class.forName(api.getPackageName() + owner, true, api.getClassLoader())
                    .getField(name)
                    .get(null);
        } catch (ReflectiveOperationException e) {
            throw new DataException("This version of Jackson is not supported: " + e, e);
        }
    }

    @Override
    public byte[] toBytes(T value) {
        return writer.apply(value).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public T fromBytes(ByteBuffer bytes) {
        return options.isDefaultMapper() ? strict(false).fromBytes(bytes) : reader.apply(text(bytes));
    }

    private static String text(ByteBuffer bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.duplicate()).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the data is not UTF-8", e);
        }
    }
}
