package io.jofka.sdk;

import jakarta.json.bind.Jsonb;

/** Another name for {@link Serde#json(Object, Class)} with JSON-B. */
public final class JsonSerde {
    private JsonSerde() {}

    /** For example {@code JsonSerde.of(JsonbBuilder.create(), Order.class)}. */
    public static <T> Serde<T> of(Jsonb jsonb, Class<T> type) {
        return Serde.json(jsonb, type);
    }
}
