package io.jofka.node.kafka;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.Clock;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Sends the responses of one connection in the order of its requests.
 *
 * <p>Threads: as long as every response is ready immediately, the connection's own thread encodes them and writes
 * several at a time. If a response is not ready, it and all later ones go into a queue that a second virtual thread
 * processes, while the connection's thread continues to read. Once the queue is empty and everything is written, the
 * reader writes again. {@code pending} controls the handover: only the reader increments it, and only the writer decrements
 * it, after its write.
 */
final class ResponseWriter {
    private static final int BURST_BYTES = 4 << 10;

    private final TransportLayer transport;
    private final ChunkPool pool;
    private final KafkaLimits limits;
    private final Clock clock;
    private final Failure failure;
    private final ResponseBuffer.Progress progress;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition changed = lock.newCondition();

    @GuardedBy("lock")
    private final ArrayDeque<QueuedResponse> queue = new ArrayDeque<>();

    @GuardedBy("lock")
    private boolean closed;

    @GuardedBy("lock")
    private @Nullable Thread writer;

    private final AtomicInteger pending = new AtomicInteger();
    private volatile long pendingSinceNanos = FrameReader.NEVER;
    private volatile long writingSinceNanos = FrameReader.NEVER;

    /** Responses that the reader has encoded but not written yet, or null. */
    private @Nullable ResponseBuffer burst;

    /** Called by the writer when the connection has failed. */
    @FunctionalInterface
    interface Failure {
        void failed(Exception cause);
    }

    /** A queued response. */
    record QueuedResponse(PendingResponse exchange, CompletableFuture<HandlerReply> reply) {}

    ResponseWriter(TransportLayer transport, ChunkPool pool, KafkaLimits limits, Clock clock, Failure failure) {
        this.transport = transport;
        this.pool = pool;
        this.limits = limits;
        this.clock = clock;
        this.failure = failure;
        this.progress = () -> writingSinceNanos = clock.nanos();
    }

    /**
     * Start of the wait for the oldest queued response; {@link FrameReader#NEVER} if there is none. Callable from any
     * thread.
     */
    long pendingSinceNanos() {
        return pendingSinceNanos;
    }

    /**
     * Time of the last progress of the current write; {@link FrameReader#NEVER} if there is none. Callable from any
     * thread.
     */
    long writingSinceNanos() {
        return writingSinceNanos;
    }

    /**
     * Accepts the response to the next request, in order. Releases the exchange when it is complete. Call only on the
     * reader.
     */
    void submit(PendingResponse exchange, HandlerReply reply) throws IOException, InterruptedException {
        HandlerReply ready = reply;
        if (reply instanceof HandlerReply.Later(CompletableFuture<HandlerReply> future)) {
            if (!future.isDone() || pending.get() > 0) {
                enqueue(new QueuedResponse(exchange, future));
                return;
            }
            ready = future.resultNow();
        }
        if (pending.get() > 0) {
            enqueue(new QueuedResponse(exchange, CompletableFuture.completedFuture(ready)));
            return;
        }
        ResponseBuffer into = burst;
        burst = null;
        burst = put(into, exchange, ready);
    }

    private void enqueue(QueuedResponse response) throws IOException, InterruptedException {
        boolean queued = false;
        try {
            flush();
            queued = append(response);
        } finally {
            if (!queued) {
                abandon(response);
            }
        }
    }

    /** Returns false if the writer is closed. */
    private boolean append(QueuedResponse response) throws InterruptedException {
        lock.lock();
        try {
            while (pending.get() >= limits.maxOutstanding() && !closed) {
                changed.await();
            }
            if (closed) {
                return false;
            }
            if (queue.isEmpty()) {
                pendingSinceNanos = clock.nanos();
            }
            queue.addLast(response);
            addPending(1);
            changed.signalAll();
            if (writer == null) {
                writer = Thread.ofVirtual().name("kafka-writer").start(this::serveQueue);
            }
            return true;
        } finally {
            lock.unlock();
        }
    }

    /** Writes the responses that the reader has encoded. Call only on the reader. */
    void flush() throws IOException, InterruptedException {
        ResponseBuffer current = burst;
        if (current != null) {
            burst = null;
            writeAndDiscard(current);
        }
    }

