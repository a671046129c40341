package io.jofka.cli;

import io.jofka.api.model.LoadResult;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Sends an input that may never end, such as a pipe, in parts. The node takes the whole records at the start of each part, and the
 * rest is sent again with the next one. An input of which it takes nothing, such as CSV, is read to its end first.
 */
final class PipeLoad {
    private static final int PART_BYTES = 1 << 20;
    private static final int MAX_BUFFER_BYTES = 4 << 20;
    private static final int CHUNK_BYTES = 64 << 10;
    private static final long PAUSE_MS = 10;

    /** Each part uses an idempotency key, of which a cluster keeps a limited number. */
    private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

    private static final ByteBuffer END = ByteBuffer.allocate(0);

    private final LoadRequests requests;
    private final Interruption interruption;
    private final BlockingQueue<ByteBuffer> chunks = new ArrayBlockingQueue<>(PART_BYTES / CHUNK_BYTES);
    private final ByteBuffer buffer = ByteBuffer.allocate(MAX_BUFFER_BYTES + CHUNK_BYTES);
    private LoadRequests.Part part;
    private volatile @Nullable IOException failure;

    PipeLoad(LoadRequests requests, Interruption interruption, String name) {
        this.requests = requests;
        this.interruption = interruption;
        this.part = new LoadRequests.Part(name, 1, Optional.empty());
    }

    void run(InputStream in) throws IOException, InterruptedException {
        requests.loadPart(part, END, false);
        Thread reader = Thread.ofPlatform().daemon().name("input").start(() -> read(in));
        try {
            if (sendParts()) {
                requests.loadPart(part, buffer.flip(), true);
            } else {
                sendRest();
            }
        } finally {
            reader.interrupt();
        }
    }

    private void read(InputStream in) {
        try {
            try {
                byte[] bytes = new byte[CHUNK_BYTES];
                for (int count = in.read(bytes); count >= 0; count = in.read(bytes)) {
                    if (count > 0) {
                        chunks.put(ByteBuffer.wrap(Arrays.copyOf(bytes, count)));
                    }
                }
            } catch (IOException e) {
                failure = e;
            }
            chunks.put(END);
        } catch (InterruptedException ended) {
            Thread.currentThread().interrupt();
        }
    }

    /** Null after a pause, and empty at the end. */
    private @Nullable ByteBuffer next() throws IOException, InterruptedException {
        ByteBuffer chunk = chunks.poll(PAUSE_MS, TimeUnit.MILLISECONDS);
        if (chunk != null && !chunk.hasRemaining() && failure != null) {
            throw failure;
        }
        return chunk;
    }

    /** Returns true at the end of the input, and false if the buffer is full of what the node does not take. */
    private boolean sendParts() throws IOException, InterruptedException {
        int offered = 0;
        long dueNanos = System.nanoTime();
        while (offered < MAX_BUFFER_BYTES) {
            ByteBuffer chunk = next();
            if (interruption.requested()) {
                sendPart();
                throw new InterruptedException();
            } else if (chunk != null && !chunk.hasRemaining()) {
                return true;
            } else if (chunk != null) {
                buffer.put(chunk);
            }
            boolean isFull = buffer.position() >= Math.min(MAX_BUFFER_BYTES, offered + PART_BYTES);
            long lateNanos = System.nanoTime() - dueNanos;
            if (isFull || (buffer.position() > offered && lateNanos >= (chunk == null ? 0 : INTERVAL_NANOS))) {
                sendPart();
                offered = buffer.position();
                dueNanos = System.nanoTime() + INTERVAL_NANOS;
            }
        }
        return false;
    }

    private void sendPart() {
        LoadResult result = requests.loadPart(part, buffer.flip(), false);
        long lines = Objects.requireNonNullElse(result.lines(), 0L);
        if (lines > 0) {
            part = new LoadRequests.Part(part.name(), part.firstLine() + lines, Optional.of(result.format()));
        }
        buffer.position(Math.toIntExact(Objects.requireNonNullElse(result.bytes(), 0L)))
                .compact();
    }

    private void sendRest() throws IOException, InterruptedException {
        Path rest = Files.createTempFile("jofka-input-", null);
        try {
            try (FileChannel out = FileChannel.open(rest, StandardOpenOption.WRITE)) {
                for (ByteBuffer chunk = buffer.flip(); chunk == null || chunk.hasRemaining(); chunk = next()) {
                    while (chunk != null && chunk.hasRemaining()) {
                        out.write(chunk);
                    }
                    if (interruption.requested()) {
                        throw new InterruptedException();
                    }
                }
            }
            requests.loadLastPart(part, rest);
        } finally {
            Files.delete(rest);
        }
    }
}
