package io.jofka.node.metadata;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Resources with a configuration besides topics and nodes. They need not exist: a name with settings is enough. Their
 * settings are stored with those of nodes, under a name that no node can have and that every version can read.
 */
public enum NamedConfigs {
    GROUP("group:", EffectiveConfig.Source.GROUP),
    CLIENT_METRICS("client-metrics:", EffectiveConfig.Source.CLIENT_METRICS);

    /** Limited because every node keeps all of them in memory. */
    public static final int MAX_NAMES = 10_000;

    public static final int MAX_NAME_LENGTH = 1_000;

    private final String prefix;
    private final EffectiveConfig.Source source;

    NamedConfigs(String prefix, EffectiveConfig.Source source) {
        this.prefix = prefix;
        this.source = source;
    }

    /** The key of the resource's settings in {@link ClusterImage#nodeConfigs}. */
    public String key(String name) {
        return prefix + name;
    }

    /** The type of resource that a key belongs to; empty for nodes. */
    public static Optional<NamedConfigs> of(String key) {
        return Stream.of(values()).filter(kind -> key.startsWith(kind.prefix)).findFirst();
    }

    /** The resource name in a key of this type. */
    public String name(String key) {
        return key.substring(prefix.length());
    }

    /**
     * What a key of {@link ClusterImage#nodeConfigs} belongs to, for people and programs to read.
     *
     * @param type {@code node}, {@code group}, {@code balancer} or {@code clientMetrics}
     * @param name empty for the default of all nodes
     */
    public record Owner(String type, String name) {
        @Override
        public String toString() {
            return switch (type) {
                case "node" -> name.isEmpty() ? "all nodes" : "node " + name;
                case "balancer" -> name.isEmpty() ? "the balancer" : "the balancer for topic " + name;
                case "group" -> "group " + name;
                default -> "client metrics subscription " + name;
            };
        }
    }

    public static Owner owner(String key) {
        if (key.startsWith(BalanceState.NAME)) {
            return new Owner("balancer", key.substring(BalanceState.NAME.length()));
        }
        return of(key).map(kind -> new Owner(kind == GROUP ? "group" : "clientMetrics", kind.name(key)))
                .orElseGet(() -> new Owner("node", key));
    }

    /** Names with settings, in order. */
    public List<String> names(ClusterImage image) {
        return image.allNodeConfigs().keySet().stream()
                .filter(key -> key.startsWith(prefix))
                .map(this::name)
                .toList();
    }

    /** The number that {@link #MAX_NAMES} limits. */
    public static long count(ClusterImage image) {
        return image.allNodeConfigs().keySet().stream()
                .filter(key -> !key.startsWith(BalanceState.NAME))
                .count();
    }

    EffectiveConfig.Source source() {
        return source;
    }
}
