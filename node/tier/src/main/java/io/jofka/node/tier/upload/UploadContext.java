package io.jofka.node.tier.upload;

import com.google.protobuf.MessageLite;
import io.jofka.node.common.NodeContext;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.storage.StorageFailure;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.proto.Trailer;
import io.jofka.node.tier.store.ObjectStore;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** What the parts of an {@link Uploader} share. Like them, it is used only on the executor. */
final class UploadContext {
    private static final System.Logger LOG = System.getLogger(UploadContext.class.getName());
    private static final long WARNING_INTERVAL_MS = 60_000;
    private static final int READS_TO_CONFIRM = 3;

    final UploadSettings settings;
    final ObjectStore store;
    final NodeContext node;
    final Executor executor;
    final UploadThrottle throttle;
    long errors;

    private final Function<RemoteLog, CompletableFuture<Manifest>> manifests;
    private final Runnable tick;
    private long nextWarningMs = Long.MIN_VALUE;

    UploadContext(
            UploadSettings settings,
            ObjectStore store,
            Function<RemoteLog, CompletableFuture<Manifest>> manifests,
            NodeContext node,
            Executor executor,
            UploadThrottle throttle,
            Runnable tick) {
        this.settings = settings;
        this.store = store;
        this.manifests = manifests;
        this.node = node;
        this.executor = executor;
        this.throttle = throttle;
        this.tick = tick;
    }

    /** Monotonic. */
    long nowMs() {
        return node.clock().nanos() / 1_000_000;
    }

    /** Empty before the first commit. */
    CompletableFuture<Manifest> manifest(RemoteLog log) {
        return log.manifest().version() == 0
                ? CompletableFuture.completedFuture(Manifest.getDefaultInstance())
                : manifests.apply(log);
    }

    /** Empty if the object is missing or its trailer is damaged. */
    CompletableFuture<Optional<Trailer>> trailer(String key, DataObject object) {
        return read(key, object.getBatchBytes(), object.getTrailerBytes(), Frame.TRAILER, object.getTrailerCrc());
    }

    <M extends MessageLite> CompletableFuture<Optional<M>> read(
            String key, long from, int length, Frame<M> frame, int crc) {
        return read(key, from, length, bytes -> {
            try {
                return Optional.of(frame.decode(key, bytes, crc));
            } catch (IOException damaged) {
                return Optional.empty();
            }
        });
    }

    /** Reads without a cache. Empty if the range is missing or invalid several times in a row. */
    <T> CompletableFuture<Optional<T>> read(String key, long from, int length, Function<byte[], Optional<T>> check) {
        CompletableFuture<Optional<T>> result = CompletableFuture.completedFuture(Optional.empty());
        for (int i = 0; i < READS_TO_CONFIRM; i++) {
            result = result.thenCompose(found -> found.isPresent()
                    ? CompletableFuture.completedFuture(found)
                    : store.get(key, from, length).thenApply(check).exceptionally(UploadContext::emptyIfMissing));
        }
        return result;
    }

    private static <T> Optional<T> emptyIfMissing(Throwable failure) {
        if (cause(failure) instanceof NoSuchFileException) {
            return Optional.empty();
        }
        throw new CompletionException(cause(failure));
    }

    /** Visits the objects of a folder that follow a key, one page after the other. */
    CompletableFuture<Void> list(
            String directory, String after, Function<List<ObjectStore.Entry>, CompletableFuture<?>> visit) {
        return store.list(directory, after)
                .thenComposeAsync(
                        page -> page.isEmpty()
                                ? CompletableFuture.allOf()
                                : visit.apply(page)
                                        .thenCompose(_ ->
                                                list(directory, page.getLast().key(), visit)),
                        executor);
    }

    /** Reports a failure and returns its description. */
    String reportFailure(String action, Throwable failure) {
        Throwable cause = cause(failure);
        boolean expected = cause instanceof IOException || cause instanceof StorageFailure;
        String problem = "Cannot " + action + ": " + (expected ? cause.getMessage() : cause)
                + (cause instanceof NoSuchFileException ? " is missing" : "");
        errors++;
        if (nowMs() >= nextWarningMs) {
            nextWarningMs = nowMs() + WARNING_INTERVAL_MS;
            LOG.log(System.Logger.Level.WARNING, problem, expected ? null : cause);
        }
        return problem;
    }

    private static Throwable cause(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** A job that runs once at a time, and backs off after failures. */
    final class Job {
        private final String action;
        private boolean running;
        private int failures;
        private long startedMs = Long.MIN_VALUE;
        private long notBeforeMs = Long.MIN_VALUE;
        private Optional<String> problem = Optional.empty();

        Job(String action) {
            this.action = action;
        }

        long startedMs() {
            return startedMs;
        }

        boolean isRunning() {
            return running;
        }

        boolean isReady() {
            return !running && nowMs() >= notBeforeMs;
        }

        Optional<String> problem() {
            return problem;
        }

        void deferByMs(long delayMs) {
            notBeforeMs = nowMs() + delayMs;
        }

        void clearProblem() {
            failures = 0;
            problem = Optional.empty();
        }

        void run(Supplier<CompletableFuture<?>> work) {
            running = true;
            startedMs = nowMs();
            var _ = CompletableFuture.allOf()
                    .thenCompose(_ -> work.get())
                    .whenCompleteAsync(
                            (_, failure) -> {
                                running = false;
                                if (failure == null) {
                                    clearProblem();
                                    tick.run();
                                } else {
                                    problem = Optional.of(reportFailure(action, failure));
                                    deferByMs(settings.retryMs(failures++));
                                }
                            },
                            executor);
        }
    }
}
