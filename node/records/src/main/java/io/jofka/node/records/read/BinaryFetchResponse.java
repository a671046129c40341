package io.jofka.node.records.read;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchReader;
import io.jofka.api.batch.BatchSequence;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.data.exchange.DataMetrics;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.storage.LogSlice;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.IntFunction;

/**
 * The binary response of {@code POST /records/fetch}, for clients that decode record batches themselves. It has one
 * part per position, in request order. Each part starts with a big-endian header: kind (1 byte: 0 batches, 1 problem),
 * next offset, log start offset, last stable offset and high watermark (8 bytes each), and size (4 bytes). The header
 * is followed by that many bytes of complete batches, or of a problem as JSON. For read-committed readers, batches of
 * aborted transactions are omitted. Thread-safe.
 */
record BinaryFetchResponse(MetadataImages images, FetchService log, ResponseSender responses, DataMetrics metrics) {
    private static final Header TYPE =
            HeaderValues.createCached(HeaderNames.CONTENT_TYPE, MediaTypes.PARTITION_BATCHES);
    private static final int HEAD_BYTES = 1 + 4 * 8 + 4;
    private static final byte BATCHES = 0;
    private static final byte PROBLEM = 1;

    /** With this request header, the kind of a known partition has the bit {@link #HAS_TOPIC_ID}, and the id follows it. */
    private static final HeaderName TOPIC_IDS = HeaderNames.create("Jofka-Topic-Ids");

    private static final byte HAS_TOPIC_ID = 2;
    private static final int ID_BYTES = 16;
    /** Minimum share of each partition, so that reads of many partitions still use large blocks. */
    private static final int MIN_SHARE_BYTES = 256 << 10;

    /** The content for one position: bytes from memory or from the log. */
    private sealed interface Part {
        int sizeBytes();

        record Copied(ByteBuffer bytes) implements Part {
            @Override
            public int sizeBytes() {
                return bytes.remaining();
            }
        }

        record Stored(LogSlice slice) implements Part {
            @Override
            public int sizeBytes() {
                return slice.sizeBytes();
            }
        }
    }

    private record PartitionFrame(byte kind, long nextOffset, PartitionOffsets offsets, Part part) {}

    void serve(ServerRequest request, ServerResponse response, List<OffsetAt> wanted, ReadOptions options) {
        List<Optional<TopicPartition>> partitions =
                wanted.stream().map(this::partition).toList();
        List<FetchPosition> requested = new ArrayList<>(wanted.size());
        int share = Math.min(options.maxBytes(), Math.max(MIN_SHARE_BYTES, options.maxBytes() / wanted.size()));
        for (int i = 0; i < wanted.size(); i++) {
            long offset = wanted.get(i).offset();
            partitions.get(i).ifPresent(partition -> requested.add(new FetchPosition(partition, offset, share)));
        }
        // If a requested partition does not exist, answer immediately.
        int waitMs = requested.size() == wanted.size() ? options.waitMs() : 0;
        List<FetchOutcome> outcomes = requested.isEmpty()
                ? List.of()
                : log.fetchLoaded(new FetchRequest(
                        requested, waitMs > 0 ? 1 : 0, options.maxBytes(), waitMs, options.isolation()));
        try {
            if (waitMs > 0) {
                CallerAccess access = CallerAccess.current();
                access.requireValid();
                wanted.stream()
                        .map(OffsetAt::topic)
                        .distinct()
                        .forEach(topic -> access.require(AclOperation.READ, ResourceType.TOPIC, topic));
            }
            List<PartitionFrame> parts = new ArrayList<>(wanted.size());
            int next = 0;
            for (int i = 0; i < wanted.size(); i++) {
                long offset = wanted.get(i).offset();
                parts.add(
                        partitions.get(i).isPresent()
                                ? toFrame(request, offset, outcomes.get(next++), options.isolation())
                                : problem(request, offset, PartitionOffsets.UNKNOWN, unknown(wanted.get(i))));
            }
            boolean withIds =
                    request.headers().first(TOPIC_IDS).filter("true"::equals).isPresent();
            send(response, parts, i -> partitions.get(i).filter(_ -> withIds).map(TopicPartition::topicId));
        } finally {
            for (FetchOutcome outcome : outcomes) {
                if (outcome instanceof FetchOutcome.Data data) {
                    CallerAccess.current()
                            .recordUsage(
                                    QuotaKey.CONSUMER_BYTE_RATE, data.slice().sizeBytes());
                    data.slice().close();
                }
            }
        }
    }

