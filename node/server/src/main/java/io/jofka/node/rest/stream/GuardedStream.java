package io.jofka.node.rest.stream;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.Clock;
import io.jofka.node.rest.data.json.JsonOut;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A response body whose writes {@link StreamGuard} interrupts when they block for too long. One thread writes at a time.
 *
 * <p>An interrupt is meant for the write that it ends: it is sent only while that write is in progress and is cleared
 * with it, so that it never reaches what the thread does next.
 */
public final class GuardedStream extends OutputStream {
    private final OutputStream stream;
    private final Thread owner;
    private final boolean endless;
    private final Clock clock;
    private final Consumer<GuardedStream> onClose;
    private long slowestNanos;

    /** Null if no write is in progress. */
    @GuardedBy("this")
    private @Nullable Thread writer;

    @GuardedBy("this")
    private long sinceNanos;

    @GuardedBy("this")
    private boolean limitSuspended;

    @GuardedBy("this")
    private boolean stalled;

    @GuardedBy("this")
    private boolean ownerInterrupted;

    @GuardedBy("this")
    private boolean closed;

    GuardedStream(OutputStream stream, Thread owner, boolean endless, Clock clock, Consumer<GuardedStream> onClose) {
        this.stream = stream;
        this.owner = owner;
        this.endless = endless;
        this.clock = clock;
        this.onClose = onClose;
    }

    private interface Write {
        void run() throws IOException;
    }

    /** Suspends the time limit of writes while the client is still busy sending. Callable from any thread. */
    public synchronized void suspendLimit(boolean suspend) {
        if (limitSuspended && !suspend) {
            sinceNanos = clock.nanos();
        }
        limitSuspended = suspend;
    }

    synchronized void interruptIfStalled(long now, long limitNanos) {
        Thread blocked = writer;
        if (blocked != null && !limitSuspended && now - sinceNanos > limitNanos) {
            stalled = true;
            blocked.interrupt();
        }
    }

    /** Whether the stream goes on until the client or the node ends it. */
    boolean isEndless() {
        return endless;
    }

    /** Interrupts the owning thread, but not during a write, since an interrupt would close the connection. */
    synchronized void interruptOwner() {
        if (!closed) {
            ownerInterrupted = true;
            if (!owner.equals(writer)) {
                owner.interrupt();
            }
        }
    }

    /** The interrupt has ended the stream; the end of the response must still be sent. */
    private synchronized void clearOwnerInterrupt() {
        closed = true;
        if (ownerInterrupted && Thread.currentThread().equals(owner)) {
            var _ = Thread.interrupted();
        }
    }

    private void guard(Write write) throws IOException {
        long start = clock.nanos();
        begin(start);
        boolean interrupted;
        try {
            write.run();
        } finally {
            interrupted = end();
            slowestNanos = Math.max(slowestNanos, clock.nanos() - start);
        }
        if (interrupted) {
            throw new IOException("The client did not read the response in time");
        }
    }

    private synchronized void begin(long now) {
        writer = Thread.currentThread();
        sinceNanos = now;
        if (ownerInterrupted && owner.equals(writer)) {
            var _ = Thread.interrupted();
        }
    }

    /** Returns whether the write was interrupted. */
    private synchronized boolean end() {
        boolean interrupted = stalled;
        writer = null;
        stalled = false;
        if (interrupted) {
            var _ = Thread.interrupted();
        }
        if (ownerInterrupted && !closed && owner.equals(Thread.currentThread())) {
            owner.interrupt();
        }
        return interrupted;
    }

    /** Duration of the longest write so far. */
    public long slowestNanos() {
        return slowestNanos;
    }

    /** Sends the content of {@code out} and clears it. */
    public void send(JsonOut out) {
        if (out.length() == 0) {
            return;
        }
        try {
            write(out.array(), 0, out.length());
            flush();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        out.length(0);
    }

    @Override
    public void write(int b) throws IOException {
        write(new byte[] {(byte) b}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int from, int size) throws IOException {
        guard(() -> stream.write(bytes, from, size));
    }

    @Override
    public void flush() throws IOException {
        guard(stream::flush);
    }

    @Override
    public void close() {
        clearOwnerInterrupt();
        try {
            guard(stream::close);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            onClose.accept(this);
        }
    }
}
