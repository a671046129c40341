package io.jofka.node.kafka;

import io.jofka.node.common.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Objects;
import org.apache.kafka.common.protocol.ApiKeys;
import org.jspecify.annotations.Nullable;

/**
 * Splits the bytes of one connection into requests. Each read takes all available bytes, so that requests sent together
 * cost one system call. The requests are views of the same chunk, without a copy. Chunk sizes adapt to the traffic of
 * the connection. Until the client has sent a valid request, a chunk grows only as bytes arrive, so that a declared
 * length alone reserves no memory. Owned by the connection's current reader; {@link #deadlineNanos} and {@link #idleSinceNanos}
 * may be read by any thread.
 */
final class FrameReader {
    static final long NEVER = Long.MAX_VALUE;

    private static final int LENGTH_BYTES = 4;
    private static final int SMALLEST_FRAME = 8;
    /** Size of a request before the login, as in Kafka. */
    private static final int MAX_LOGIN_BYTES = 512 << 10;

    private static final int USUAL_CHUNK = 128 << 10;
    private static final int HEAP_READ_STEP = 128 << 10;
    private static final int CHEAP_MOVE = 16 << 10;
    private static final int QUIET_READS = 64;
    private static final long BYTES_PER_SECOND = 64 << 10;

    private final TransportLayer transport;
    private final ChunkPool pool;
    private final KafkaLimits limits;
    private final Clock clock;

    private @Nullable Chunk chunk;
    private int start;
    private int end;
    private int preferredChunkBytes = ChunkPool.SMALLEST;
    private int quietReads;
    private boolean trusted;
    private int firstFrameBytes;
    private long frameSinceNanos;
    private int idleReserved;

    private volatile long deadlineNanos = NEVER;
    private volatile long idleSinceNanos;

    FrameReader(TransportLayer transport, ChunkPool pool, KafkaLimits limits, Clock clock) {
        this.transport = transport;
        this.pool = pool;
        this.limits = limits;
        this.firstFrameBytes = limits.maxFirstFrameBytes();
        this.clock = clock;
        this.idleSinceNanos = clock.nanos();
    }

    /** Deadline for the request being received; {@link #NEVER} if there is none. */
    long deadlineNanos() {
        return deadlineNanos;
    }

    long idleSinceNanos() {
        return idleSinceNanos;
    }

    /** Call before reading if the client must log in first, for which small requests suffice. */
    void expectLogin() {
        firstFrameBytes = Math.min(firstFrameBytes, MAX_LOGIN_BYTES);
    }

    /**
     * Call after a valid request. From then on, the regular frame limits apply, and memory is reserved by declared
     * length.
     */
    void useRegularLimits() {
        trusted = true;
    }

    /** The next complete request, or null if more bytes are needed. The caller must release it. */
    @Nullable
    Frame next() {
        Chunk current = chunk;
        if (current == null || end - start < LENGTH_BYTES) {
            return null;
        }
        int length = current.bytes().getInt(start);
        checkLength(length, current.bytes());
        if (end - start - LENGTH_BYTES < length) {
            return null;
        }
        ByteBuffer body = current.bytes().slice(start + LENGTH_BYTES, length);
        start += LENGTH_BYTES + length;
        if (deadlineNanos != NEVER) {
            deadlineNanos = NEVER;
        }
        return new Frame(body, current.retain());
    }

    private void checkLength(int length, ByteBuffer bytes) {
        if (length < SMALLEST_FRAME || length > limits.maxFrameBytes()) {
            throw new ProtocolViolation(ProtocolSniffer.describe(length, bytes, start, end));
        }
        if (!trusted && length > firstFrameBytes) {
            throw new ProtocolViolation("first request of " + length + " bytes exceeds " + firstFrameBytes + "; "
                    + ProtocolSniffer.describe(length, bytes, start, end));
        }
        if (length > limits.maxControlFrameBytes() && end - start >= LENGTH_BYTES + 2) {
            short key = bytes.getShort(start + LENGTH_BYTES);
            if (key != ApiKeys.PRODUCE.id) {
                throw new ProtocolViolation("request of " + length + " bytes with api key " + key + " exceeds "
                        + limits.maxControlFrameBytes());
            }
        }
    }

    /** The declared length of the next request, or 0 if that has not arrived. */
    int nextLength() {
        return neededBytes() - LENGTH_BYTES;
    }

    /**
     * Provides the memory for the next {@link #read}. Call only after {@link #next} returned null.
     *
     * @return false if there is no memory and the caller may not wait for it
     */
    boolean prepareRead(boolean mayWait) throws InterruptedException {
        endIdle();
        if (!ensureCapacity(mayWait ? limits.frameMs() : 0)) {
            if (mayWait) {
                throw new ProtocolViolation("no memory available for a request within " + limits.frameMs() + " ms");
            }
            return false;
        }
        updateDeadline();
        return true;
    }

