package io.jofka.node.kafka;

import io.jofka.node.common.Invariant;
import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.ShareFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.protocol.ByteBufferAccessor;
import org.apache.kafka.common.protocol.MessageSizeAccumulator;
import org.apache.kafka.common.protocol.ObjectSerializationCache;
import org.apache.kafka.common.record.internal.BaseRecords;
import org.jspecify.annotations.Nullable;

/**
 * Encoded responses waiting to be written: one buffer of bytes, with slices of the log inserted at their positions.
 * Small slices are copied into the buffer to save a system call; larger ones are sent with sendfile. Owned by one
 * thread at a time. Owns its slices and closes them when they are written or discarded.
 */
final class ResponseBuffer {
    /** Below this size, a copy is cheaper than a second system call. */
    private static final int COPY_BELOW = 4 << 10;

    private static final int COPY_STEP = 64 << 10;

    private final ChunkPool pool;
    private final Chunk chunk;
    private final ByteBuffer bytes;
    private final List<Splice> splices = new ArrayList<>(0);

    private record Splice(int position, SliceRecords records) {}

    private ResponseBuffer(ChunkPool pool, Chunk chunk) {
        this.pool = pool;
        this.chunk = chunk;
        this.bytes = chunk.bytes();
    }

    /** Allocates space for at least {@code bytes}, from the pool or, if that is exhausted, from the heap. */
    static ResponseBuffer allocate(ChunkPool pool, int bytes) throws InterruptedException {
        Chunk chunk = pool.acquire(bytes, 0);
        return new ResponseBuffer(pool, chunk != null ? chunk : Chunk.onHeap(bytes));
    }

    /** Whether the buffer has at most this many bytes, and no slices. */
    boolean isInlineUpTo(int maxBytes) {
        return bytes.position() <= maxBytes && splices.isEmpty();
    }

    /** A response with its size, which must be computed first because it precedes the response on the wire. */
    record Sized(
            ApiMessage body,
            short version,
            int correlationId,
            boolean tagged,
            int length,
            int inlineBytes,
            ObjectSerializationCache cache) {
        static Sized of(ApiMessage body, short version, int correlationId, short headerVersion) {
            ObjectSerializationCache cache = new ObjectSerializationCache();
            MessageSizeAccumulator size = new MessageSizeAccumulator();
            body.addSize(size, cache, version);
            boolean tagged = headerVersion >= 1;
            int header = tagged ? 5 : 4;
            return new Sized(
                    body,
                    version,
                    correlationId,
                    tagged,
                    header + size.totalSize(),
                    4 + header + size.sizeExcludingZeroCopy() + copied(body),
                    cache);
        }

        private static int copied(ApiMessage body) {
            int bytes = 0;
            if (body instanceof FetchResponseData fetch) {
                for (var topic : fetch.responses()) {
                    for (var partition : topic.partitions()) {
                        bytes += copied(partition.records());
                    }
                }
            } else if (body instanceof ShareFetchResponseData fetch) {
                for (var topic : fetch.responses()) {
                    for (var partition : topic.partitions()) {
                        bytes += copied(partition.records());
                    }
                }
            }
            return bytes;
        }

        private static int copied(@Nullable BaseRecords records) {
            return records == null || records.sizeInBytes() >= COPY_BELOW ? 0 : records.sizeInBytes();
        }
    }

    /**
     * Adds a response, for which there must be enough space. The buffer then owns the response's slices until {@link
     * #write} or {@link #discard}. If this method throws, nothing was added and the caller still owns them.
     */
    void append(Sized response) {
        int start = bytes.position();
        int splicesBefore = splices.size();
        boolean written = false;
        try {
            bytes.putInt(response.length()).putInt(response.correlationId());
            if (response.tagged()) {
                bytes.put((byte) 0);
            }
            response.body().write(new Splicer(), response.cache(), response.version());
            written = true;
        } finally {
            if (!written) {
                bytes.position(start);
                splices.subList(splicesBefore, splices.size()).clear();
            }
        }
    }

    /** Writes into the buffer. Records are copied, or inserted later at their position. */
    private final class Splicer extends ByteBufferAccessor {
        Splicer() {
            super(bytes);
        }

        @Override
        public void writeRecords(BaseRecords records) {
            if (!(records instanceof SliceRecords slice)) {
                super.writeRecords(records);
            } else if (slice.sizeInBytes() < COPY_BELOW) {
                try (slice) {
                    copy(slice.slice(), 0, slice.sizeInBytes(), bytes);
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
            } else {
                splices.add(new Splice(bytes.position(), slice));
            }
        }
    }

    private static void copy(LogSlice slice, int from, int count, ByteBuffer target) throws IOException {
        BufferChannel capture = new BufferChannel(target);
        for (int done = 0; done < count; ) {
            long moved = slice.transferTo(from + done, count - done, capture);
            Invariant.check(moved > 0, "slice ends at %d, not at %d", from + done, from + count);
            done += (int) moved;
        }
    }

    /**
     * Writes everything, and leaves the buffer empty.
     *
     * @param mayWait must be true if the buffer has slices
     */
    void write(TransportLayer transport, boolean mayWait, Progress progress) throws IOException, InterruptedException {
        bytes.flip();
        int end = bytes.limit();
        for (int i = 0; i < splices.size(); i++) {
            Splice splice = splices.get(i);
            bytes.limit(splice.position());
            writeFully(transport, bytes, true, progress);
            bytes.limit(end);
            transfer(splice.records(), transport, progress);
            splice.records().close();
        }
        splices.clear();
        writeFully(transport, bytes, mayWait, progress);
        bytes.clear();
    }

    /** Called between the steps of a long write, so that a client that accepts no data is detected. */
    @FunctionalInterface
    interface Progress {
        void moved();
    }

    private static void writeFully(TransportLayer transport, ByteBuffer source, boolean mayWait, Progress progress)
            throws IOException, InterruptedException {
        int end = source.limit();
        while (source.position() < end) {
            source.limit(source.isDirect() ? end : Math.min(end, source.position() + COPY_STEP));
            transport.write(source, mayWait);
            progress.moved();
        }
        source.limit(end);
    }

    /** Sends from the file where the transport can, and copies where it cannot. */
    private void transfer(SliceRecords records, TransportLayer transport, Progress progress)
            throws IOException, InterruptedException {
        LogSlice slice = records.slice();
        int size = records.sizeInBytes();
        int done = 0;
        while (done < size) {
            long moved = transport.send(slice, done, size - done);
            if (moved <= 0) {
                moved = copyStep(slice, done, Math.min(COPY_STEP, size - done), transport, progress);
            }
            done += (int) moved;
            progress.moved();
        }
    }

    private long copyStep(LogSlice slice, int from, int count, TransportLayer transport, Progress progress)
            throws IOException, InterruptedException {
        ResponseBuffer step = allocate(pool, count);
        try {
            ByteBuffer target = step.bytes;
            copy(slice, from, count, target);
            target.flip();
            writeFully(transport, target, true, progress);
            return count;
        } finally {
            step.discard();
        }
    }

    /** Closes unwritten slices and releases the memory. Do not use the buffer afterwards. */
    void discard() {
        for (int i = 0; i < splices.size(); i++) {
            splices.get(i).records().close();
        }
        splices.clear();
        chunk.release();
    }
}
