package io.jofka.testing.isolation;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.ThreadPoolExecutor;
import javax.management.MBeanServer;
import javax.management.MBeanServerFactory;
import org.jspecify.annotations.Nullable;

/** What the node's classes call instead of the static methods with these names; see {@link CallRedirects}. Thread-safe. */
public final class NodeJvm {
    /** System properties that only the node's classes see. They hide those of the JVM. */
    private static final Map<String, String> PROPERTIES = new ConcurrentHashMap<>(Map.of(
            // otherwise the web server forbids Java deserialization in the whole JVM, and rejects other filters
            "helidon.serialFilter.missing.action", "ignore",
            "helidon.serialFilter.failure.action", "ignore",
            "io.netty.leakDetection.level", "disabled"));

    private static final MBeanServer BEANS = MBeanServerFactory.newMBeanServer();

    private NodeJvm() {}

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

    /** The Raft engine would replace the beans of a Kafka broker in the same JVM. */
    public static MBeanServer getPlatformMBeanServer() {
        return BEANS;
    }

    @SuppressWarnings("DoNotCallSuggester") // only redirected calls reach it
    public static void exit(int status) {
        throw new IllegalStateException("a library of the embedded node tried to end the JVM with status " + status);
    }

    public static void exit(int status, @Nullable String message) {
        exit(status);
    }

    public static void halt(int status) {
        exit(status);
    }

    public static void halt(int status, @Nullable String message) {
        exit(status);
    }

    public static void addShutdownHook(String name, Runnable hook) {
        // the Raft engine's only hook removes its beans, which the JVM does not know
    }

    /** Drops all tasks. They would update rates of the Raft engine that no node reads, until the JVM ends. */
    public static ScheduledExecutorService newScheduledThreadPool(int threads, ThreadFactory factory) {
        ScheduledExecutorService pool =
                new ScheduledThreadPoolExecutor(threads, factory, new ThreadPoolExecutor.DiscardPolicy());
        pool.shutdown();
        return pool;
    }
}
