package io.jofka.node.backup.save;

import com.google.common.base.Throwables;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.tier.store.ObjectStore;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Writes the objects of one backup, several at a time. Thread-safe; blocks, and throws problems. */
final class Uploads {
    private static final int MAX_CALLS = 32;
    private static final long MAX_BYTES =
            Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 32);

    private record Upload(String key, ObjectStore.Content content, CompletableFuture<Void> firstAttempt) {}

    private final BackupContext cluster;
    private final BackupTarget target;
    private final Queue<Upload> running = new ConcurrentLinkedQueue<>();
    private final AtomicLong runningBytes = new AtomicLong();

    Uploads(BackupContext cluster, BackupTarget target) {
        this.cluster = cluster;
        this.target = target;
    }

    /** Waits only while too much is on its way. */
    void start(long random, byte[] bytes) {
        String key = target.store().key(random);
        ObjectStore.Content content = ObjectStore.Content.of(bytes);
        runningBytes.addAndGet(bytes.length);
        running.add(new Upload(key, content, put(key, content)));
        awaitAtMost(MAX_CALLS, MAX_BYTES);
    }

    /** Call it when no thread starts any more. */
    void awaitAll() {
        awaitAtMost(0, 0);
    }

    private void awaitAtMost(int calls, long bytes) {
        while (running.size() > calls || runningBytes.get() > bytes) {
            Upload oldest = running.poll();
            if (oldest == null) {
                return;
            }
            await(oldest);
            runningBytes.addAndGet(-oldest.content().bytes());
        }
    }

    /** A failure of the store becomes a retriable error, so that it does not end a long backup. */
    private void await(Upload upload) {
        target.pin().renew();
        if (upload.firstAttempt().handle((_, failure) -> failure == null).join()) {
            return;
        }
        var _ = cluster.withRetries(BackupTarget.PATIENCE_MS, () -> {
            try {
                put(upload.key(), upload.content()).join();
                return upload;
            } catch (CompletionException e) {
                throw new ProblemException(
                        Fault.REMOTE_UNAVAILABLE,
                        "The store failed: " + Throwables.getRootCause(e).getMessage());
            }
        });
    }

    private CompletableFuture<Void> put(String key, ObjectStore.Content content) {
        target.pin().renew();
        return target.store().store().put(key, content);
    }
}
