package io.jofka.sdk.consume;

import io.jofka.api.fault.Problem;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.json.Json;
import io.jofka.sdk.json.Problems;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/**
 * The part of a fetch response for one partition, in the format {@code application/vnd.jofka.partition-batches}.
 *
 * @param problem present if there are no batches because of an error
 * @param topicId absent unless it was requested
 */
public record FetchedPartition(
        long nextOffset,
        long logStart,
        long lastStable,
        long highWatermark,
        ByteBuffer bytes,
        Optional<Problem> problem,
        Optional<UUID> topicId) {
    private static final byte PROBLEM = 1;
    private static final byte HAS_TOPIC_ID = 2;

    /** A partition that cannot be read for this reason. */
    static FetchedPartition ofProblem(Problem problem) {
        return new FetchedPartition(-1, -1, -1, -1, ByteBuffer.allocate(0), Optional.of(problem), Optional.empty());
    }

    /** Reads all parts of a response, in order. */
    public static List<FetchedPartition> all(byte[] body) {
        ByteBuffer in = ByteBuffer.wrap(body);
        List<FetchedPartition> parts = new ArrayList<>();
        try {
            while (in.hasRemaining()) {
                byte kind = in.get();
                Optional<UUID> topicId = (kind & HAS_TOPIC_ID) == 0
                        ? Optional.empty()
                        : Optional.of(new UUID(in.getLong(), in.getLong()));
                long next = in.getLong();
                long start = in.getLong();
                long stable = in.getLong();
                long high = in.getLong();
                ByteBuffer bytes = in.slice(in.position() + 4, in.getInt(in.position()));
                in.position(in.position() + 4 + bytes.remaining());
                parts.add(new FetchedPartition(
                        next,
                        start,
                        stable,
                        high,
                        bytes,
                        (kind & PROBLEM) != 0 ? Optional.of(problem(bytes)) : Optional.empty(),
                        topicId));
            }
        } catch (BufferUnderflowException | IndexOutOfBoundsException | IllegalArgumentException e) {
            throw new DataException("A fetch response is truncated.", e);
        }
        return parts;
    }

    private static Problem problem(ByteBuffer bytes) {
        byte[] json = new byte[bytes.remaining()];
        bytes.get(bytes.position(), json);
        return Problems.read(Json.members(json));
    }
}
