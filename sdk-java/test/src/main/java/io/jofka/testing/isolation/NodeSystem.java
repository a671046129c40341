package io.jofka.testing.isolation;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** What the node's classes call instead of the methods of {@link System} with these names. Thread-safe. */
public final class NodeSystem {
    /** System properties that only the node's classes see. They hide those of the JVM. */
    private static final Map<String, String> PROPERTIES = new ConcurrentHashMap<>(Map.of(
            // otherwise the web server forbids Java deserialization in the whole JVM, and rejects other filters
            "helidon.serialFilter.missing.action", "ignore",
            "helidon.serialFilter.failure.action", "ignore",
            "io.netty.leakDetection.level", "disabled"));

    private NodeSystem() {}

    public static @Nullable String getProperty(String key) {
        return getProperty(key, null);
    }

    public static @Nullable String getProperty(String key, @Nullable String fallback) {
        String own = PROPERTIES.get(key);
        return own == null ? System.getProperty(key, fallback) : own;
    }

    public static @Nullable String setProperty(String key, String value) {
        return PROPERTIES.put(key, value);
    }

    public static @Nullable String clearProperty(String key) {
        return PROPERTIES.remove(key);
    }

    public static System.Logger getLogger(String name) {
        return NodeLogger.named(name).asSystemLogger();
    }
}
