package io.jofka.testing.isolation;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.ResourceBundle;
import java.util.concurrent.ConcurrentHashMap;
import java.util.logging.Filter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A logger of the node's classes. It has a level and a filter of its own, and passes what they allow to the JVM's logger
 * of the same name, whose configuration it never changes. Libraries start with the levels of the node's
 * logging.properties. Thread-safe.
 */
public final class NodeLogger extends Logger {
    private static final String LEVEL = ".level";
    private static final Map<String, NodeLogger> ALL = new ConcurrentHashMap<>();

    static {
        Properties configuration = new Properties();
        try (InputStream in = NodeClassLoader.shared().getResourceAsStream("logging.properties")) {
            configuration.load(Objects.requireNonNull(in));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        for (String key : configuration.stringPropertyNames()) {
            // the application decides about the root level
            if (key.endsWith(LEVEL) && !key.equals(LEVEL)) {
                named(key.substring(0, key.length() - LEVEL.length()))
                        .setLevel(Level.parse(configuration.getProperty(key)));
            }
        }
    }

    private final Logger target;

    private NodeLogger(String name) {
        super(name, null);
        target = Logger.getLogger(name);
    }

    /** Stands for {@link Logger#getLogger(String)}. */
    public static Logger getLogger(String name) {
        return named(name);
    }

    static NodeLogger named(String name) {
        return ALL.computeIfAbsent(name, NodeLogger::new);
    }

    @Override
    public boolean isLoggable(Level level) {
        return target.isLoggable(level) && level.intValue() >= threshold().intValue();
    }

    private Level threshold() {
        for (String name = getName(); ; name = name.substring(0, Math.max(0, name.lastIndexOf('.')))) {
            Logger logger = ALL.get(name);
            Level own = logger == null ? null : logger.getLevel();
            if (own != null || name.isEmpty()) {
                return own == null ? Level.ALL : own;
            }
        }
    }

    @Override
    public void log(LogRecord record) {
        Filter filter = getFilter();
        if (isLoggable(record.getLevel()) && (filter == null || filter.isLoggable(record))) {
            // otherwise the record would name this class as its source
            record.setSourceClassName(getName());
            target.log(record);
        }
    }

    System.Logger asSystemLogger() {
        return new SystemLogger(this);
    }

    private record SystemLogger(Logger logger) implements System.Logger {
        @Override
        public String getName() {
            return logger.getName();
        }

        @Override
        public boolean isLoggable(System.Logger.Level level) {
            return logger.isLoggable(convert(level));
        }

        @Override
        public void log(
                System.Logger.Level level, @Nullable ResourceBundle bundle, String text, @Nullable Throwable thrown) {
            logger.logrb(convert(level), bundle, text, thrown);
        }

        @Override
        public void log(
                System.Logger.Level level,
                @Nullable ResourceBundle bundle,
                String format,
                Object @Nullable ... parameters) {
            logger.logrb(convert(level), bundle, format, parameters);
        }

        private static java.util.logging.Level convert(System.Logger.Level level) {
            return switch (level) {
                case ALL -> java.util.logging.Level.ALL;
                case TRACE -> java.util.logging.Level.FINER;
                case DEBUG -> java.util.logging.Level.FINE;
                case INFO -> java.util.logging.Level.INFO;
                case WARNING -> java.util.logging.Level.WARNING;
                case ERROR -> java.util.logging.Level.SEVERE;
                case OFF -> java.util.logging.Level.OFF;
            };
        }
    }
}
