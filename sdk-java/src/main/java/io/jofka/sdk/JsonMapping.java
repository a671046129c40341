package io.jofka.sdk;

import io.jofka.sdk.error.DataException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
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

    private final Class<T> mapped;

    /** In plain topics, a Jackson mapper of the application keeps its settings. */
    private final boolean isAlwaysStrict;

    private final boolean zeroesAbsent;
    /** Of the subject; 0 if the fields of the class select it. */
    private final int schemaVersion;

    private final Map<Boolean, Serde<T>> strictSerdes = new ConcurrentHashMap<>();
    private volatile @Nullable Description description;

    private record Description(List<String> fields, ValueCheck values) {}

    /** Shows how a mapper names fields. */
    public record Probe(int twoWords) {}

    /** The mapper cannot work with the class, whatever the data is. */
    static final class UnmappableClass extends IllegalStateException {
        private static final long serialVersionUID = 1;

        UnmappableClass(Throwable cause) {
            super(cause.getMessage(), cause);
        }
    }

    private JsonMapping(
            Object mapper, Method write, Method read, Class<T> mapped, Object type, boolean isAlwaysStrict) {
        this.isAlwaysStrict = isAlwaysStrict;
        this.mapped = mapped;
        this.mapper = mapper;
        this.write = write;
        this.read = read;
        this.type = type;
        this.zeroesAbsent = false;
        this.schemaVersion = 0;
    }

    private JsonMapping(JsonMapping<T> other, boolean zeroesAbsent, int schemaVersion) {
        this.isAlwaysStrict = other.isAlwaysStrict;
        this.mapped = other.mapped;
        this.mapper = other.mapper;
        this.write = other.write;
        this.read = other.read;
        this.type = other.type;
        this.zeroesAbsent = zeroesAbsent;
        this.schemaVersion = schemaVersion;
    }

    Serde<T> withAbsentAsZero() {
        return new JsonMapping<>(this, true, schemaVersion);
    }

    @Override
    public Serde<T> withSchemaVersion(int version) {
        if (version < 1) {
            throw new IllegalArgumentException("The versions of a subject begin with 1, not " + version + ".");
        }
        return new JsonMapping<>(this, zeroesAbsent, version);
    }

    static <T> JsonMapping<T> of(Object mapper, Class<T> type) {
        return of(mapper, type, false);
    }

    private static <T> JsonMapping<T> of(Object mapper, Class<T> type, boolean isOwn) {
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
                        type,
                        type,
                        false);
            }
            Method typeOf = api.getMethod("constructType", Type.class);
            return new JsonMapping<>(
                    mapper,
                    api.getMethod("writeValueAsString", Object.class),
                    api.getMethod("readValue", String.class, typeOf.getReturnType()),
                    type,
                    typeOf.invoke(mapper, type),
                    isOwn);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("This version of " + api.getName() + " is not supported.", e);
        }
    }

    /** Prefers Jackson, which maps more classes, unless annotations of JSON-B are used. Jackson 3 would ignore some of Jackson 2. */
    static <T> Serde<T> of(Class<T> type) {
        ClassLoader loader = Stream.of(
                        type.getClassLoader(),
                        Thread.currentThread().getContextClassLoader(),
                        JsonMapping.class.getClassLoader())
                .filter(Objects::nonNull)
                .findFirst()
                .orElseThrow();
        try {
            ClassShape shape = new ClassShape(type);
            Optional<Object> mapper = Optional.empty();
            for (String version : shape.hasAnnotation(JSONB)
                    ? List.<String>of()
                    : shape.hasAnnotation(JACKSON_2) ? List.of(JACKSON_2) : List.of(JACKSON_3, JACKSON_2)) {
                mapper = mapper.isPresent() ? mapper : jackson(version, loader);
            }
            if (mapper.isEmpty()) {
                mapper = jsonb(loader);
                mapper.ifPresent(found -> shape.classes().forEach(JsonMapping::requireFitForJsonb));
            }
            return of(
                    mapper.orElseThrow(
                            () -> new IllegalStateException(
                                    "Serde.json needs JSON-B or Jackson. Add"
                                            + " org.eclipse:yasson or com.fasterxml.jackson.core:jackson-databind to the application.")),
                    type,
                    true);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("Cannot create a JSON mapper. Pass your own to Serde.json.", e);
        }
    }

    private static void requireNoAlias(Class<?> type) {
        if (new ClassShape(type).hasAnnotation("JsonAlias(")) {
            throw new IllegalArgumentException("JSON-B ignores @JsonAlias in " + type.getName()
                    + ". Keep the old name with @JsonbProperty, or use Jackson.");
        }
    }

    Serde<T> requireKnownAnnotations() {
        if (isJsonb()) {
            requireNoAlias(mapped);
        }
        return this;
    }

    /** JSON-B would fail only at the first record, as if the record were at fault. */
    private static void requireFitForJsonb(Class<?> type) {
        requireNoAlias(type);
        if (!type.isRecord() || new ClassShape(type).hasAnnotation(JSONB + "annotation.JsonbType")) {
            return;
        }
        if (!Modifier.isPublic(type.getModifiers())) {
            throw new IllegalArgumentException("JSON-B cannot map " + type.getName() + ". Make the record public.");
        }
        if (type.getDeclaredConstructors().length > 1 && !new ClassShape(type).hasAnnotation("JsonbCreator")) {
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
        configure(builder, reading, "USE_BIG_DECIMAL_FOR_FLOATS", true);
        configure(builder, reading, "FAIL_ON_TRAILING_TOKENS", true);
        configure(builder, reading, "ACCEPT_FLOAT_AS_INT", false);
        boolean isOld = version.equals(JACKSON_2);
        Class<?> times = loader.loadClass(version + (isOld ? "SerializationFeature" : "cfg.DateTimeFeature"));
        configure(builder, times, "WRITE_DATES_AS_TIMESTAMPS", false);
        configure(builder, times, "WRITE_DATES_WITH_ZONE_ID", true);
        configure(builder, times, "WRITE_DURATIONS_AS_TIMESTAMPS", false);
        configure(builder, isOld ? reading : times, "ADJUST_DATES_TO_CONTEXT_TIME_ZONE", false);
        return Optional.of(builder.getClass().getMethod("build").invoke(builder));
    }

    private static void configure(Object builder, Class<?> features, String name, boolean isOn)
            throws ReflectiveOperationException {
        Object feature = features.getField(name).get(null);
        method(builder.getClass(), "configure", feature).invoke(builder, feature, isOn);
    }

    /** The method of this name that takes the feature first. */
    private static Method method(Class<?> type, String name, Object feature) throws NoSuchMethodException {
        return Arrays.stream(type.getMethods())
                .filter(method -> method.getName().equals(name)
                        && !method.isVarArgs()
                        && method.getParameterCount() > 0
                        && method.getParameterTypes()[0].isInstance(feature))
                .findFirst()
                .orElseThrow(() -> new NoSuchMethodException(name + " for " + feature));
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

    /** The fields of the class as the mapper names them, by which a node selects the version of a schema. */
    List<String> fields() {
        List<String> own = described().fields();
        return schemaVersion == 0
                ? own
                : Stream.concat(Stream.of("#:" + schemaVersion), own.stream()).toList();
    }

    boolean lacksMember(ByteBuffer json) {
        try {
            return described()
                    .values()
                    .lacksMember(StandardCharsets.UTF_8.decode(json.duplicate()).toString());
        } catch (RuntimeException reportedByTheMapper) {
            return false;
        }
    }

    private Description described() {
        Description known = description;
        if (known == null) {
            Optional<FieldNaming> naming = FieldNaming.ofProbe(probe());
            ClassShape shape = new ClassShape(mapped, naming.orElse(FieldNaming.LOWER_CAMEL_CASE));
            // with another way of naming, the fields are unknown, and records are read as they were written
            known = new Description(naming.isPresent() ? shape.fields() : List.of(), shape.values());
            description = known;
        }
        return known;
    }

    /**
     * For JSON that a node has decoded. No mapper then guesses: null is no 0, and a number is not truncated and is no enum constant.
     * With Jackson, an unknown field is an error if the class should have all.
     */
    Serde<T> strict(boolean isExact) {
        return isJsonb() ? this : strictSerdes.computeIfAbsent(isExact, this::strictJackson);
    }

    private boolean isJsonb() {
        return write.getName().equals("toJson");
    }

    @SuppressWarnings("unchecked")
    private Serde<T> strictJackson(boolean isExact) {
        try {
            Class<?> api = write.getDeclaringClass();
            Method readerFor = api.getMethod("readerFor", Class.class);
            Class<?> readers = readerFor.getReturnType();
            Object reader = readerFor.invoke(mapper, mapped);
            for (String name : List.of("NULL_FOR_PRIMITIVES", "NUMBERS_FOR_ENUMS", "UNKNOWN_PROPERTIES")) {
                boolean hasMoved = name.endsWith("ENUMS") && api.getName().startsWith(JACKSON_3);
                Object feature = Class.forName(
                                api.getPackageName() + (hasMoved ? ".cfg.EnumFeature" : ".DeserializationFeature"),
                                true,
                                api.getClassLoader())
                        .getField("FAIL_ON_" + name)
                        .get(null);
                // Jackson takes an absent primitive for a null, so ValueCheck looks for nulls
                boolean fails = name.endsWith("ENUMS") || (isExact && name.startsWith("UNKNOWN"));
                reader = method(readers, fails ? "with" : "without", feature).invoke(reader, feature);
            }
            Object configured = reader;
            Method readValue = readers.getMethod("readValue", String.class);
            return Serde.of(this::toBytes, json -> {
                String text = new String(json, StandardCharsets.UTF_8);
                try {
                    T value = (T) call(configured, readValue, text);
                    check(text, value);
                    return value;
                } catch (RuntimeException e) {
                    Throwable cause = e instanceof IllegalArgumentException && e.getCause() != null ? e.getCause() : e;
                    throw cause.getClass().getSimpleName().equals("UnrecognizedPropertyException")
                            ? new UnmappableClass(cause)
                            : e;
                }
            });
        } catch (ReflectiveOperationException e) {
            throw new DataException("This version of Jackson is not supported: " + e, e);
        }
    }

    private void check(String json, T value) {
        described()
                .values()
                .check(json, isAlwaysStrict, () -> zeroesAbsent ? json : (String) call(mapper, write, value));
    }

    private String probe() {
        try {
            return call(mapper, write, new Probe(1)).toString();
        } catch (RuntimeException withoutRecords) {
            return "twoWords";
        }
    }

    @Override
    public byte[] toBytes(T value) {
        return ((String) call(mapper, write, value)).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    @SuppressWarnings("unchecked")
    public T fromBytes(ByteBuffer bytes) {
        try {
            String json = StandardCharsets.UTF_8
                    .newDecoder()
                    .decode(bytes.duplicate())
                    .toString();
            if (isAlwaysStrict) {
                return strict(false).fromBytes(bytes);
            }
            T value = (T) call(mapper, read, json, type);
            check(json, value);
            return value;
        } catch (CharacterCodingException e) {
            throw new IllegalArgumentException("the data is not UTF-8", e);
        }
    }

    private static Object call(Object target, Method method, Object... arguments) {
        try {
            return method.invoke(target, arguments);
        } catch (InvocationTargetException e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            if (cause instanceof Error error) {
                throw error;
            }
            if (cause.getClass().getSimpleName().equals("InvalidDefinitionException")) {
                throw new UnmappableClass(cause);
            }
            throw cause instanceof RuntimeException unchecked
                    ? unchecked
                    : new IllegalArgumentException(cause.getMessage(), cause);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("The JSON library is not accessible.", e);
        }
    }
}
