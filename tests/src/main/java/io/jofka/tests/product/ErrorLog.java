package io.jofka.tests.product;

import io.jofka.tests.product.model.Rule;
import java.util.concurrent.atomic.AtomicReference;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The errors that the embedded nodes of this JVM log while it is open, except those that the faults of plans explain. */
final class ErrorLog extends Handler implements AutoCloseable {
    private static final Logger NODES = Logger.getLogger("io.jofka");
    private static final Pattern EXPECTED = Pattern.compile("No space left on device");

    private final AtomicReference<@Nullable String> first = new AtomicReference<>();

    ErrorLog() {
        NODES.addHandler(this);
    }

    @Override
    public void publish(LogRecord record) {
        if (record.getLevel().equals(Level.SEVERE)) {
            String text = new SimpleFormatter().format(record);
            if (!EXPECTED.matcher(text).find()) {
                first.compareAndSet(null, text);
            }
        }
    }

    void check() {
        Rule.HEALTH.check(
                first.get() == null, () -> "a node, perhaps of a plan beside this one, has logged " + first.get());
    }

    @Override
    public void flush() {
        // it keeps no buffer
    }

    @Override
    public void close() {
        NODES.removeHandler(this);
    }
}
