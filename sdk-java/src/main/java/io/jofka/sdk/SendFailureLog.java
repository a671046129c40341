package io.jofka.sdk;

import io.jofka.sdk.error.JofkaException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Warns of records that were not stored: of the first at once, and of further ones in a sum every ten seconds. Thread-safe. */
final class SendFailureLog {
    private static final Logger LOG = System.getLogger("io.jofka.sdk");
    private static final int INTERVAL_S = 10;

    private boolean isCollecting;
    private long count;
    private String last = "";

    synchronized void add(String topic, JofkaException why) {
        count++;
        last = "for topic '" + topic + "': " + why.getMessage();
        if (!isCollecting) {
            endInterval();
        }
    }

    private synchronized void endInterval() {
        isCollecting = count > 0;
        report();
        if (isCollecting) {
            CompletableFuture.delayedExecutor(INTERVAL_S, TimeUnit.SECONDS, Runnable::run)
                    .execute(this::endInterval);
        }
    }

    /** Logs what has been collected so far. */
    synchronized void report() {
        if (count > 0) {
            LOG.log(
                    Level.WARNING,
                    count == 1
                            ? "Sending a record has failed " + last
                            : "Sending " + count + " records has failed, the last " + last);
            count = 0;
        }
    }
}
