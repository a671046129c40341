package io.jofka.cli.backup;

import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.CutReader;
import io.jofka.api.fault.Problem;
import io.jofka.api.model.FetchPosition;
import io.jofka.api.model.PartitionOffset;
import io.jofka.api.model.TopicOffsets;
import io.jofka.sdk.consume.FetchedPartition;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Reads and appends record batches as they are stored. Blocks, and retries temporary problems. */
final class BatchClient {
    private static final int FETCH_BYTES = 8 << 20;
    private static final long PAUSE_MS = 200;

    private final Nodes nodes;
    private final Duration timeout;

    /** @param timeout how long to retry */
    BatchClient(Nodes nodes, Duration timeout) {
        this.nodes = nodes;
        this.timeout = timeout;
    }

    /** Reads from an offset at which the partition has had records. */
    CutReader.Page page(String topic, int partition, long offset, boolean committed) throws IOException {
        long end = System.nanoTime() + timeout.toNanos();
        try {
            do {
                FetchedPartition part = read(topic, partition, offset, committed);
                if (part.logStart() > offset && part.problem().isPresent()) {
                    return new CutReader.Page(List.of(), part.logStart(), true);
                }
                check(topic, partition, part);
                if (part.nextOffset() > offset) {
                    return new CutReader.Page(
                            BatchSequence.of(part.bytes(), CutReader.ANY_SIZE), part.nextOffset(), false);
                }
            } while (System.nanoTime() - end < 0);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The backup was interrupted.");
        }
        throw new IOException(
                "Partition " + topic + "-" + partition + " no longer has records at offset " + offset + ".");
    }

    /**
     * Returns the offsets of all partitions, also those in open transactions.
     *
     * @param at earliest or latest
     */
    Map<Integer, Long> offsets(String topic, String at) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.get(
                "/api/v1/topics/" + HttpRequest.encoded(topic) + "/offsets?isolation=readUncommitted&at=" + at);
        long end = System.nanoTime() + timeout.toNanos();
        while (true) {
            List<PartitionOffset> all =
                    nodes.call(request).as(TopicOffsets.class).offsets();
            PartitionOffset missing =
                    all.stream().filter(one -> one.offset() == null).findFirst().orElse(null);
            if (missing == null) {
                return all.stream()
                        .collect(Collectors.toMap(
                                PartitionOffset::partition, one -> Objects.requireNonNull(one.offset())));
            }
            Problem why = missing.problem();
            if (why == null || !why.retriable() || System.nanoTime() - end > 0) {
                throw unreadable(topic, missing.partition(), why);
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }

    /** Waits for the partitions of a topic, and names one that stays unavailable. */
    void awaitReadable(String topic) throws IOException {
        try {
            offsets(topic, "latest");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("The backup was interrupted.");
        }
    }

    private static IOException unreadable(String topic, int partition, @Nullable Problem why) {
        return new IOException(
                "Partition " + topic + "-" + partition + " cannot be read" + (why == null ? "." : ": " + why.detail()));
    }

    /** Sends a request that changes nothing. Returns its problem, if it has one. */
    Optional<ProblemException> probe(HttpRequest request) {
        try {
            nodes.call(request);
            return Optional.empty();
        } catch (ProblemException e) {
            return Optional.of(e);
        }
    }

    /** Reads batches from this offset on, and waits briefly if there are none. The problem, if there is one, is not temporary. */
    FetchedPartition read(String topic, int partition, long offset, boolean committed) throws InterruptedException {
        HttpRequest request = HttpRequest.of("POST", "/api/v1/records/fetch")
                .json(Map.of(
                        "positions",
                        List.of(new FetchPosition(topic, partition, offset)),
                        "maxBytes",
                        FETCH_BYTES,
                        "waitMs",
                        PAUSE_MS,
                        "isolation",
                        committed ? "readCommitted" : "readUncommitted"))
                .header("Accept", "application/vnd.jofka.partition-batches")
                .asRepeatable();
        long end = System.nanoTime() + timeout.toNanos();
        while (true) {
            List<FetchedPartition> parts =
                    FetchedPartition.all(nodes.call(request).body());
            if (parts.size() != 1) {
                throw new DataException("A response has " + parts.size() + " partitions instead of one.", null);
            }
            FetchedPartition part = parts.getFirst();
            if (!part.problem().map(Problem::retriable).orElse(false) || System.nanoTime() - end > 0) {
                return part;
            }
            TimeUnit.MILLISECONDS.sleep(PAUSE_MS);
        }
    }

    /** Creates a producer id, with which a repeated request stores its batch only once. */
    long producer() {
        return number("producerId", HttpRequest.of("POST", "/api/v1/producers").asRepeatable());
    }

    /** Appends a batch with a producer id. Returns the offset of its first record. */
    long append(String topic, int partition, ByteBuffer batch, boolean hasGaps) {
        return number("baseOffset", appendRequest(topic, partition, batch, hasGaps));
    }

    static HttpRequest appendRequest(String topic, int partition, ByteBuffer batch, boolean hasGaps) {
        String path = "/api/v1/topics/" + HttpRequest.encoded(topic) + "/partitions/" + partition + "/batches";
        return HttpRequest.of("POST", hasGaps ? path + "?gaps=true" : path)
                .body("application/vnd.jofka.record-batches", batch)
                .asRepeatable();
    }

    private long number(String member, HttpRequest request) {
        Object value = Json.members(nodes.call(request).body()).get(member);
        if (value instanceof Number number) {
            return number.longValue();
        }
        throw new DataException("A response has no " + member + ".", null);
    }

    /** Throws if the part has a problem. */
    static void check(String topic, int partition, FetchedPartition part) throws IOException {
        if (part.problem().isPresent()) {
            throw unreadable(topic, partition, part.problem().get());
        }
    }
}
