package io.jofka.node.records.produce;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.common.Clock;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.schema.RecordEncoder;
import io.jofka.node.rest.data.schema.RecordPart;
import io.jofka.node.rest.data.schema.SchemaChoices;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Stores more records than fit into memory. The caller first prepares all of them, which finds every record that the topic would
 * reject, and then prepares and adds them again. Each chunk has an idempotency key of its own, so a repeated request stores only
 * the chunks that are missing. Belongs to one request; not thread-safe.
 */
public final class ChunkedProduce {
    private static final int MAX_CHUNK_BYTES = 1 << 20;
    private static final int MAX_CHUNK_RECORDS = 5_000;
    private static final int BATCH_HEADER_BYTES = 61;
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    /** What all requests share. */
    record Services(DataContext context, IdempotentProduce idempotent, BatchAppends appends, StickyPartitions sticky) {}

    private final Services node;
    private final ProduceCall call;
    private final RequestEncoding.ForTopic encoding;
    private final Compression codec;

    /** Null unless all replicas acknowledge. */
    private final @Nullable String key;

    private final List<RecordFields> chunk = new ArrayList<>();
    private long chunkBytes;
    private long stored;
    private boolean mayHaveStored;

    /** Throws a problem if the request has a header that it cannot honour. */
    ChunkedProduce(Services node, ProduceCall call, Compression codec) {
        if (TransactionalProduce.isTransactional(call)) {
            throw new ProblemException(Fault.INVALID_PARAMETER, "A file cannot be part of a transaction.");
        }
        this.node = node;
        this.call = call;
        this.codec = codec;
        this.encoding = call.encoding().ofNextBatch(call.target());
        if (call.request().headers().contains(IdempotentProduce.KEY)) {
            IdempotentProduce.check(call);
            key = IdempotentProduce.key(call.request());
        } else {
            key = call.options().acks() == Acks.ALL ? UUID.randomUUID().toString() : null;
        }
    }

    public TopicTarget target() {
        return call.target();
    }

    public RecordEncoder encoder(RecordPart part) {
        return encoding.encoder(part);
    }

    /** The record of which the request is an edit. */
    public Optional<OriginalRecord> original() {
        return call.encoding().original();
    }

    /** See {@link SchemaChoices#olderSchema}. */
    public OptionalInt olderSchema() {
        return call.encoding().olderSchema();
    }

    /** Encodes a record, or throws the problem for which the topic would reject it. */
    public void prepare(RecordFields record) {
        RecordErrors errors = new RecordErrors();
        if (!encoding.apply(record, RecordLocation.DOCUMENT, errors)
                || !target().rules().check(record, node.context().clock().wallMs(), RecordLocation.DOCUMENT, errors)) {
            throw new ProblemException(errors.problem());
        }
        int limit = target().maxMessageBytes();
        if (BATCH_HEADER_BYTES + upperBound(record) > limit) {
            BatchBuilder alone = new BatchBuilder(codec, -1);
            alone.append(0, record.key, record.value, record.headers());
            int size = alone.build(0, -1).remaining();
            if (size > limit) {
                Problem problem = Problem.of(
                        Fault.RECORD_TOO_LARGE,
                        "The record takes " + size + " bytes, but max.message.bytes of the topic is " + limit + ".");
                throw new ProblemException(
                        codec == Compression.NONE
                                ? problem.advise("Raise it, or compress the records.", "compression")
                                : problem);
            }
        }
    }

    private static long upperBound(RecordFields record) {
        return BatchBuilder.upperBound(record.key, record.value, record.headers());
    }

    /**
     * Prepares a record, and stores the chunk before it if that is full.
     *
     * @param digest of the whole input
     */
    public void add(RecordFields record, byte[] digest) {
        // by the size of the input, so that a repeated request has the same chunks after most changes of the schema
        long given = upperBound(record);
        prepare(record);
        long size = Math.max(given, upperBound(record));
        if (chunk.size() == MAX_CHUNK_RECORDS
                || chunkBytes + size > Math.min(MAX_CHUNK_BYTES, target().maxMessageBytes() / 2)) {
            flush(digest);
        }
        chunk.add(record);
        chunkBytes += size;
    }

    /** Stores the records that were added. With a key, it waits for a new leader until the timeout of the request. */
    public void flush(byte[] digest) {
        Clock clock = node.context().clock();
        long deadlineNanos =
                clock.nanos() + TimeUnit.MILLISECONDS.toNanos(call.options().timeoutMs());
        while (!chunk.isEmpty()) {
            try {
                CallerAccess.current().awaitQuota(QuotaKey.PRODUCER_BYTE_RATE);
                append(digest);
                stored += chunk.size();
                chunk.clear();
                chunkBytes = 0;
            } catch (ProblemException failed) {
                mayHaveStored |= failed.problem().fault() == Fault.OUTCOME_UNKNOWN
                        || failed.problem().fault() == Fault.REQUEST_RUNNING;
                if (key == null
                        || !failed.problem().fault().retriable()
                        || clock.nanos() - deadlineNanos > 0
                        || node.context().streams().isClosed()) {
                    throw failed;
                }
                LockSupport.parkNanos(PAUSE_NANOS);
            }
        }
    }

    private void append(byte[] digest) {
        TopicTarget topic = target();
        // the size of each record is checked, and a chunk fits into a batch
        TopicTarget unlimited = new TopicTarget(
                topic.topic(),
                topic.partitions(),
                Integer.MAX_VALUE,
                codec,
                topic.retentionMs(),
                topic.isHeld(),
                TopicRules.NONE);
        ProduceCall encoded = call.withTarget(unlimited).withEncoding(RequestEncoding.none(node.context()));
        Consumer<BatchCollector> source = records -> {
            RecordErrors errors = new RecordErrors();
            for (RecordFields record : chunk) {
                record.keyInput.clear();
                record.valueInput.clear();
                records.add(record, RecordLocation.DOCUMENT, errors);
            }
            errors.rejectIfAny();
        };
        if (key != null) {
            ByteBuffer identity = ByteBuffer.allocate(digest.length + Integer.BYTES)
                    .put(digest)
                    .putInt(chunk.size());
            node.idempotent().serve(encoded, key + " #" + stored, identity.flip(), source);
            return;
        }
        BatchCollector records = encoded.collector(
                PartitionChooser.byKey(topic.partitions(), node.sticky().of(topic.topic())),
                false,
                node.context().clock().wallMs(),
                encoded.encoding().of(unlimited));
        source.accept(records);
        ProduceResults.requireStored(records, node.appends().append(unlimited, records, call.options()));
    }

    /** The problem of a request that stops while it stores. Any other than an unknown outcome would say that nothing is stored. */
    public Problem interrupted(Problem cause, long total) {
        if (stored == 0 && !mayHaveStored) {
            return cause;
        }
        String detail = "At least " + stored + " of " + total + " records are stored. " + cause.detail();
        return key == null
                ? Problem.of(Fault.OUTCOME_UNKNOWN, detail).extra(Map.of("stored", stored))
                : Problem.of(Fault.OUTCOME_UNKNOWN, detail)
                        .suggest("Idempotency-Key=" + key)
                        .extra(Map.of("stored", stored, "idempotencyKey", key));
    }
}
