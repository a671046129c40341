package io.jofka.node.records.idempotency;

import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The state of a key: enough to repeat the request so that the log recognizes it and, once it is done, to answer a
 * repeat. Stored as the value of a record in the topic, whose key is the idempotency key in UTF-8.
 *
 * @param digest SHA-256 of the request, 32 bytes
 * @param producerId producer id of every batch of the request, with sequence 0; for a transaction, the number in its
 *     transactional id. Its complement after a restore
 * @param epoch producer epoch of the batches; for a transaction, the least one
 * @param principal of the caller; see {@link IdempotencyKey}
 * @param partitions partition count of the topic when the request began: it determines the partition of each record
 * @param timeMs when the request began; also the timestamp of records that have none
 * @param schemas with which the records were encoded, in ASCII; empty without typed topics
 * @param done whether the whole request is appended; {@code results} is empty before
 */
public record KeyEntry(
        byte[] digest,
        long producerId,
        short epoch,
        String principal,
        int partitions,
        long timeMs,
        String schemas,
        boolean done,
        List<PartitionResult> results) {
    private static final byte VERSION = 1;
    /** Ends the principal if schemas follow; never occurs in UTF-8. */
    private static final byte SEPARATOR = (byte) 0xff;

    private static final int DIGEST_BYTES = 32;
    private static final int FIXED_BYTES = 2 + DIGEST_BYTES + 8 + 4 + 8 + 4;
    private static final int RESULT_BYTES = 4 + 8 + 8 + 8;

    /**
     * Where the records of one partition were appended; {@code logAppendTimeMs} is -1 unless the topic uses append
     * time.
     */
    public record PartitionResult(int partition, long baseOffset, long lastOffset, long logAppendTimeMs) {}

    public KeyEntry {
        if (digest.length != DIGEST_BYTES) {
            throw new IllegalArgumentException("the digest must have 32 bytes");
        }
        results = List.copyOf(results);
    }

    static KeyEntry started(
            IdempotencyKey key, byte[] digest, long producerId, short epoch, int partitions, long timeMs) {
        return new KeyEntry(digest, producerId, epoch, key.principal(), partitions, timeMs, "", false, List.of());
    }

    KeyEntry encodedWith(String choices) {
        return new KeyEntry(digest, producerId, epoch, principal, partitions, timeMs, choices, done, results);
    }

    /** Whether both are records of the same start. */
    boolean hasProducerOf(KeyEntry other) {
        return producerId == other.producerId && epoch == other.epoch;
    }

    /** Whether a version without principals and epochs has stored it. */
    public boolean isOfEarlierVersion() {
        return principal.equals(IdempotencyKey.ANY_PRINCIPAL);
    }

    public KeyEntry finished(List<PartitionResult> all) {
        return new KeyEntry(digest, producerId, epoch, principal, partitions, timeMs, schemas, true, all);
    }

    /** Marks the entry as restored by complementing its producer id, which the restored logs do not know. */
    KeyEntry restored() {
        return new KeyEntry(
                digest,
                isRestored() ? producerId : ~producerId,
                epoch,
                principal,
                partitions,
                timeMs,
                schemas,
                done,
                results);
    }

    boolean isRestored() {
        return producerId < 0;
    }

    public boolean hasDigest(byte[] other) {
        return Arrays.equals(digest, other);
    }

    ByteBuffer encode() {
        byte[] name = principal.getBytes(StandardCharsets.UTF_8);
        ByteBuffer out = ByteBuffer.allocate(
                FIXED_BYTES + results.size() * RESULT_BYTES + Short.BYTES + name.length + 1 + schemas.length());
        out.put(VERSION).put((byte) (done ? 1 : 0)).put(digest);
        out.putLong(producerId).putInt(partitions).putLong(timeMs).putInt(results.size());
        for (PartitionResult result : results) {
            out.putInt(result.partition()).putLong(result.baseOffset());
            out.putLong(result.lastOffset()).putLong(result.logAppendTimeMs());
        }
        // optional, so it follows the results
        out.putShort(epoch).put(name);
        if (!schemas.isEmpty()) {
            out.put(SEPARATOR).put(schemas.getBytes(StandardCharsets.US_ASCII));
        }
        return out.flip();
    }

    /** Empty if the bytes are not an entry of this version. */
    static Optional<KeyEntry> decode(ByteBuffer bytes) {
        ByteBuffer in = bytes.duplicate();
        try {
            if (in.get() != VERSION) {
                return Optional.empty();
            }
            boolean done = in.get() == 1;
            byte[] digest = new byte[DIGEST_BYTES];
            in.get(digest);
            long producerId = in.getLong();
            int partitions = in.getInt();
            long timeMs = in.getLong();
            int count = in.getInt();
            if (partitions < 1 || count < 0 || count > in.remaining() / RESULT_BYTES) {
                return Optional.empty();
            }
            List<PartitionResult> results = new ArrayList<>(count);
            for (int i = 0; i < count; i++) {
                results.add(new PartitionResult(in.getInt(), in.getLong(), in.getLong(), in.getLong()));
            }
            short epoch = in.hasRemaining() ? in.getShort() : 0;
            int end = in.position();
            while (end < in.limit() && in.get(end) != SEPARATOR) {
                end++;
            }
            String principal =
                    StandardCharsets.UTF_8.decode(in.duplicate().limit(end)).toString();
            String schemas = StandardCharsets.US_ASCII
                    .decode(in.position(Math.min(end + 1, in.limit())))
                    .toString();
            return Optional.of(
                    new KeyEntry(digest, producerId, epoch, principal, partitions, timeMs, schemas, done, results));
        } catch (BufferUnderflowException tooShort) {
            return Optional.empty();
        }
    }
}
