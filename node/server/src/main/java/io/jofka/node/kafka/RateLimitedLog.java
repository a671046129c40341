package io.jofka.node.kafka;

import io.jofka.node.common.Clock;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import org.jspecify.annotations.Nullable;

/**
 * Logs why connections end or requests fail, limited to twenty lines in ten seconds. The next line reports how many were suppressed.
 * Thread-safe.
 */
public final class RateLimitedLog {
    private static final Logger LOG = System.getLogger("io.jofka.kafka");
    private static final int LINES = 20;
    private static final long WINDOW_NANOS = 10_000_000_000L;

    private final Clock clock;
    private long windowStartNanos;
    private int lines;
    private int suppressed;

    public RateLimitedLog(Clock clock) {
        this.clock = clock;
        this.windowStartNanos = clock.nanos();
    }

    void closed(String address, String reason) {
        log(Level.WARNING, "Kafka connection from " + address + " closed: " + reason, null);
    }

    void bug(String address, String what, Throwable cause) {
        log(Level.ERROR, "Kafka connection from " + address + ": " + what, cause);
    }

    public void warn(String what, @Nullable Throwable cause) {
        log(Level.WARNING, what, cause);
    }

    private void log(Level level, String line, @Nullable Throwable cause) {
        String suffix;
        synchronized (this) {
            long now = clock.nanos();
            if (now - windowStartNanos > WINDOW_NANOS) {
                windowStartNanos = now;
                lines = 0;
            }
            if (lines >= LINES) {
                suppressed++;
                return;
            }
            lines++;
            suffix = suppressed > 0 ? " (" + suppressed + " similar messages suppressed)" : "";
            suppressed = 0;
        }
        if (cause == null) {
            LOG.log(level, line + suffix);
        } else {
            LOG.log(level, line + suffix, cause);
        }
    }
}
