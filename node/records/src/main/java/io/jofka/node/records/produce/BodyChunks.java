package io.jofka.node.records.produce;

import io.helidon.webserver.http.ServerRequest;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.transport.TransportConfig;
import java.io.InputStream;
import java.util.Arrays;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Reads a body on a separate thread, a few chunks ahead, so that the consumer can tell a pause from the end of the
 * body, which a blocking read cannot. When the queue is full, reading stops, which slows down the client.
 */
final class BodyChunks implements AutoCloseable {
    private static final int CHUNK_BYTES = 64 << 10;
    private static final int READ_AHEAD_CHUNKS = 4;
    private static final long MAX_BODY_BYTES = TransportConfig.defaults().maxBodyBytes();
    private static final long JOIN_MS = 5_000;

    private final BlockingQueue<Chunk> queue = new ArrayBlockingQueue<>(READ_AHEAD_CHUNKS);
    private final InputStream in;
    private final Thread reader;
    private volatile boolean ended;

    private BodyChunks(InputStream in) {
        this.in = in;
        this.reader = Thread.ofVirtual().name("rest-body").unstarted(this::read);
    }

    /** A piece of the body, or the reason why it ended. */
    sealed interface Chunk {
        record Bytes(byte[] bytes, int length) implements Chunk {}

        record End() implements Chunk {}

        /** The encoding is corrupt or a limit was exceeded. */
        record Rejected(ProblemException refusal) implements Chunk {}

        /** The connection was lost. */
        record Lost(RuntimeException cause) implements Chunk {}
    }

    static BodyChunks start(ServerRequest request) {
        BodyChunks chunks = new BodyChunks(RequestBody.stream(request));
        chunks.reader.start();
        return chunks;
    }

    /** The next chunk, or null if none arrived in time. There are no chunks after an end. */
    @Nullable
    Chunk next(long waitMs) throws InterruptedException {
        return waitMs == 0 ? queue.poll() : queue.poll(waitMs, TimeUnit.MILLISECONDS);
    }

    private void read() {
        try {
            Chunk last = readAll();
            ended = true;
            queue.put(last);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private Chunk readAll() throws InterruptedException {
        try {
            byte[] buffer = new byte[CHUNK_BYTES];
            while (true) {
                int count = RequestBody.read(in, buffer, 0, buffer.length, MAX_BODY_BYTES);
                if (count < 0) {
                    return new Chunk.End();
                }
                if (count > 0) {
                    queue.put(new Chunk.Bytes(Arrays.copyOf(buffer, count), count));
                }
            }
        } catch (ProblemException rejection) {
            return new Chunk.Rejected(rejection);
        } catch (RuntimeException lost) {
            return new Chunk.Lost(lost);
        }
    }

    /** Stops reading. If the body was not read to its end, the connection cannot be reused. */
    @Override
    public void close() {
        if (!ended) {
            reader.interrupt();
        }
        try {
            reader.join(JOIN_MS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
    }
}
