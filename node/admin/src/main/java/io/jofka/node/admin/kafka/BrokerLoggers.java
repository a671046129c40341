package io.jofka.node.admin.kafka;

import io.jofka.node.security.AuditLog;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Level;
import java.util.logging.LogManager;
import java.util.logging.Logger;

/** The loggers of this process, with Kafka's level names. Changes last until the process ends. Thread-safe. */
final class BrokerLoggers {
    /** Kafka's name for the root logger, whose name is empty in Java. */
    static final String ROOT = "root";

    private static final Map<String, Level> LEVELS = Map.of(
            "FATAL", Level.SEVERE,
            "ERROR", Level.SEVERE,
            "WARN", Level.WARNING,
            "INFO", Level.INFO,
            "DEBUG", Level.FINE,
            "TRACE", Level.FINEST);

    /** Strong references, because an unreferenced logger is garbage-collected together with its level. */
    private final Map<String, Logger> held = new ConcurrentHashMap<>();

    /**
     * Effective levels of all loggers and of their packages. Packages are included because tools only set levels of
     * names in this list.
     */
    Map<String, String> levels() {
        Map<String, String> levels = new TreeMap<>();
        for (String logger : Collections.list(LogManager.getLogManager().getLoggerNames())) {
            String name = logger;
            while (!name.isEmpty() && !levels.containsKey(name)) {
                levels.put(name, kafkaLevelName(level(name)));
                name = parentName(name);
            }
        }
        levels.put(ROOT, kafkaLevelName(level("")));
        return levels;
    }

    private static String parentName(String name) {
        return name.substring(0, Math.max(0, name.lastIndexOf('.')));
    }

    private static Level level(String name) {
        for (String one = name; ; one = parentName(one)) {
            Level own = Logger.getLogger(one).getLevel();
            if (own != null || one.isEmpty()) {
                return own == null ? Level.INFO : own;
            }
        }
    }

    private static String kafkaLevelName(Level level) {
        int value = level.intValue();
        if (value == Level.OFF.intValue()) {
            return "OFF";
        }
        if (value >= Level.SEVERE.intValue()) {
            return "ERROR";
        }
        if (value >= Level.WARNING.intValue()) {
            return "WARN";
        }
        if (value >= Level.INFO.intValue()) {
            return "INFO";
        }
        return value >= Level.FINE.intValue() ? "DEBUG" : "TRACE";
    }

    /**
     * Why the level cannot be set, or empty if it can. An empty {@code level} means to inherit the level of the parent
     * logger.
     */
    Optional<String> problem(String name, Optional<String> level) {
        if (!levels().containsKey(name)) {
            return Optional.of("The logger does not exist");
        }
        if (name.equals(AuditLog.LOGGER)) {
            return Optional.of("The level of the audit log can be set only in logging.properties");
        }
        return level.isEmpty() || LEVELS.containsKey(level.get())
                ? Optional.empty()
                : Optional.of("The level of a logger must be FATAL, ERROR, WARN, INFO, DEBUG or TRACE");
    }

    /** Sets the level. If it is empty, the logger inherits the level of its parent. */
    void set(String name, Optional<String> level) {
        Logger logger = held.computeIfAbsent(name, key -> Logger.getLogger(key.equals(ROOT) ? "" : key));
        logger.setLevel(level.map(LEVELS::get).orElse(null));
    }
}
