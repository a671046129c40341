package io.jofka.cli.backup;

import io.jofka.api.model.BackupPin;
import io.jofka.sdk.admin.BackupAdmin;
import io.jofka.sdk.error.JofkaException;
import java.io.IOException;
import java.util.List;
import java.util.UUID;

/** Keeps newer records from replacing those of the cut while they are copied. Not thread-safe. */
final class CompactionPin implements AutoCloseable {
    private static final long RENEWAL_MS = 20_000;
    /** The longest safe interval between renewals: the cluster expires a pin after two minutes. */
    private static final long SAFE_MS = 100_000;

    private final BackupAdmin admin;
    private final BackupPin pin;
    private long renewedMs = System.currentTimeMillis();

    CompactionPin(BackupAdmin admin, List<String> compactedTopics) {
        this.admin = admin;
        this.pin = new BackupPin(UUID.randomUUID().toString(), compactedTopics);
        if (!compactedTopics.isEmpty()) {
            admin.pin(pin);
        }
    }

    /** Call it after each read. Uses the wall clock, which also counts while a laptop sleeps. */
    void renew() throws IOException {
        long nowMs = System.currentTimeMillis();
        if (!pin.topics().isEmpty() && nowMs - renewedMs > RENEWAL_MS) {
            admin.pin(pin);
            if (System.currentTimeMillis() - renewedMs > SAFE_MS) {
                throw new IOException(
                        "The backup has paused for so long that its records may have been compacted. Repeat it.");
            }
            renewedMs = nowMs;
        }
    }

    @Override
    public void close() {
        try {
            if (!pin.topics().isEmpty()) {
                admin.pin(new BackupPin(pin.id(), List.of()));
            }
        } catch (JofkaException unreachable) {
            // the pin expires by itself
        }
    }
}
