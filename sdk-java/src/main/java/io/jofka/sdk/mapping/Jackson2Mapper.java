package io.jofka.sdk.mapping;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DatabindContext;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.PropertyName;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.BeanDeserializerBase;
import com.fasterxml.jackson.databind.deser.DefaultDeserializationContext;
import com.fasterxml.jackson.databind.deser.ValueInstantiator;
import com.fasterxml.jackson.databind.deser.std.ContainerDeserializerBase;
import com.fasterxml.jackson.databind.exc.InvalidDefinitionException;
import com.fasterxml.jackson.databind.exc.UnrecognizedPropertyException;
import com.fasterxml.jackson.databind.introspect.AnnotatedClass;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.ser.AnyGetterWriter;
import com.fasterxml.jackson.databind.ser.BeanPropertyWriter;
import com.fasterxml.jackson.databind.ser.ContainerSerializer;
import com.fasterxml.jackson.databind.ser.std.BeanSerializerBase;
import io.jofka.sdk.mapping.JacksonModel.Kind;
import io.jofka.sdk.mapping.JacksonModel.Member;
import java.io.IOException;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Maps a type with Jackson 2. */
final class Jackson2Mapper implements TypeMapper {
    private final ObjectMapper mapper;
    private final JavaType declared;
    private final boolean isGeneric;
    private final Map<Class<?>, ObjectWriter> writers = new ConcurrentHashMap<>();

    Jackson2Mapper(ObjectMapper mapper, Type type) {
        this.mapper = mapper;
        this.declared = mapper.constructType(type);
        this.isGeneric = !(type instanceof Class);
    }

