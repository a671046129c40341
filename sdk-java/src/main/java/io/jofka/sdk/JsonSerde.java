package io.jofka.sdk;

import jakarta.json.bind.Jsonb;

/** Like {@link Serde#json(Object, Class)} with JSON-B, except that an absent member is 0 in a primitive field in typed topics too. */
public final class JsonSerde {
    private JsonSerde() {}

    /** For example {@code JsonSerde.of(JsonbBuilder.create(), Order.class)}. */
    public static <T> Serde<T> of(Jsonb jsonb, Class<T> type) {
        return JsonMapping.withAbsentAsZero(jsonb, type);
    }
}
