package io.jofka.node.boot;

import java.util.logging.LogManager;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the log open while the node stops. The JVM closes all log handlers as soon as it begins to exit, while the node
 * still hands over, flushes and reports failures. Handlers write each line immediately, so they need no closing.
 */
public final class ShutdownLogging extends LogManager {
    private static final String ENGINE = "org.apache.kafka.raft.KafkaRaftClient";

    /** Log managers themselves keep only weak references to loggers. */
    @SuppressWarnings({"unused", "FieldCanBeLocal"})
    private static volatile @Nullable Logger engine;

    private volatile boolean kept;

    /** Keeps the current configuration until the process has ended. */
    static void keep() {
        if (getLogManager() instanceof ShutdownLogging manager) {
            filterEngine();
            manager.kept = true;
        }
    }

    /** Drops the Raft engine's warning that no other controller took over, which it also logs where there is none. */
    static void filterEngine() {
        Logger logger = Logger.getLogger(ENGINE);
        logger.setFilter(line -> !String.valueOf(line.getMessage()).endsWith("shutdown timed out after 0ms"));
        engine = logger;
    }

    @Override
    public void reset() {
        if (!kept) {
            super.reset();
        }
    }
}
