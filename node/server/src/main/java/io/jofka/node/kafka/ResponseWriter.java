package io.jofka.node.kafka;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import io.jofka.node.common.Clock;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Sends the responses of one connection in the order of its requests. Thread-safe.
 *
 * <p>One thread at a time is the <em>sender</em>: it writes all responses that are ready at the head of the queue. Only the
 * connection's own thread may wait for the client. Any other thread, such as an event loop or a coordinator, writes
 * only what is small and what the socket accepts at once, and leaves the rest to a new virtual thread. So a client that
 * stops reading delays nobody else.
 */
final class ResponseWriter {
    /** Ready responses share a write up to about this size. */
    private static final int GROUP_BYTES = 4 << 10;

    /** The largest write of a thread that must not wait. */
    private static final int MAX_DIRECT_BYTES = 16 << 10;

    private final ClientSocket socket;
    private final TransportLayer transport;
    private final ChunkPool pool;
    private final int maxOutstanding;
    private final Clock clock;
    private final Failure failure;
    private final ResponseBuffer.Progress progress;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition sent = lock.newCondition();

    @GuardedBy("lock")
    private final ArrayDeque<QueuedResponse> queue = new ArrayDeque<>();

    @GuardedBy("lock")
    private boolean hasSender;

    @GuardedBy("lock")
    private boolean closed;

    private volatile long pendingSinceNanos = FrameReader.NEVER;
    private volatile long writingSinceNanos = FrameReader.NEVER;

    /** Called when a thread other than the connection's own could not send. */
    @FunctionalInterface
    interface Failure {
        void failed(Exception cause);
    }

    private record QueuedResponse(PendingResponse exchange, CompletableFuture<HandlerReply> reply) {}

    ResponseWriter(ClientSocket socket, TransportLayer transport, ListenerContext shared, Failure failure) {
        this.socket = socket;
        this.transport = transport;
        this.pool = shared.memory().responses();
        this.maxOutstanding = shared.limits().maxOutstanding();
        this.clock = shared.clock();
        this.failure = failure;
        this.progress = () -> writingSinceNanos = clock.nanos();
    }

    /** Start of the wait for the oldest queued response; {@link FrameReader#NEVER} if there is none. */
    long pendingSinceNanos() {
        return pendingSinceNanos;
    }

    /** Time of the last progress of the current write; {@link FrameReader#NEVER} if there is none. */
    long writingSinceNanos() {
        return writingSinceNanos;
    }

    /**
     * Accepts the response to the next request, and releases the exchange in the end. A response that is ready stays queued
     * until the reader flushes; any other is sent when it completes. Call only on the reader.
     */
    void submit(PendingResponse exchange, HandlerReply reply) throws IOException {
        QueuedResponse response = new QueuedResponse(
                exchange,
                reply instanceof HandlerReply.Later(CompletableFuture<HandlerReply> future)
                        ? future
                        : CompletableFuture.completedFuture(reply));
        lock.lock();
        try {
            if (closed) {
                abandon(response);
                return;
            }
            if (queue.isEmpty()) {
                pendingSinceNanos = clock.nanos();
            }
            queue.addLast(response);
        } finally {
            lock.unlock();
        }
        if (!response.reply().isDone()) {
            socket.joinAnyLoop();
            var _ = response.reply().whenComplete((_, _) -> flushWithoutWaiting());
        }
    }

    /** Whether the connection may take another request. */
    boolean hasCapacity() {
        lock.lock();
        try {
            return queue.size() <= maxOutstanding;
        } finally {
            lock.unlock();
        }
    }

