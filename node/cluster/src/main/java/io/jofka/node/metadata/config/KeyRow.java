package io.jofka.node.metadata.config;

import io.jofka.node.metadata.config.ConfigCheck.Flag;
import io.jofka.node.metadata.config.ConfigCheck.IntegerRange;
import io.jofka.node.metadata.config.ConfigKey.Effect;
import io.jofka.node.metadata.config.ConfigKey.ValueType;

/** The beginning of a row in a table of keys. {@link #honoured} or {@link #accepted} completes it. */
public record KeyRow(String name, ValueType type, String defaultValue, ConfigCheck check, String nodeKey) {
    public static KeyRow row(String name, ValueType type, String defaultValue, ConfigCheck check) {
        return new KeyRow(name, type, defaultValue, check, "");
    }

    public static KeyRow flag(String name, String defaultValue) {
        return row(name, ValueType.BOOLEAN, defaultValue, new Flag());
    }

    public static KeyRow intAtLeast(String name, String defaultValue, int min) {
        return row(name, ValueType.INT, defaultValue, new IntegerRange(min, Integer.MAX_VALUE));
    }

    public static KeyRow longAtLeast(String name, String defaultValue, long min) {
        return row(name, ValueType.LONG, defaultValue, new IntegerRange(min, Long.MAX_VALUE));
    }

    /** Names the key of the node that supplies the default. */
    KeyRow defaultFrom(String key) {
        return new KeyRow(name, type, defaultValue, check, key);
    }

    public ConfigKey honoured(String doc) {
        return new ConfigKey(name, type, defaultValue, check, nodeKey, Effect.HONOURED, doc, "");
    }

    public ConfigKey accepted(String reason) {
        return new ConfigKey(
                name, type, defaultValue, check, nodeKey, Effect.ACCEPTED, "No effect: " + reason + ".", reason);
    }
}
