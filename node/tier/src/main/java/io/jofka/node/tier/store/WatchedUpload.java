package io.jofka.node.tier.store;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

/**
 * Ends an upload that makes no progress. Writes to a socket have no timeout, but an interrupt ends them on a virtual
 * thread. Unlike the SDK's timeouts, this never interrupts a read of the source, which would close the files of a log.
 */
final class WatchedUpload {
    private final ObjectStore.Source source;
    private final List<InputStream> opened = new ArrayList<>();
    private boolean progressed;
    private boolean ended;

    WatchedUpload(ObjectStore.Source source) {
        this.source = source;
    }

    /** Runs a request that reads from {@link #open}. */
    void run(Duration idleTimeout, Callable<?> request) throws IOException {
        FutureTask<?> task = new FutureTask<>(request);
        Thread sender = Thread.ofVirtual().name("jofka-store-put").start(task);
        try {
            while (!sender.join(idleTimeout)) {
                if (!takeProgress()) {
                    throw new IOException("An upload made no progress for " + idleTimeout.toMillis() + " ms");
                }
            }
            task.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new IOException(Throwables.getRootCause(e).getMessage(), e);
        } finally {
            end(sender);
        }
    }

    private synchronized boolean takeProgress() {
        boolean result = progressed;
        progressed = false;
        return result;
    }

    private synchronized void end(Thread sender) throws IOException {
        ended = true;
        sender.interrupt();
        for (InputStream stream : opened) {
            stream.close();
        }
    }

    private synchronized void progress() throws IOException {
        if (ended) {
            throw new IOException("The upload has ended");
        }
        progressed = true;
    }

    synchronized InputStream open() {
        try {
            progress();
            opened.add(source.open());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        InputStream in = opened.getLast();
        return new InputStream() {
            @Override
            public int read() throws IOException {
                byte[] one = readNBytes(1);
                return one.length == 0 ? -1 : one[0] & 0xFF;
            }

            @Override
            @SuppressWarnings("ThreadPriorityCheck")
            public int read(byte[] into, int from, int length) throws IOException {
                // signing and sending must not keep a carrier from the requests of clients
                Thread.yield();
                synchronized (WatchedUpload.this) {
                    progress();
                    return in.read(into, from, length);
                }
            }
        };
    }
}