    private Optional<TopicPartition> partition(OffsetAt at) {
        return images.current()
                .topic(at.topic())
                .filter(topic -> topic.partition(at.partition()).isPresent())
                .map(topic -> new TopicPartition(topic.id(), at.partition()));
    }

    private static Problem unknown(OffsetAt at) {
        return Problem.of(
                Fault.UNKNOWN_TOPIC_OR_PARTITION,
                "Topic '" + at.topic() + "' has no partition " + at.partition() + ", or does not exist.");
    }

    private PartitionFrame toFrame(ServerRequest request, long offset, FetchOutcome outcome, Isolation isolation) {
        return switch (outcome) {
            case FetchOutcome.Data data -> {
                LogSlice slice = data.slice();
                boolean isWhole = isolation == Isolation.READ_UNCOMMITTED
                        || data.aborted().isEmpty()
                        || slice.isEmpty();
                Part part = isWhole ? new Part.Stored(slice) : new Part.Copied(withoutAborted(data));
                yield new PartitionFrame(BATCHES, slice.nextOffset(), data.offsets(), part);
            }
            case FetchOutcome.Rejected rejected ->
                problem(request, offset, rejected.offsets(), PartitionRead.problem(rejected));
            case FetchOutcome.Diverged diverged ->
                throw new IllegalStateException("no leader epoch was sent, yet " + diverged);
        };
    }

    private PartitionFrame problem(ServerRequest request, long offset, PartitionOffsets offsets, Problem problem) {
        JsonOut out = new JsonOut(512);
        responses.writeItemProblem(request, out, problem);
        return new PartitionFrame(
                PROBLEM, offset, offsets, new Part.Copied(ByteBuffer.wrap(out.array(), 0, out.length())));
    }

    /**
     * The batches without those of aborted transactions. From a corrupt batch on, all batches are included, so that the
     * client detects the corruption.
     */
    private static ByteBuffer withoutAborted(FetchOutcome.Data data) {
        ByteBuffer all = data.slice().toBuffer();
        ByteBuffer kept = ByteBuffer.allocate(all.remaining());
        AbortedFilter transactions = new AbortedFilter(data.aborted());
        int passed = all.position();
        try {
            for (BatchReader batch : BatchSequence.of(all, InflationLimits.defaults())) {
                if (!transactions.excludes(batch)) {
                    kept.put(batch.bytes());
                }
                passed += batch.header().sizeBytes();
            }
        } catch (BadBatch damaged) {
            kept.put(all.slice(passed, all.limit() - passed));
        }
        return kept.flip();
    }

    private void send(ServerResponse response, List<PartitionFrame> parts, IntFunction<Optional<UUID>> topicIds) {
        long size = 0;
        byte[][] heads = new byte[parts.size()][];
        for (int i = 0; i < heads.length; i++) {
            heads[i] = head(parts.get(i), topicIds.apply(i));
            size += heads[i].length + parts.get(i).part().sizeBytes();
        }
        response.header(TYPE);
        response.contentLength(size);
        try (OutputStream out = response.outputStream()) {
            ResponseChannel channel = new ResponseChannel(out);
            for (int i = 0; i < heads.length; i++) {
                out.write(heads[i]);
                switch (parts.get(i).part()) {
                    case Part.Copied(ByteBuffer bytes) -> channel.write(bytes);
                    case Part.Stored(LogSlice slice) -> channel.write(slice);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        metrics.read(0, size);
    }

    private static byte[] head(PartitionFrame framed, Optional<UUID> topicId) {
        PartitionOffsets now = framed.offsets();
        ByteBuffer head = ByteBuffer.allocate(HEAD_BYTES + (topicId.isPresent() ? ID_BYTES : 0));
        head.put((byte) (framed.kind() | (topicId.isPresent() ? HAS_TOPIC_ID : 0)));
        topicId.ifPresent(id -> head.putLong(id.getMostSignificantBits()).putLong(id.getLeastSignificantBits()));
        return head.putLong(framed.nextOffset())
                .putLong(now.logStartOffset())
                .putLong(now.lastStableOffset())
                .putLong(now.highWatermark())
                .putInt(framed.part().sizeBytes())
                .array();
    }
}
