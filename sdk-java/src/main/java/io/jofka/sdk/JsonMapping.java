package io.jofka.sdk;

import io.jofka.sdk.mapping.ClassFields;
import io.jofka.sdk.mapping.JsonLibraries;
import io.jofka.sdk.mapping.JsonbMapper;
import io.jofka.sdk.mapping.TypeMapper;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** A serde that uses JSON-B, Jackson 2 or Jackson 3. */
final class JsonMapping<T> implements Serde<T> {
    private final TypeMapper mapper;
    private final Class<?> rawType;

    /** Otherwise, the mapper of the application alone decides what a plain topic may contain. */
    private final boolean isDefaultMapper;

    /** Of the subject; 0 if the fields of the class select it. */
    private final int schemaVersion;

    private final Map<Boolean, Serde<T>> strictSerdes = new ConcurrentHashMap<>();

    /** For writing and for reading. */
    private final Map<Boolean, ClassFields> fields = new ConcurrentHashMap<>();

    private JsonMapping(TypeMapper mapper, Class<?> rawType, boolean isDefaultMapper, int schemaVersion) {
        this.mapper = mapper;
        this.rawType = rawType;
        this.isDefaultMapper = isDefaultMapper;
        this.schemaVersion = schemaVersion;
    }

    static <T> Serde<T> of(Type type) {
        return new JsonMapping<>(JsonLibraries.withDefaults(type), rawType(type), true, 0);
    }

    static <T> Serde<T> of(Object mapper, Type type) {
        return new JsonMapping<>(JsonLibraries.of(mapper, type), rawType(type), false, 0);
    }

    private static Class<?> rawType(Type type) {
        return switch (type) {
            case Class<?> plain -> plain;
            case ParameterizedType generic -> (Class<?>) generic.getRawType();
            default ->
                throw new IllegalArgumentException(
                        "The type must be a class, with or without arguments, not " + type + ".");
        };
    }

    @Override
    public Serde<T> withSchemaVersion(int version) {
        if (version < 1) {
            throw new IllegalArgumentException("The versions of a subject begin with 1, not " + version + ".");
        }
        return new JsonMapping<>(mapper, rawType, isDefaultMapper, version);
    }

    @Override
    public Form form() {
        return Form.JSON;
    }

    /** The fields that the mapper writes or reads, by which a node selects the version of a schema. */
    List<String> fields(boolean isWriting) {
        List<String> own = described(isWriting).list();
        return schemaVersion == 0
                ? own
                : Stream.concat(Stream.of("#:" + schemaVersion), own.stream()).toList();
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
        return fields.computeIfAbsent(isWriting, _ -> new ClassFields(mapper.describe(isWriting), rawType));
    }

    /**
     * For JSON that a node has decoded. No mapper then guesses: null is no 0, and a number is not truncated and is no enum constant.
     * With Jackson, an unknown field is an error if the class should have all.
     */
    @SuppressWarnings("unchecked")
    Serde<T> strict(boolean isExact) {
        return strictSerdes.computeIfAbsent(isExact, _ -> {
            Function<String, Object> reader = mapper.strictReader(isExact);
            boolean hasTextTimes = isDefaultMapper && !(mapper instanceof JsonbMapper);
            return Serde.of(this::toBytes, bytes -> {
                String json = text(ByteBuffer.wrap(bytes));
                Object value = reader.apply(json);
                described(false).values().check(json, hasTextTimes, () -> mapper.write(value));
                return (T) value;
            });
        });
    }

    @Override
    public byte[] toBytes(T value) {
        return mapper.write(value).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    @SuppressWarnings("unchecked")
    public T fromBytes(ByteBuffer bytes) {
        return isDefaultMapper ? strict(false).fromBytes(bytes) : (T) mapper.read(text(bytes));
    }

    private static String text(ByteBuffer bytes) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(bytes.duplicate()).toString();
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the data is not UTF-8", e);
        }
    }
}
