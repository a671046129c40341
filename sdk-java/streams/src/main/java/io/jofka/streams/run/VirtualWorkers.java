package io.jofka.streams.run;

import io.jofka.streams.engine.Workers;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/** Gives each work of a task a virtual thread. Tasks limit how many there are at the same time. */
final class VirtualWorkers implements Workers, AutoCloseable {
    private static final long MAX_WAIT_MS = 20;

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final LinkedBlockingQueue<Runnable> ended = new LinkedBlockingQueue<>();
    private @Nullable Runnable next;

    @Override
    public void submit(Runnable work) {
        threads.execute(() -> {
            try {
                work.run();
            } finally {
                ended.add(work);
            }
        });
    }

    @Override
    public @Nullable Runnable pollCompleted() {
        Runnable first = next;
        next = null;
        return first == null ? ended.poll() : first;
    }

    /** Waits for the end of a work, but not long. */
    void await() throws InterruptedException {
        if (next == null) {
            next = ended.poll(MAX_WAIT_MS, TimeUnit.MILLISECONDS);
        }
    }

    @Override
    public void pause(long ms) {
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(ms);
        for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new CancellationException("interrupted");
            }
            LockSupport.parkNanos(left);
        }
    }

    /** Interrupts what still runs. */
    @Override
    public void close() {
        threads.shutdownNow();
    }
}
