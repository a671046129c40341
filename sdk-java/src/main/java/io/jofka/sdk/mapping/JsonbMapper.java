package io.jofka.sdk.mapping;

import jakarta.json.bind.Jsonb;
import jakarta.json.bind.JsonbBuilder;
import jakarta.json.bind.JsonbConfig;
import jakarta.json.bind.JsonbException;
import jakarta.json.bind.annotation.JsonbCreator;
import jakarta.json.bind.config.BinaryDataStrategy;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.function.Function;

/** Maps a type with JSON-B. */
public record JsonbMapper(Jsonb jsonb, Type type) implements TypeMapper {
    /** Writes nulls and base64 as Jackson does: a typed topic would put its default in the place of a missing field. */
    static TypeMapper withDefaults(Type type, ApplicationClasses classes) {
        classes.all().forEach(JsonbMapper::requireMappable);
        try {
            JsonbConfig config =
                    new JsonbConfig().withNullValues(true).withBinaryDataStrategy(BinaryDataStrategy.BASE_64);
            return new JsonbMapper(JsonbBuilder.create(config), type);
        } catch (JsonbException _) {
            throw JsonLibraries.noLibrary();
        }
    }

    /** JSON-B would fail only at the first record, as if the record were at fault. */
    private static void requireMappable(Class<?> type) {
        if (!type.isRecord() || ApplicationClasses.annotations(type).anyMatch(JsonbModel::mapsType)) {
            return;
        }
        if (!Modifier.isPublic(type.getModifiers())) {
            throw new IllegalArgumentException("JSON-B cannot map " + type.getName() + ". Make the record public.");
        }
        if (type.getDeclaredConstructors().length > 1
                && ApplicationClasses.annotations(type).noneMatch(JsonbCreator.class::isInstance)) {
            throw new IllegalArgumentException(
                    "JSON-B cannot read " + type.getName() + ". Mark one of its constructors with @JsonbCreator.");
        }
    }

    @Override
    public String write(Object value) {
        boolean isDeclared = type instanceof ParameterizedType generic
                && generic.getRawType().equals(value.getClass());
        return jsonb.toJson(value, isDeclared ? type : value.getClass());
    }

    @Override
    public Object read(String json) {
        return jsonb.fromJson(json, type);
    }

    @Override
    public Function<String, Object> strictReader(boolean isExact) {
        return this::read;
    }

    @Override
    public Mapped describe(boolean isWriting) {
        return JsonbModel.of(jsonb, type);
    }
}
