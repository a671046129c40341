package io.jofka.node.records.produce;

import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.rest.stream.GuardedStream;
import io.jofka.node.rest.stream.StreamGuard;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Buffers a response until the client reads it. Many HTTP clients send the whole body before they read the first byte
 * of the response. If the server stopped reading whenever its response was not taken, both sides would wait forever. A
 * separate thread therefore writes the response, and unsent data is buffered up to a limit. The client has to read only
 * once the limit is reached or the body has ended. One thread calls {@link #put}.
 */
final class ResponseQueue implements AutoCloseable {
    private final AdmissionLimit memory;
    private final long limitBytes;
    private final Thread producer = Thread.currentThread();
    private final Thread writer;
    private final GuardedStream stream;
    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();
    private final Deque<byte[]> waiting = new ArrayDeque<>();
    private long bufferedBytes;
    private boolean ended;
    private boolean closed;
    private @Nullable IOException failure;

    private ResponseQueue(OutputStream to, StreamGuard streams, AdmissionLimit memory, long limitBytes) {
        this.memory = memory;
        this.limitBytes = limitBytes;
        this.writer = Thread.ofVirtual().name("rest-answer").unstarted(this::write);
        this.stream = streams.openFinite(to, writer);
        stream.suspendLimit(true);
    }

    /**
     * @param memory charged for buffered bytes
     * @param limitBytes maximum number of buffered bytes, except for a single larger piece
     */
    static ResponseQueue open(OutputStream to, StreamGuard streams, AdmissionLimit memory, long limitBytes) {
        ResponseQueue backlog = new ResponseQueue(to, streams, memory, limitBytes);
        backlog.writer.start();
        return backlog;
    }

    /**
     * Queues the content of {@code out} and clears it. Blocks while the queue is full; fails if the client has
     * disconnected.
     */
    void put(JsonOut out) {
        if (out.length() == 0) {
            return;
        }
        byte[] piece = Arrays.copyOf(out.array(), out.length());
        out.length(0);
        lock.lock();
        try {
            waitUntil(() -> tryReserve(piece.length));
            stream.suspendLimit(true);
            waiting.add(piece);
            bufferedBytes += piece.length;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /**
     * Whether the piece fits; if so, also acquires its memory. The first piece always fits, because the request has
     * already reserved memory for it.
     */
    private boolean tryReserve(int bytes) {
        if (bufferedBytes == 0) {
            memory.forceAcquire(bytes);
            return true;
        }
        return bufferedBytes + bytes <= limitBytes && memory.tryAcquire(bytes);
    }

    /** Waits until everything is sent. From now on, a client that does not read is disconnected. */
    void finish() {
        lock.lock();
        try {
            ended = true;
            stream.suspendLimit(false);
            changed.signalAll();
            waitUntil(() -> bufferedBytes == 0);
        } finally {
            lock.unlock();
        }
    }

    private void waitUntil(BooleanSupplier done) {
        try {
            while (failure == null && !done.getAsBoolean()) {
                stream.suspendLimit(false);
                changed.await();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            if (failure == null) {
                throw new UncheckedIOException(new InterruptedIOException("The stream was interrupted."));
            }
        }
        if (failure != null) {
            throw new UncheckedIOException(failure);
        }
    }

    private void write() {
        try {
            for (byte[] piece = next(); piece != null; piece = next()) {
                stream.write(piece, 0, piece.length);
                stream.flush();
                onSent(piece.length);
            }
        } catch (IOException e) {
            onFailure(e);
        } catch (UncheckedIOException e) {
            onFailure(new IOException(e));
        } catch (InterruptedException e) {
            onFailure(new IOException("The response was interrupted", e));
        }
    }

    private byte @Nullable [] next() throws InterruptedException {
        lock.lockInterruptibly();
        try {
            while (waiting.isEmpty() && !ended) {
                changed.await();
            }
            return waiting.poll();
        } finally {
            lock.unlock();
        }
    }

    private void onSent(int bytes) {
        lock.lock();
        try {
            memory.release(bytes);
            bufferedBytes -= bytes;
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** Also interrupts the producing thread, which may be waiting for more of the body. */
    private void onFailure(IOException cause) {
        lock.lock();
        try {
            failure = cause;
            memory.release(bufferedBytes);
            bufferedBytes = 0;
            waiting.clear();
            changed.signalAll();
            if (!closed) {
                producer.interrupt();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Ends the response. Discards unsent data unless {@link #finish} was called. */
    @Override
    public void close() {
        lock.lock();
        try {
            closed = true;
            ended = true;
            if (failure == null && bufferedBytes > 0) {
                writer.interrupt();
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
        boolean interrupted = Thread.interrupted();
        try {
            writer.join();
        } catch (InterruptedException stopping) {
            interrupted = true;
        }
        stream.close();
        if (interrupted) {
            producer.interrupt();
        }
    }
}
