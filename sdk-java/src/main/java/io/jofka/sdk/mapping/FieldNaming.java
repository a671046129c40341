package io.jofka.sdk.mapping;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The naming strategies of JSON-B. */
enum FieldNaming {
    LOWER_CAMEL_CASE,
    UPPER_CAMEL_CASE,
    UPPER_SNAKE_CASE,
    SNAKE_CASE,
    KEBAB_CASE,
    LOWER_CASE;

    /** @param json what a mapper writes for a field {@code twoWords} */
    static Optional<FieldNaming> ofProbe(String json) {
        return Arrays.stream(values())
                .filter(naming -> json.contains(naming.apply("twoWords")))
                .findFirst();
    }

    String apply(String name) {
        return switch (this) {
            case LOWER_CAMEL_CASE -> name;
            case UPPER_CAMEL_CASE -> Character.toUpperCase(name.charAt(0)) + name.substring(1);
            case UPPER_SNAKE_CASE -> SNAKE_CASE.apply(name).toUpperCase(Locale.ROOT);
            case SNAKE_CASE -> name.replaceAll("(?<=[^A-Z_])([A-Z])", "_$1").toLowerCase(Locale.ROOT);
            case KEBAB_CASE -> SNAKE_CASE.apply(name).replace('_', '-');
            case LOWER_CASE -> name.toLowerCase(Locale.ROOT);
        };
    }
}
