package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;

import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import org.junit.jupiter.api.Test;

final class TextLogFormatterTest {
    @Test
    void textOfClientsStartsNoLineAndControlsNoTerminal() {
        String forged = "x\r\n2026 INFO jofka.audit {\"at\":1}\u001b[2J\u2028\u009b";
        LogRecord record = new LogRecord(Level.WARNING, "name {0}");
        record.setParameters(new Object[] {forged + "y".repeat(100_000)});
        record.setThrown(new IllegalStateException(forged));
        String text = new TextLogFormatter(new SimpleFormatter()).format(record);
        assertThat(text, not(matchesPattern("(?s).*(\n2026|[\r\u001b\u2028\u009b]|\\{\"at\":).*")));
        assertThat(text, containsString("name x\\r\\n2026"));
        assertThat(text, not(containsString("y".repeat(20_000))));
    }
}
