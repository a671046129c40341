package io.jofka.node.storage.log;

import io.jofka.node.common.EventSink;
import io.jofka.node.storage.StorageFailure;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/**
 * Whether a log directory is still writable. After a failed write or flush, it is unknown what reached the disk, and
 * the kernel may report the next flush as successful. The directory therefore stays offline until the process restarts.
 * Thread-safe.
 */
final class DirectoryHealth {
    private static final System.Logger LOG = System.getLogger(DirectoryHealth.class.getName());

    private final Path root;
    private final EventSink events;
    private final AtomicReference<@Nullable StorageFailure> failure = new AtomicReference<>();

    DirectoryHealth(Path root, EventSink events) {
        this.root = root;
        this.events = events;
    }

    /**
     * Takes the directory offline after a failed write, flush or directory change, and returns the exception to throw.
     */
    StorageFailure takeOffline(String action, IOException cause) {
        StorageFailure broken =
                new StorageFailure(StorageFailure.Scope.DIRECTORY, "Log directory is offline: cannot " + action, cause);
        if (failure.compareAndSet(null, broken)) {
            LOG.log(System.Logger.Level.ERROR, "log directory " + root + " is offline: cannot " + action, cause);
            events.publish(
                    "log-directory.offline",
                    "A log directory is offline after a failed write",
                    Map.of("action", action, "cause", String.valueOf(cause.getMessage())));
        }
        return broken;
    }

    void requireOnline() {
        StorageFailure first = failure.get();
        if (first != null) {
            throw new StorageFailure(StorageFailure.Scope.DIRECTORY, String.valueOf(first.getMessage()), first);
        }
    }

    Optional<StorageFailure> failure() {
        return Optional.ofNullable(failure.get());
    }

    /** Returns the exception for a failed read, which takes only the partition offline. */
    static StorageFailure unreadable(String what, IOException cause) {
        return new StorageFailure(StorageFailure.Scope.PARTITION, "Cannot read " + what, cause);
    }

    static StorageFailure damaged(String what) {
        return new StorageFailure(StorageFailure.Scope.PARTITION, what);
    }

    static StorageFailure full(String what, IOException cause) {
        return new StorageFailure(StorageFailure.Scope.FULL, what, cause);
    }
}
