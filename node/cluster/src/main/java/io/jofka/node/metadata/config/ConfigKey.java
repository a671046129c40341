package io.jofka.node.metadata.config;

import java.util.Optional;

/**
 * A configuration key: its type, default and check.
 *
 * @param nodeKey key of the node or cluster default that applies if this key is not set; empty: none
 * @param doc plain text for the reference page
 * @param reason why it has no effect; empty if it has one
 */
public record ConfigKey(
        String name,
        ValueType type,
        String defaultValue,
        ConfigCheck check,
        String nodeKey,
        Effect effect,
        String doc,
        String reason) {
    /** Value types, with Kafka's names. */
    public enum ValueType {
        BOOLEAN,
        STRING,
        INT,
        LONG,
        DOUBLE,
        LIST
    }

    /** Whether values have an effect. */
    public enum Effect {
        /** The node uses the value. */
        HONOURED,
        /** The value is checked, stored and returned, because tools set it, but has no effect; the doc says why. */
        ACCEPTED
    }

    /** A valid value in its usual spelling, such as {@code true} for {@code TRUE} and {@code a,b} for {@code a, b, a}. */
    public String normalize(String value) {
        String text = value.strip();
        return switch (type) {
            case BOOLEAN -> Boolean.toString(Boolean.parseBoolean(text));
            case INT, LONG -> Long.toString(Long.parseLong(text));
            case DOUBLE -> Double.toString(Double.parseDouble(text));
            case LIST ->
                ConfigLists.join(ConfigLists.split(text).stream().distinct().toList());
            case STRING -> text;
        };
    }

    /** What is wrong with a value, as a sentence that can follow the key's name; empty if it is valid. */
    public Optional<String> problem(String value) {
        return check.problem(value);
    }
}