    /** Whether a queued response is not ready yet. */
    boolean isWaiting() {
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

    /** Waits until {@link #hasCapacity}. Call only on the connection's thread. */
    void awaitCapacity() throws IOException, InterruptedException {
        if (hasCapacity()) {
            return;
        }
        flush();
        lock.lock();
        try {
            while (queue.size() > maxOutstanding) {
                sent.await();
            }
        } finally {
            lock.unlock();
        }
    }

    /**
     * Waits until all responses are written. If this takes too long, the reaper closes the connection. Call only on the
     * connection's thread.
     */
    void awaitDrained() throws IOException, InterruptedException {
        flush();
        lock.lock();
        try {
            while (hasSender || !queue.isEmpty()) {
                sent.await();
            }
        } finally {
            lock.unlock();
        }
    }

    /** Sends the responses that are ready, unless another thread does. Call only on the connection's thread. */
    void flush() throws IOException, InterruptedException {
        if (becomeSender()) {
            send(null, true);
        }
    }

    /** Like {@link #flush}, for any thread once the socket has joined a loop. */
    void flushWithoutWaiting() {
        socket.runWrite(() -> {
            if (becomeSender()) {
                sendOrFail(null, false);
            }
        });
    }

    private boolean becomeSender() {
        lock.lock();
        try {
            if (hasSender || !isHeadReady()) {
                return false;
            }
            hasSender = true;
            return true;
        } finally {
            lock.unlock();
        }
    }

    @GuardedBy("lock")
    private boolean isHeadReady() {
        QueuedResponse head = queue.peekFirst();
        return head != null && head.reply().isDone();
    }

    private void sendOrFail(@Nullable ResponseBuffer encoded, boolean mayWait) {
        try {
            send(encoded, mayWait);
        } catch (IOException | InterruptedException | RuntimeException e) {
            failure.failed(e);
        }
    }

    /** The work of the sender. After a failure, nothing more is sent, since the client would get a response out of order. */
    private void send(@Nullable ResponseBuffer encoded, boolean mayWait) throws IOException, InterruptedException {
        boolean succeeded = false;
        try {
            ResponseBuffer next = encoded;
            do {
                ResponseBuffer buffer = next != null ? next : encodeReady(mayWait);
                next = null;
                if (!mayWait && (buffer == null || !buffer.isInlineUpTo(MAX_DIRECT_BYTES))) {
                    handOver(buffer);
                    break;
                }
                write(buffer, mayWait);
                if (socket.hasUnsent()) {
                    handOver(null);
                    break;
                }
            } while (staysSender());
            succeeded = true;
        } finally {
            if (!succeeded) {
                abort();
                var _ = staysSender();
            }
        }
    }

    private void handOver(@Nullable ResponseBuffer encoded) {
        Thread.ofVirtual().name("kafka-writer").start(() -> sendOrFail(encoded, true));
    }

    private void write(@Nullable ResponseBuffer buffer, boolean mayWait) throws IOException, InterruptedException {
        writingSinceNanos = clock.nanos();
        try {
            if (mayWait) {
                socket.sendUnsent();
            }
            if (buffer != null) {
                buffer.write(transport, mayWait, progress);
            }
        } finally {
            writingSinceNanos = FrameReader.NEVER;
            if (buffer != null) {
                buffer.discard();
            }
        }
    }

    /** Returns true if another response has become ready; otherwise the caller is no longer the sender. */
    private boolean staysSender() {
        lock.lock();
        try {
            pendingSinceNanos = queue.isEmpty() ? FrameReader.NEVER : clock.nanos();
            hasSender = isHeadReady();
            sent.signalAll();
            return hasSender;
        } finally {
            lock.unlock();
        }
    }

    /** Takes responses from the head of the queue and encodes them. Returns null if it could take none. */
    private @Nullable ResponseBuffer encodeReady(boolean mayWait) throws InterruptedException {
        List<QueuedResponse> taken = new ArrayList<>(2);
        ResponseBuffer buffer = null;
        int finished = 0;
        try {
            List<ResponseBuffer.@Nullable Sized> sized = new ArrayList<>(2);
            int bytes = 0;
            for (QueuedResponse next; bytes < GROUP_BYTES && (next = pollReady(mayWait)) != null; ) {
                taken.add(next);
                ResponseBuffer.Sized response =
                        next.exchange().size(next.reply().join());
                sized.add(response);
                bytes += response == null ? 0 : response.inlineBytes();
            }
            buffer = taken.isEmpty() ? null : ResponseBuffer.allocate(pool, bytes);
            for (; buffer != null && finished < taken.size(); finished++) {
                ResponseBuffer.Sized response = sized.get(finished);
                if (response != null) {
                    buffer.append(response);
                }
                taken.get(finished).exchange().finish();
            }
            return buffer;
        } finally {
            if (finished < taken.size()) {
                taken.subList(finished, taken.size()).forEach(ResponseWriter::abandon);
                if (buffer != null) {
                    buffer.discard();
                }
            }
        }
    }

    /** A thread that must not wait takes no response with records, since encoding it may read from the disk. */
    private @Nullable QueuedResponse pollReady(boolean mayWait) {
        lock.lock();
        try {
            return isHeadReady() && (mayWait || !(queue.getFirst().reply().join() instanceof HandlerReply.WithSlices))
                    ? queue.removeFirst()
                    : null;
        } finally {
            lock.unlock();
        }
    }

    /** Drops the queued responses and all later ones. Callable repeatedly. */
    void abort() {
        lock.lock();
        try {
            closed = true;
            for (QueuedResponse response = queue.pollFirst(); response != null; response = queue.pollFirst()) {
                abandon(response);
            }
            sent.signalAll();
        } finally {
            lock.unlock();
        }
    }

    /** The request's memory stays in use until the service has finished with it. */
    private static void abandon(QueuedResponse response) {
        var _ = response.reply()
                .whenComplete((reply, bug) -> response.exchange().abandon(reply));
    }
}
