package io.jofka.sdk.mapping;

import com.fasterxml.jackson.annotation.JacksonAnnotation;
import com.fasterxml.jackson.annotation.JsonAlias;
import jakarta.json.bind.Jsonb;
import java.lang.reflect.Type;
import java.util.function.Supplier;
import tools.jackson.databind.ObjectMapper;

/** Selects among the optional JSON libraries that the application has. */
public final class JsonLibraries {
    private static final boolean HAS_JSONB = isPresent(() -> Jsonb.class);
    private static final boolean HAS_JACKSON_2 = isPresent(() -> com.fasterxml.jackson.databind.ObjectMapper.class);
    private static final boolean HAS_JACKSON_3 = isPresent(() -> ObjectMapper.class);
    static final boolean HAS_JACKSON_ANNOTATIONS = isPresent(() -> JacksonAnnotation.class);

    private JsonLibraries() {}

    private static boolean isPresent(Supplier<Class<?>> type) {
        try {
            var _ = type.get();
            return true;
        } catch (LinkageError _) {
            return false;
        }
    }

    /** Uses the mapper of the application. */
    public static TypeMapper of(Object mapper, Type type) {
        if (HAS_JSONB && mapper instanceof Jsonb jsonb) {
            requireNoAlias(type);
            return new JsonbMapper(jsonb, type);
        } else if (HAS_JACKSON_3 && mapper instanceof ObjectMapper jackson) {
            return new Jackson3Mapper(jackson, type);
        } else if (HAS_JACKSON_2 && mapper instanceof com.fasterxml.jackson.databind.ObjectMapper jackson) {
            return new Jackson2Mapper(jackson, type);
        }
        throw new IllegalArgumentException("The mapper must be a Jsonb or an ObjectMapper, not a "
                + mapper.getClass().getName() + ".");
    }

    /** Prefers Jackson, which maps more classes, unless annotations of JSON-B are used. Jackson 3 would ignore some of Jackson 2. */
    public static TypeMapper withDefaults(Type type) {
        ApplicationClasses classes = new ApplicationClasses(type);
        boolean isForJsonb = classes.haveAnnotationIn("jakarta.json.bind");
        if (!isForJsonb && HAS_JACKSON_3 && !classes.haveAnnotationIn("com.fasterxml.jackson.databind")) {
            return Jackson3Mapper.withDefaults(type);
        } else if (!isForJsonb && HAS_JACKSON_2) {
            return Jackson2Mapper.withDefaults(type);
        } else if (!HAS_JSONB) {
            throw noLibrary();
        }
        requireNoAlias(type);
        return JsonbMapper.withDefaults(type, classes);
    }

    static IllegalStateException noLibrary() {
        return new IllegalStateException(
                "Serde.json needs JSON-B or Jackson. Add org.eclipse:yasson or tools.jackson.core:jackson-databind to the application.");
    }

    private static void requireNoAlias(Type type) {
        if (HAS_JACKSON_ANNOTATIONS
                && new ApplicationClasses(type).annotations().anyMatch(one -> one instanceof JsonAlias)) {
            throw new IllegalArgumentException("JSON-B ignores @JsonAlias in " + type.getTypeName()
                    + ". Keep the old name with @JsonbProperty, or use Jackson.");
        }
    }
}
