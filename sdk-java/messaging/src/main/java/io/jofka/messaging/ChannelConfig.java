package io.jofka.messaging;

import io.jofka.sdk.Serde;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.config.Config;
import org.eclipse.microprofile.reactive.messaging.spi.ConnectorFactory;

/** The attributes of a channel. An invalid one is an {@link IllegalArgumentException} that names it and the channel. */
record ChannelConfig(Config config) {
    String name() {
        return config.getValue(ConnectorFactory.CHANNEL_NAME_ATTRIBUTE, String.class);
    }

    Optional<String> text(String attribute) {
        return config.getOptionalValue(attribute, String.class).map(String::strip);
    }

    String topic() {
        return text("topic").orElseGet(this::name);
    }

    int maxUnacknowledged() {
        return positive("max-unacknowledged", 1024);
    }

    Duration closeTimeout() {
        return Duration.ofMillis(positive("close-timeout-ms", 10_000));
    }

    /** One of these values; the first is the default. */
    String choice(String attribute, String... values) {
        String value = text(attribute).orElse(values[0]);
        if (!List.of(values).contains(value)) {
            throw invalid("has " + attribute + "=" + value + "; the values are " + String.join(", ", values));
        }
        return value;
    }

    private int positive(String attribute, int standard) {
        String value = text(attribute).orElse(Integer.toString(standard));
        if (!value.matches("[1-9][0-9]{0,8}")) {
            throw invalid("has " + attribute + "=" + value + ", which is not a number from 1 to 999999999");
        }
        return Integer.parseInt(value);
    }

    /** The type that {@code key-type} or {@code value-type} names. */
    Class<?> type(String attribute) {
        String name = text(attribute).orElse("text");
        try {
            return switch (name) {
                case "text" -> String.class;
                case "bytes" -> byte[].class;
                default -> Class.forName(name, false, Thread.currentThread().getContextClassLoader());
            };
        } catch (ClassNotFoundException absent) {
            throw invalid("has " + attribute + "=" + name + ", which is neither text, bytes nor a class");
        }
    }

    @SuppressWarnings("unchecked")
    static Serde<Object> serde(Class<?> type) {
        Serde<?> serde = type == String.class ? Serde.text() : type == byte[].class ? Serde.bytes() : Serde.json(type);
        return (Serde<Object>) serde;
    }

    IllegalArgumentException invalid(String fault) {
        return new IllegalArgumentException("The channel '" + name() + "' " + fault + ".");
    }
}
