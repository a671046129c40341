package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.jofka.node.settings.Settings;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import org.junit.jupiter.api.Test;

class JsonLogFormatterTest {
    private final JsonLogFormatter formatter = new JsonLogFormatter(7);

    private static LogRecord record(String message) {
        LogRecord record = new LogRecord(Level.WARNING, message);
        record.setLoggerName("io.jofka.node.Some");
        record.setInstant(Instant.parse("2026-01-31T08:00:00.012345Z"));
        return record;
    }

    /** Parses the line, which must be the only one. */
    private JsonNode read(LogRecord record) throws IOException {
        String text = formatter.format(record);
        assertThat(text, endsWith("}\n"));
        assertThat(text.lines().count(), is(1L));
        return new ObjectMapper().readTree(text);
    }

    @Test
    void aRecordIsOneObject() {
        String name = Thread.currentThread().getName();
        assertThat(
                formatter.format(record("Disk full")),
                is("{\"time\":\"2026-01-31T08:00:00.012Z\",\"level\":\"WARNING\",\"logger\":\"io.jofka.node.Some\","
                        + "\"message\":\"Disk full\",\"node\":7,\"thread\":\"" + name + "\"}\n"));
    }

    @Test
    void anyTextComesBackFromOneLine() throws IOException {
        String text = "say \"no\"\\ \r\n\ttab \u0000\u001b[31m \u2028 \u00e4 \uD83D\uDE80";
        assertThat(read(record(text)).path("message").asText(), is(text));
    }

    @Test
    void parametersAreFilledIn() throws IOException {
        LogRecord record = record("Node {0} is {1}");
        record.setParameters(new Object[] {"a", "online"});
        assertThat(read(record).path("message").asText(), is("Node a is online"));
    }

    @Test
    void anErrorHasItsStackTraceAndCauses() throws IOException {
        LogRecord record = record("failed");
        record.setThrown(new IllegalStateException("outer\nline", new IOException("inner")));
        String error = read(record).path("error").asText();
        assertThat(error, startsWith("java.lang.IllegalStateException: outer\nline\n\tat io.jofka"));
        assertThat(error, containsString("Caused by: java.io.IOException: inner"));
    }

    @Test
    void aThreadWithoutANameHasItsNumber() throws Exception {
        AtomicReference<String> line = new AtomicReference<>("");
        Thread thread = Thread.ofVirtual().start(() -> line.set(formatter.format(record("x"))));
        thread.join();
        assertThat(line.get(), containsString("\"thread\":\"#" + thread.threadId() + "\""));
    }

    @Test
    void anotherFormatIsRejected() {
        Map<String, String> values = Map.of("jofka.logging.format", "xml");
        Settings settings = SettingsReader.read(key -> Optional.ofNullable(values.get(key)), List.of());
        String rejected = JsonLogFormatter.fault(settings).orElse("");
        assertThat(rejected, is("jofka.logging.format=xml must be text or json"));
    }
}
