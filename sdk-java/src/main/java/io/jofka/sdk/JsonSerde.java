package io.jofka.sdk;

import jakarta.json.bind.Jsonb;

/** {@link Serde#json(Object, Class)} for JSON-B. */
public final class JsonSerde {
    private JsonSerde() {}

    /** For example {@code JsonSerde.of(JsonbBuilder.create(), Order.class)}. */
    public static <T> Serde<T> of(Jsonb jsonb, Class<T> type) {
        return Serde.json(jsonb, type);
    }
}
