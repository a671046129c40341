package io.jofka.node.tier.store;

import com.google.common.base.Suppliers;
import io.jofka.node.common.Meters;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Supplier;

/** Runs the calls of a store on threads of its own, with time limits and metrics. It never interrupts them. */
public final class PooledStore implements ObjectStore {
    static final int THREADS = 64;
    private static final int SLOWEST_BYTES_PER_MS = 64;

    private final ThreadPoolExecutor pool = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            10,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().name("jofka-store-", 0).daemon().factory());
    private final Supplier<BlockingStore> store;
    private final Duration limit;
    private final MeterRegistry metrics;
    private final LongAdder sent;
    private final LongAdder received;
    private final LongAdder errors;

    /**
     * @param open called on first use
     * @param limit for each call; uploads get more, according to their size
     */
    public PooledStore(Supplier<BlockingStore> open, Duration limit, MeterRegistry metrics) {
        this.store = Suppliers.memoize(open::get);
        this.limit = limit;
        this.metrics = metrics;
        pool.allowCoreThreadTimeOut(true);
        sent = Meters.counter(metrics, "jofka.tier.store.sent.bytes", "Bytes written to the object store");
        received = Meters.counter(metrics, "jofka.tier.store.received.bytes", "Bytes read from the object store");
        errors = Meters.counter(metrics, "jofka.tier.store.errors", "Calls to the object store that failed");
    }

    @Override
    public CompletableFuture<Void> put(String key, Content content) {
        return call("put", limit.plusMillis(content.bytes() / SLOWEST_BYTES_PER_MS), () -> {
                    store.get().put(key, content);
                    return content.bytes();
                })
                .thenAccept(sent::add);
    }

    @Override
    public CompletableFuture<byte[]> get(String key, long from, int length) {
        return call("get", limit, () -> {
            byte[] bytes = store.get().get(key, from, length);
            received.add(bytes.length);
            return bytes;
        });
    }

    @Override
    public CompletableFuture<List<Entry>> list(String directory, String after) {
        return call("list", limit, () -> store.get().list(directory, after));
    }

    @Override
    public CompletableFuture<List<String>> directories(String directory) {
        return call("list", limit, () -> store.get().directories(directory));
    }

    @Override
    public CompletableFuture<Void> delete(String key) {
        return call("delete", limit, () -> {
            store.get().delete(key);
            return null;
        });
    }

    private <T> CompletableFuture<T> call(String operation, Duration within, Callable<T> work) {
        CompletableFuture<T> result = new CompletableFuture<>();
        Timer timer = Timer.builder("jofka.tier.store.calls")
                .description("Calls to the object store")
                .tag("operation", operation)
                .register(metrics);
        Runnable task = () -> {
            try {
                result.complete(timer.recordCallable(work));
            } catch (Throwable e) {
                result.completeExceptionally(e);
            }
        };
        pool.execute(task);
        return result.orTimeout(within.toMillis(), TimeUnit.MILLISECONDS)
                .exceptionallyComposeAsync(
                        failure -> {
                            pool.remove(task);
                            errors.increment();
                            return CompletableFuture.failedFuture(
                                    switch (failure) {
                                        case TimeoutException _ ->
                                            new IOException("The store did not finish a " + operation + " within "
                                                    + within.toMillis() + " ms");
                                        case AccessDeniedException e ->
                                            new IOException("Permission denied: " + e.getMessage());
                                        default -> failure;
                                    });
                        },
                        Thread::startVirtualThread);
    }
}
