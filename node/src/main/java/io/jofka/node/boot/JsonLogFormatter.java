package io.jofka.node.boot;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import io.jofka.node.security.AuditLog;
import io.jofka.node.settings.Settings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Formats each log record as one line with a JSON object, for programs that collect logs. Thread-safe. */
final class JsonLogFormatter extends Formatter {
    private static final String KEY = "jofka.logging.format";
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSX", Locale.ROOT)
            .withZone(ZoneOffset.UTC);

    private final JsonFactory json = new JsonFactory();
    private final int node;

    JsonLogFormatter(int node) {
        this.node = node;
    }

    /** Gives all handlers the format that is set; {@code text} keeps the layout of logging.properties. */
    static void apply(Settings settings) {
        for (Handler handler : Logger.getLogger("").getHandlers()) {
            handler.setFormatter(
                    settings.text(KEY).equals("json")
                            ? new JsonLogFormatter(settings.integer("server.node-id"))
                            : new TextLogFormatter(handler.getFormatter()));
        }
    }

    static Optional<String> fault(Settings settings) {
        String format = settings.text(KEY);
        return format.equals("json") || format.equals("text")
                ? Optional.empty()
                : Optional.of(KEY + "=" + format + " must be text or json");
    }

    @Override
    public String format(LogRecord record) {
        StringWriter line = new StringWriter(256);
        try (JsonGenerator out = json.createGenerator(line)) {
            out.writeStartObject();
            out.writeStringField("time", TIME.format(record.getInstant()));
            out.writeStringField("level", record.getLevel().getName());
            out.writeStringField("logger", record.getLoggerName());
            out.writeStringField("message", formatMessage(record));
            out.writeNumberField("node", node);
            out.writeStringField("thread", thread());
            Throwable error = record.getThrown();
            if (error != null) {
                out.writeStringField("error", trace(error));
            }
            if (AuditLog.LOGGER.equals(record.getLoggerName())) {
                out.writeFieldName("audit");
                out.writeRawValue(record.getMessage());
            }
            out.writeEndObject();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return line.append('\n').toString();
    }

    /** Handlers format on the thread that logs. Virtual threads often have no name. */
    private static String thread() {
        Thread current = Thread.currentThread();
        return current.getName().isEmpty() ? "#" + current.threadId() : current.getName();
    }

    static String trace(Throwable error) {
        StringWriter lines = new StringWriter(1_024);
        error.printStackTrace(new PrintWriter(lines, true));
        return lines.toString().strip();
    }
}
