package io.jofka.node.broker.replica;

import java.util.List;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Turns off the log messages about the failures that a simulated cluster causes. */
public final class ReplicaLogging {
    /** Referenced here, since the logging framework holds loggers only weakly. */
    private static final List<Logger> QUIET =
            List.of(Logger.getLogger("io.jofka"), Logger.getLogger("org.apache.kafka"));

    private ReplicaLogging() {}

    public static void quiet() {
        QUIET.forEach(logger -> logger.setLevel(Level.OFF));
    }

    public static void loud() {
        QUIET.forEach(logger -> logger.setLevel(null));
    }
}
