package io.jofka.node.boot;

import io.jofka.api.VisibleText;
import io.jofka.node.security.AuditLog;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;

/**
 * Keeps each message on one line, so that text of a client can neither forge a line of the log nor control a terminal.
 * The lines of a stack trace are indented. Thread-safe.
 */
final class TextLogFormatter extends Formatter {
    private static final int MAX_MESSAGE = 16_000;
    private static final String AUDIT_START = "{\"at\":";

    private final Formatter layout;

    TextLogFormatter(Formatter layout) {
        this.layout = layout;
    }

    @Override
    public String format(LogRecord record) {
        String message = String.valueOf(formatMessage(record));
        LogRecord safe = new LogRecord(
                record.getLevel(),
                AuditLog.LOGGER.equals(record.getLoggerName()) ? VisibleText.of(message) : visible(message));
        safe.setLoggerName(record.getLoggerName());
        safe.setInstant(record.getInstant());
        StringBuilder text = new StringBuilder(layout.format(safe));
        Throwable error = record.getThrown();
        if (error != null) {
            JsonLogFormatter.trace(error)
                    .lines()
                    .forEach(line ->
                            text.append('\t').append(visible(line.strip())).append('\n'));
        }
        return text.toString();
    }

    private static String visible(String text) {
        return VisibleText.of(VisibleText.shortened(text, MAX_MESSAGE)).replace(AUDIT_START, "{ \"at\":");
    }
}
