package io.jofka.node.metadata.config;

import static io.jofka.node.metadata.config.KeyRow.row;

import io.jofka.node.metadata.config.ConfigCheck.Any;
import io.jofka.node.metadata.config.ConfigCheck.DoubleRange;
import io.jofka.node.metadata.config.ConfigCheck.Flag;
import io.jofka.node.metadata.config.ConfigCheck.IntegerRange;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** The keys besides {@link NodeConfigKeys} that Kafka clients can set on running nodes, because Kafka accepts them. */
public final class OtherBrokerKeys {
    public static final ConfigKey MAX_CONNECTIONS = overriding("max.connections", ValueType.INT, 0);
    public static final ConfigKey PRODUCER_EXPIRY = overriding("producer.id.expiration.ms", ValueType.INT, 1);
    public static final ConfigKey COMPACTION_INTERVAL = overriding("log.cleaner.backoff.ms", ValueType.LONG, 0);

    /** Maximum settings of one node or of the cluster default. Every node keeps them in memory. */
    public static final int MAX_KEYS = 250;

    private static final List<ConfigKey> HONOURED = List.of(MAX_CONNECTIONS, PRODUCER_EXPIRY, COMPACTION_INTERVAL);
    private static final Pattern NAME = Pattern.compile("[!-~]{1,249}");
    private static final Pattern OWN = Pattern.compile("(jofka|server)\\..*");
    private static final ConfigCheck UNKNOWN = new Any("any text, which is not stored");

    private OtherBrokerKeys() {}

    /** Empty for the keys of {@link NodeConfigKeys}, and if there is a {@link #rejection}. */
    public static Optional<ConfigKey> key(String name) {
        if (NodeConfigKeys.table().key(name).isPresent() || rejection(name).isPresent()) {
            return Optional.empty();
        }
        return HONOURED.stream()
                .filter(key -> key.name().equals(name))
                .findFirst()
                .or(() -> KafkaBrokerKeys.dynamicType(name).map(type -> withoutEffect(name, type, check(type))))
                .or(() -> Optional.of(withoutEffect(name, ValueType.STRING, UNKNOWN)));
    }

    /** Whether Kafka does not know the key either. Its value may be a plug-in's password, so only the name is stored. */
    public static boolean isUnknown(ConfigKey key) {
        return key.check().equals(UNKNOWN);
    }

    /** Why a name that is not in {@link NodeConfigKeys} cannot be set, as a complete sentence. */
    public static Optional<String> rejection(String name) {
        String quoted = "'" + QuotedText.of(name) + "'";
        if (KafkaBrokerKeys.isSecurity(name)) {
            return Optional.of(quoted + " would not protect the node; see docs/operate/security.md");
        }
        if (OWN.matcher(name).matches()
                || (KafkaBrokerKeys.names().contains(name)
                        && KafkaBrokerKeys.dynamicType(name).isEmpty())) {
            return Optional.of(quoted + " cannot be changed while the node runs");
        }
        return NAME.matcher(name).matches() ? Optional.empty() : Optional.of("Unknown configuration " + quoted);
    }

    private static ConfigCheck check(ValueType type) {
        return switch (type) {
            case BOOLEAN -> new Flag();
            case INT -> new IntegerRange(0, Integer.MAX_VALUE);
            case LONG -> new IntegerRange(0, Long.MAX_VALUE);
            case DOUBLE -> new DoubleRange(0, Double.MAX_VALUE);
            case STRING, LIST -> new Any("any text");
        };
    }

    private static ConfigKey withoutEffect(String name, ValueType type, ConfigCheck check) {
        return row(name, type, "", check).accepted("No effect.");
    }

    private static ConfigKey overriding(String name, ValueType type, int min) {
        IntegerRange range = new IntegerRange(min, type == ValueType.INT ? Integer.MAX_VALUE : Long.MAX_VALUE);
        return row(name, type, "", range).honoured("Overrides the setting of the start.");
    }
}