    /**
     * Waits until all pending responses are written. If this takes too long, the reaper closes the connection. Call
     * only on the reader.
     */
    void awaitDrained() throws IOException, InterruptedException {
        flush();
        lock.lock();
        try {
            while (pending.get() > 0 && !closed) {
                changed.await();
            }
        } finally {
            lock.unlock();
        }
    }

    private void writeAndDiscard(ResponseBuffer buffer) throws IOException, InterruptedException {
        try {
            write(buffer);
        } finally {
            buffer.discard();
        }
    }

    private void write(ResponseBuffer buffer) throws IOException, InterruptedException {
        writingSinceNanos = clock.nanos();
        try {
            buffer.write(transport, progress);
        } finally {
            writingSinceNanos = FrameReader.NEVER;
        }
    }

    /**
     * Appends the response to the buffer, which is written first if it is full. Returns the buffer to use next. If this
     * method throws, the given buffer was discarded.
     */
    private @Nullable ResponseBuffer put(@Nullable ResponseBuffer into, PendingResponse exchange, HandlerReply reply)
            throws IOException, InterruptedException {
        ResponseBuffer current = into;
        boolean done = false;
        try {
            ResponseBuffer.Sized sized = exchange.size(reply);
            if (sized != null) {
                if (current != null && !current.hasCapacityFor(sized)) {
                    ResponseBuffer full = current;
                    current = null;
                    writeAndDiscard(full);
                }
                if (current == null) {
                    current = ResponseBuffer.allocate(pool, Math.max(BURST_BYTES, sized.inlineBytes()));
                }
                current.append(sized);
            }
            done = true;
            exchange.finish();
            return current;
        } finally {
            if (!done) {
                exchange.abandon(reply);
                if (current != null) {
                    current.discard();
                }
            }
        }
    }

    private void serveQueue() {
        ResponseBuffer buffer = null;
        try {
            for (QueuedResponse head = awaitHead(); head != null; head = awaitHead()) {
                head.reply().get();
                int taken = 0;
                for (QueuedResponse next = pollReady(); next != null; next = pollReady()) {
                    ResponseBuffer into = buffer;
                    buffer = null;
                    buffer = put(into, next.exchange(), next.reply().resultNow());
                    taken++;
                }
                if (buffer != null) {
                    ResponseBuffer full = buffer;
                    buffer = null;
                    writeAndDiscard(full);
                }
                written(taken);
            }
        } catch (IOException | InterruptedException | ExecutionException | RuntimeException e) {
            failure.failed(e);
        }
    }

    /** Waits for a queued response; null if the writer is closed. */
    private @Nullable QueuedResponse awaitHead() throws InterruptedException {
        lock.lock();
        try {
            while (queue.isEmpty() && !closed) {
                changed.await();
            }
            return closed ? null : queue.peekFirst();
        } finally {
            lock.unlock();
        }
    }

    /** Whether a queued response is not ready yet. */
    boolean isWaiting() {
        if (pending.get() == 0) {
            return false;
        }
        lock.lock();
        try {
            for (QueuedResponse response : queue) {
                if (!response.reply().isDone()) {
                    return true;
                }
            }
            return false;
        } finally {
            lock.unlock();
        }
    }

    private @Nullable QueuedResponse pollReady() {
        lock.lock();
        try {
            QueuedResponse head = queue.peekFirst();
            return head != null && head.reply().isDone() ? queue.pollFirst() : null;
        } finally {
            lock.unlock();
        }
    }

    private void written(int responses) {
        lock.lock();
        try {
            pendingSinceNanos = queue.isEmpty() ? FrameReader.NEVER : clock.nanos();
            addPending(-responses);
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private void addPending(int responses) {
        pending.addAndGet(responses);
    }

    /**
     * Ends all waits. Responses that are still pending are released when they complete. Callable from any thread,
     * repeatedly.
     */
    void abort() {
        lock.lock();
        try {
            closed = true;
            for (QueuedResponse response = queue.pollFirst(); response != null; response = queue.pollFirst()) {
                abandon(response);
            }
            if (writer != null) {
                writer.interrupt();
            }
            changed.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** The request's memory stays in use until the service has finished with it. */
    private static void abandon(QueuedResponse response) {
        var _ = response.reply()
                .whenComplete((reply, bug) -> response.exchange().abandon(reply));
    }

    /** Releases the responses that the reader has encoded but not written. Call only on the reader, at the end. */
    void discardBufferedResponses() {
        ResponseBuffer current = burst;
        burst = null;
        if (current != null) {
            current.discard();
        }
    }
}