    /** Ignores unknown members, so that producers can add some, and writes times as text. */
    static TypeMapper withDefaults(Type type) {
        return new Jackson2Mapper(
                JsonMapper.builder()
                        .findAndAddModules()
                        .enable(
                                DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS,
                                DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                        .disable(
                                DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                                DeserializationFeature.ACCEPT_FLOAT_AS_INT)
                        .enable(SerializationFeature.WRITE_DATES_WITH_ZONE_ID)
                        .disable(
                                SerializationFeature.WRITE_DATES_AS_TIMESTAMPS,
                                SerializationFeature.WRITE_DURATIONS_AS_TIMESTAMPS)
                        .disable(DeserializationFeature.ADJUST_DATES_TO_CONTEXT_TIME_ZONE)
                        .build(),
                type);
    }

    private interface Call<T> {
        T run() throws IOException;
    }

    /** @param isStrict whether an unknown member is the fault of the class */
    private static <T> T call(boolean isStrict, Call<T> call) {
        try {
            return call.run();
        } catch (IOException e) {
            throw e instanceof InvalidDefinitionException || (isStrict && e instanceof UnrecognizedPropertyException)
                    ? new UnmappableClass(e)
                    : new IllegalArgumentException(e.getMessage(), e);
        }
    }

    /** Without the declared arguments, Jackson would leave out the type ids of the content. */
    @Override
    public String write(Object value) {
        return call(
                false,
                () -> isGeneric
                        ? writers.computeIfAbsent(
                                        value.getClass(),
                                        actual -> mapper.writer()
                                                .forType(mapper.getTypeFactory()
                                                        .constructSpecializedType(declared, actual, true)))
                                .writeValueAsString(value)
                        : mapper.writeValueAsString(value));
    }

    @Override
    public Object read(String json) {
        return call(false, () -> mapper.readValue(json, declared));
    }

    @Override
    public Function<String, Object> strictReader(boolean isExact) {
        ObjectReader lenient = mapper.readerFor(declared)
                .with(DeserializationFeature.FAIL_ON_NUMBERS_FOR_ENUMS)
                .withoutFeatures(
                        DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                        DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        ObjectReader reader = isExact ? lenient.with(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES) : lenient;
        return json -> call(true, () -> reader.readValue(json));
    }

    @Override
    public Mapped describe(boolean isWriting) {
        DatabindContext context = isWriting
                ? mapper.getSerializerProviderInstance()
                : ((DefaultDeserializationContext) mapper.getDeserializationContext())
                        .createDummyInstance(mapper.getDeserializationConfig());
        return JacksonModel.describe(Codec.of(mapper, context, declared, null));
    }

    private record Codec(ObjectMapper mapper, DatabindContext context, JavaType type, Object codec)
            implements JacksonModel.Codec {
        /** @param chosen the codec of a property or a container, which annotations may have selected */
        static Codec of(ObjectMapper mapper, DatabindContext context, JavaType type, @Nullable Object chosen) {
            return new Codec(
                    mapper,
                    context,
                    type,
                    chosen != null
                            ? chosen
                            : call(
                                    false,
                                    () -> context instanceof SerializerProvider out
                                            ? out.findValueSerializer(type)
                                            : ((DeserializationContext) context)
                                                    .findNonContextualValueDeserializer(type)));
        }

        @Override
        public Class<?> raw() {
            return type.getRawClass();
        }

        @Override
        public Kind kind() {
            return switch (codec) {
                case BeanSerializerBase _ -> Kind.BEAN;
                case BeanDeserializerBase bean -> readsMembers(bean.getValueInstantiator()) ? Kind.BEAN : Kind.CUSTOM;
                case JsonSerializer<?> converting when converting.getDelegatee() != null -> Kind.CUSTOM;
                case JsonDeserializer<?> converting when converting.getDelegatee() != null -> Kind.CUSTOM;
                case Object _
                when !codec.getClass().getPackageName().startsWith("com.fasterxml.jackson.") -> Kind.CUSTOM;
                case Object _ when type.isContainerType() -> type.isMapLikeType() ? Kind.MAP : Kind.ARRAY;
                default -> type.isReferenceType() ? Kind.REFERENCE : Kind.OTHER;
            };
        }

        /** Other classes are created from one value, such as a string. */
        private static boolean readsMembers(ValueInstantiator creators) {
            return !creators.canCreateUsingDelegate()
                    && (creators.canCreateFromObjectWith() || creators.canCreateUsingDefault());
        }

        @Override
        public Codec content() {
            return of(
                    mapper,
                    context,
                    type.getContentType(),
                    switch (codec) {
                        case ContainerSerializer<?> container -> container.getContentSerializer();
                        case ContainerDeserializerBase<?> container -> container.getContentDeserializer();
                        default -> null;
                    });
        }

        @Override
        public List<Member> members() {
            List<Member> all = new ArrayList<>();
            if (codec instanceof BeanSerializerBase bean) {
                JsonInclude.Value ofClass = context.getAnnotationIntrospector().findPropertyInclusion(annotated());
                bean.properties().forEachRemaining(one -> {
                    if (one instanceof BeanPropertyWriter out
                            && !out.isUnwrapping()
                            && !(one instanceof AnyGetterWriter)) {
                        all.add(member(
                                out,
                                out.getSerializer(),
                                false,
                                List.of(ofClass, out.findPropertyInclusion(context.getConfig(), raw()))));
                    }
                });
            } else {
                ((BeanDeserializerBase) codec).properties().forEachRemaining(in -> {
                    if (!in.isIgnorable() && !in.isInjectionOnly()) {
                        Object chosen = in.getValueDeserializer();
                        all.add(member(in, chosen, !Objects.equals(in.getNullValueProvider(), chosen), List.of()));
                    }
                });
            }
            return all;
        }

        private Member member(
                BeanProperty property, @Nullable Object chosen, boolean readsNull, List<JsonInclude.Value> inclusions) {
            return new Member(
                    property.getName(),
                    property.findAliases(context.getConfig()).stream()
                            .map(PropertyName::getSimpleName)
                            .toList(),
                    of(mapper, context, property.getType(), chosen),
                    readsNull,
                    property.findPropertyFormat(
                            context.getConfig(), property.getType().getRawClass()),
                    inclusions);
        }

        private AnnotatedClass annotated() {
            return context.getConfig().introspectClassAnnotations(type).getClassInfo();
        }

        @Override
        public Stream<Class<?>> namedSubtypes() {
            return context
                    .getConfig()
                    .getSubtypeResolver()
                    .collectAndResolveSubtypesByClass(context.getConfig(), annotated())
                    .stream()
                    .map(NamedType::getType);
        }

        @Override
        public Codec subtype(Class<?> subtype) {
            return of(mapper, context, context.getTypeFactory().constructSpecializedType(type, subtype), null);
        }

        @Override
        public boolean isWrapped() {
            TypeSerializer ids =
                    context instanceof SerializerProvider out ? call(false, () -> out.findTypeSerializer(type)) : null;
            return ids != null && ids.getTypeInclusion() == JsonTypeInfo.As.WRAPPER_OBJECT;
        }

        @Override
        public String write(Object value) {
            return call(false, () -> mapper.writeValueAsString(value));
        }
    }
}
