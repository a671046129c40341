package io.jofka.node.records.files;

import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.TemporaryBytes;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.transport.TransportConfig;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;

/** The body of a request, kept so that it can be read several times, and the memory that reading it takes. Not thread-safe. */
final class Upload implements AutoCloseable {
    /** Buffers, and the records of one chunk. */
    private static final int BASE_BYTES = 512 << 10;

    private static final int CHUNK_BYTES = 5 << 20;

    /** A long record exists as text, as cells, as JSON, encoded and in a batch. */
    private static final int COPIES = 8;

    /** A smaller file is not worth a look at the disk. */
    private static final int SMALL_BYTES = 8 << 20;

    private static final int SPARE_DISK_BYTES = 64 << 20;

    private final TemporaryBytes bytes;
    private final AdmissionLimit memory;
    private final long maxRecordBytes;
    private final Hasher hasher = Hashing.sha256().newHasher();
    private long reservedBytes;

    Upload(Path directory, AdmissionLimit memory, long maxRecordBytes) {
        this.bytes = new TemporaryBytes(directory);
        this.memory = memory;
        this.maxRecordBytes = maxRecordBytes;
    }

    /** Reads the whole body, and returns its digest. */
    byte[] receive(ServerRequest request) {
        reserve(BASE_BYTES);
        InputStream in = request.content().hasEntity() ? RequestBody.stream(request) : InputStream.nullInputStream();
        byte[] buffer = new byte[TemporaryBytes.MEMORY_BYTES];
        long limit = TransportConfig.defaults().maxBodyBytes();
        for (int count = 0; count >= 0; count = RequestBody.read(in, buffer, 0, buffer.length, limit)) {
            hasher.putBytes(buffer, 0, count);
            keep(buffer, count);
        }
        return hasher.hash().asBytes();
    }

    /** The disk must have room for the records too. */
    private void keep(byte[] buffer, int count) {
        boolean isDue = bytes.size() / SMALL_BYTES < (bytes.size() + count) / SMALL_BYTES;
        try {
            if (isDue && bytes.freeBytes() < bytes.size() + SPARE_DISK_BYTES) {
                throw noRoom();
            }
            bytes.write(buffer, count);
        } catch (IOException full) {
            throw noRoom();
        }
    }

    private static ProblemException noRoom() {
        return new ProblemException(
                Problem.of(
                        Fault.DISK_FULL,
                        "The node cannot keep the file on its disk while it checks it. Free some space, or split the file."),
                true);
    }

    long size() {
        return bytes.size();
    }

    /** The first bytes as they were sent. */
    InputStream open(long length) {
        return bytes.open(length);
    }

    FileText openText(long length) throws IOException {
        return new FileText(open(length), this::grow);
    }

    private void grow(long recordBytes) {
        if (recordBytes > maxRecordBytes) {
            throw new InvalidFile("The record is longer than " + maxRecordBytes
                    + " bytes. A quote may not be closed, or the format may be another one.");
        }
        reserve(BASE_BYTES + Math.min(CHUNK_BYTES, 80 * recordBytes) + COPIES * recordBytes);
    }

    private void reserve(long needed) {
        if (needed > reservedBytes) {
            memory.acquire(needed - reservedBytes);
            reservedBytes = needed;
        }
    }

    @Override
    public void close() throws IOException {
        memory.release(reservedBytes);
        bytes.close();
    }
}