    /** See {@link ClientSocket#read}. After a result of 0, the preparation still holds. */
    int read() throws IOException {
        ByteBuffer bytes =
                Objects.requireNonNull(chunk, "the read is not prepared").bytes();
        int room = bytes.isDirect() ? bytes.capacity() : Math.min(bytes.capacity(), end + HEAP_READ_STEP);
        int count = transport.read(bytes.limit(room).position(end));
        if (count > 0) {
            endIdle();
            end += count;
            adaptChunkSize(count, end == bytes.capacity());
        }
        return count;
    }

    private void updateDeadline() {
        long now = clock.nanos();
        if (end == start) {
            idleSinceNanos = now;
        } else {
            if (deadlineNanos == NEVER) {
                frameSinceNanos = now;
            }
            long bytes = neededBytes();
            long allowedMs = limits.frameMs() + bytes * 1000 / BYTES_PER_SECOND;
            long deadline = frameSinceNanos + allowedMs * 1_000_000;
            if (deadlineNanos != deadline) {
                deadlineNanos = deadline;
            }
        }
    }

    /**
     * Size of the request being received, including its length field, or of the length field while that is incomplete.
     */
    private int neededBytes() {
        Chunk current = chunk;
        return current == null || end - start < LENGTH_BYTES
                ? LENGTH_BYTES
                : LENGTH_BYTES + current.bytes().getInt(start);
    }

    private void adaptChunkSize(int count, boolean filled) {
        if (filled && preferredChunkBytes < USUAL_CHUNK) {
            preferredChunkBytes = Math.min(USUAL_CHUNK, preferredChunkBytes * 8);
            quietReads = 0;
        } else if (count > preferredChunkBytes / 8) {
            quietReads = 0;
        } else if (++quietReads >= QUIET_READS) {
            preferredChunkBytes = count <= ChunkPool.SMALLEST
                    ? ChunkPool.SMALLEST
                    : Math.max(ChunkPool.SMALLEST, preferredChunkBytes / 4);
            quietReads = 0;
        }
    }

    /**
     * Gives the chunk free space after {@code end}. If the declared length is trusted, the whole request fits. Returns false
     * if no memory becomes available in time.
     */
    private boolean ensureCapacity(long waitMs) throws InterruptedException {
        Chunk current = chunk;
        int pending = end - start;
        if (current == null || pending == 0) {
            return prepareIdleBuffer(current, waitMs);
        }
        int needed = neededBytes();
        boolean trustLength = trusted || pending >= ChunkPool.LARGEST / 2;
        int expectedBytes = trustLength ? needed : Math.min(needed, Math.max(2 * pending, ChunkPool.SMALLEST));
        int free = current.capacity() - end;
        boolean fits = current.capacity() - start >= expectedBytes;
        if (fits && free > 0 && (free >= current.capacity() / 4 || pending > CHEAP_MOVE || !current.isExclusive())) {
            return true;
        }
        if (current.isExclusive() && current.capacity() >= Math.max(expectedBytes, preferredChunkBytes) && start > 0) {
            current.bytes().limit(end).position(start);
            current.bytes().compact();
            start = 0;
            end = pending;
            return true;
        }
        preferredChunkBytes = Math.max(preferredChunkBytes, Math.min(expectedBytes, ChunkPool.LARGEST));
        return replace(current, pending, Math.max(expectedBytes, preferredChunkBytes), waitMs);
    }

    /**
     * The buffer for an idle connection: the usual size while few connections are idle, otherwise the smallest, which
     * does not count towards the limit.
     */
    private boolean prepareIdleBuffer(@Nullable Chunk current, long waitMs) throws InterruptedException {
        int usual = ChunkPool.sizeFor(Math.min(preferredChunkBytes, USUAL_CHUNK));
        if (current != null) {
            int capacity = current.capacity();
            boolean fits = capacity >= usual && capacity / 4 <= usual && capacity <= USUAL_CHUNK;
            boolean free = current.isExclusive() || capacity - end >= capacity / 2;
            if (fits && free && reserveIdle(capacity)) {
                if (current.isExclusive()) {
                    start = 0;
                    end = 0;
                }
                return true;
            }
        }
        return replace(current, 0, reserveIdle(usual) ? usual : ChunkPool.SMALLEST, waitMs);
    }

    private boolean reserveIdle(int bytes) {
        if (bytes == ChunkPool.SMALLEST) {
            return true;
        }
        if (!pool.reserveIdle(bytes)) {
            return false;
        }
        idleReserved = bytes;
        return true;
    }

    private void endIdle() {
        if (idleReserved > 0) {
            pool.endIdle(idleReserved);
            idleReserved = 0;
        }
    }

    private boolean replace(@Nullable Chunk current, int pending, int bytes, long waitMs) throws InterruptedException {
        if (current != null && pending == 0) {
            chunk = null;
            start = 0;
            end = 0;
            current.release();
        }
        Chunk fresh = pool.acquire(bytes, waitMs);
        if (fresh == null) {
            return false;
        }
        if (current != null && pending > 0) {
            fresh.bytes().clear().put(0, current.bytes(), start, pending);
            current.release();
        }
        chunk = fresh;
        start = 0;
        end = pending;
        return true;
    }

    /** Releases the memory. */
    void close() {
        endIdle();
        Chunk current = chunk;
        chunk = null;
        if (current != null) {
            current.release();
        }
    }
}
