package io.jofka.node.kafka;

import io.jofka.node.metadata.config.ConfigKey.ValueType;
import java.util.Locale;
import java.util.Optional;

/**
 * A startup setting of the node under its Kafka name, which clients can read.
 *
 * @param setting the Jofka setting that it is derived from; empty if the value is fixed
 * @param given false if the value is a default
 */
public record StartConfig(
        String name, ValueType type, String value, String setting, boolean given, Optional<String> defaultValue) {
    /** An address in the format of Kafka's listener lists, where a listener is by default named after its protocol. */
    public static String listener(BindAddress bind, String host, int port) {
        String label = bind.listener().equals(KafkaConfig.LISTENER)
                ? bind.protocol().name()
                : bind.listener().toUpperCase(Locale.ROOT);
        return label + "://" + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }

    public String doc() {
        return setting.isEmpty() ? "Cannot be changed." : "Set at startup with " + setting + ".";
    }
}
