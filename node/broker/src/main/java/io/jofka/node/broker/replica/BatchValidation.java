package io.jofka.node.broker.replica;

import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchCheck;
import io.jofka.api.batch.BatchChecks;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.batch.BatchRewriter;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.InflationLimits;
import io.jofka.api.batch.RecordView;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.RecordCheck;
import io.jofka.node.metadata.TopicSettings;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Checks batches against the rules of a topic before they enter its log. Runs in the sender's thread, in parallel for
 * many senders. Like Kafka's LogValidator, it visits every record of batches that this node did not build,
 * so that no later read, through any API, meets a record that does not parse.
 */
record BatchValidation(InflationLimits limits, DecompressionMemory memory) {
    private static final int CODEC_BITS = 0x07;

    sealed interface Validated {
        /** {@code batches} is the given buffer or, if rewritten, a new one. */
        record Good(ByteBuffer batches, List<BatchHeader> headers) implements Validated {}

        record Bad(ProduceOutcome.Rejected rejection) implements Validated {}
    }

    /** @param content sees every record; the caller asks for its result */
    Validated validate(
            ByteBuffer batches,
            ProduceOptions options,
            PartitionSettings settings,
            long nowMs,
            @Nullable RecordCheck content) {
        if (options.trusted()
                || !hasCompressedBatch(batches)
                || batches.remaining() > settings.topic().segmentBytes()) {
            return checkOrRebuild(batches, options, settings, nowMs, content);
        }
        return memory.validate(
                batches.remaining(),
                limits,
                reserved -> new BatchValidation(reserved, memory)
                        .checkOrRebuild(batches, options, settings, nowMs, content));
    }

    /** Whether the validation may decompress or compress the batches. */
    static boolean needsCodec(ByteBuffer batches, PartitionSettings settings) {
        return settings.compression().isPresent() || hasCompressedBatch(batches);
    }

    /** The bytes are not validated yet. */
    private static boolean hasCompressedBatch(ByteBuffer batches) {
        for (long at = batches.position(); at <= batches.limit() - BatchFields.HEADER_SIZE; ) {
            if ((batches.getShort((int) at + BatchFields.ATTRIBUTES) & CODEC_BITS) != 0) {
                return true;
            }
            at += Math.max(BatchFields.HEADER_SIZE, BatchFields.sizeAt(batches, (int) at));
        }
        return false;
    }

    private Validated checkOrRebuild(
            ByteBuffer batches,
            ProduceOptions options,
            PartitionSettings settings,
            long nowMs,
            @Nullable RecordCheck content) {
        Validated asSent = check(batches, options, settings, nowMs, content);
        if (asSent instanceof Validated.Bad(ProduceOutcome.Rejected rejection)
                && !options.trusted()
                && (rejection.fault() == Fault.INVALID_RECORD
                        || (rejection.fault() == Fault.INVALID_TIMESTAMP
                                && !settings.topic().logAppendTime()))) {
            return IrregularBatches.rebuilt(batches, limits)
                    .map(rebuilt -> check(concat(rebuilt), options, settings, nowMs, content))
                    .orElse(asSent);
        }
        return asSent;
    }

    private static ByteBuffer concat(List<ByteBuffer> batches) {
        if (batches.size() == 1) {
            return batches.getFirst();
        }
        ByteBuffer all = ByteBuffer.allocate(
                batches.stream().mapToInt(ByteBuffer::remaining).reduce(0, Math::addExact));
        batches.forEach(all::put);
        return all.flip();
    }

    private Validated check(
            ByteBuffer batches,
            ProduceOptions options,
            PartitionSettings settings,
            long nowMs,
            @Nullable RecordCheck content) {
        boolean trusted = options.trusted();
        TopicSettings topic = settings.topic();
        if (batches.remaining() > topic.segmentBytes()) {
            return bad(
                    Fault.RECORD_LIST_TOO_LARGE,
                    "The batches have " + batches.remaining() + " bytes; the maximum segment size is "
                            + topic.segmentBytes() + ".");
        }
        List<BatchHeader> headers;
        switch (headers(batches, trusted, topic.maxMessageBytes())) {
            case BatchCheck.Invalid i -> {
                return bad(i.fault(), i.detail());
            }
            case BatchCheck.Valid v -> headers = v.headers();
        }
        Optional<Validated> objection =
                checkHeaderFlags(headers, options.transaction().isPresent());
        if (objection.isPresent()) {
            return objection.get();
        }
        if (!trusted || content != null || needsRecords(headers, topic, nowMs)) {
            RecordRules rules = new RecordRules(topic, nowMs, content);
            BatchCheck records = trusted
                    ? BatchChecks.storedRecords(batches, limits, rules)
                    : BatchChecks.records(batches, limits, rules);
            if (records instanceof BatchCheck.Invalid i) {
                return bad(i.fault(), i.detail());
            }
            Optional<ProduceOutcome.Rejected> rejection = rules.rejection();
            if (rejection.isPresent()) {
                return new Validated.Bad(rejection.get());
            }
            headers = rules.corrected(batches, headers);
        }
        return settings.compression().isEmpty()
                ? new Validated.Good(batches, headers)
                : recompressed(
                        batches, headers, settings, settings.compression().get());
    }

    private static BatchCheck headers(ByteBuffer batches, boolean trusted, int maxBatchBytes) {
        if (!trusted) {
            return BatchChecks.structure(batches, maxBatchBytes);
        }
        List<BatchHeader> headers = new ArrayList<>(1);
        for (int position = batches.position(); position < batches.limit(); ) {
            BatchHeader header = BatchHeader.read(batches, position);
            if (header.sizeBytes() > maxBatchBytes) {
                return new BatchCheck.Invalid(
                        Fault.RECORD_TOO_LARGE,
                        "The batch has " + header.sizeBytes() + " bytes; at most " + maxBatchBytes + " are allowed.",
                        headers.size());
            }
            headers.add(header);
            position += header.sizeBytes();
        }
        return headers.isEmpty()
                ? new BatchCheck.Invalid(Fault.INVALID_RECORD, "There is no batch.", 0)
                : new BatchCheck.Valid(headers);
    }

    private static Optional<Validated> checkHeaderFlags(List<BatchHeader> headers, boolean inTransaction) {
        for (BatchHeader header : headers) {
            if (header.isControl()) {
                return Optional.of(bad(Fault.INVALID_RECORD, "Clients cannot send control batches."));
            }
            if (header.isTransactional() && !inTransaction) {
                return Optional.of(bad(Fault.INVALID_TXN_STATE, "A transactional batch requires a transactional id."));
            }
            if (header.hasProducerId() && headers.size() > 1) {
                return Optional.of(
                        bad(Fault.INVALID_RECORD, "An idempotent producer can send only one batch per partition."));
            }
        }
        return Optional.empty();
    }

    /** Whether the topic's rules require a look at the records of batches that this node built. */
    private static boolean needsRecords(List<BatchHeader> headers, TopicSettings topic, long nowMs) {
        if (topic.compact()) {
            return true;
        }
        if (topic.logAppendTime()) {
            return false;
        }
        if (topic.timestampBeforeMaxMs() != Long.MAX_VALUE) {
            return true;
        }
        for (BatchHeader header : headers) {
            if (header.maxTimestampMs() - nowMs > topic.timestampAfterMaxMs()) {
                return true;
            }
        }
        return false;
    }

    private Validated recompressed(
            ByteBuffer batches, List<BatchHeader> headers, PartitionSettings settings, Compression codec) {
        boolean same = true;
        for (BatchHeader header : headers) {
            same &= header.compression() == codec;
        }
        if (same) {
            return new Validated.Good(batches, headers);
        }
        BatchRewriter rewriter = new BatchRewriter(codec, settings.compressionLevel(), limits);
        List<ByteBuffer> rewritten = new ArrayList<>(headers.size());
        List<BatchHeader> newHeaders = new ArrayList<>(headers.size());
        int position = batches.position();
        try {
            for (BatchHeader header : headers) {
                ByteBuffer batch = rewriter.recompress(batches, position);
                position += header.sizeBytes();
                if (batch.remaining() > settings.topic().maxMessageBytes()) {
                    return bad(
                            Fault.RECORD_TOO_LARGE,
                            "Compressed with " + codec.configName() + ", the batch has " + batch.remaining()
                                    + " bytes; at most " + settings.topic().maxMessageBytes() + " are allowed.");
                }
                rewritten.add(batch);
                newHeaders.add(BatchHeader.read(batch, batch.position()));
            }
        } catch (BadBatch e) {
            return bad(e.fault(), e.detail());
        }
        return new Validated.Good(concat(rewritten), newHeaders);
    }

    private static Validated bad(Fault fault, String detail) {
        return new Validated.Bad(new ProduceOutcome.Rejected(fault, detail));
    }

    /** Visits every record once: checks keys and timestamps, and finds the largest timestamp of each batch. */
    private static final class RecordRules implements BatchChecks.RecordVisitor {
        /** Maximum number of errors listed. */
        private static final int MAX_ERRORS = 100;

        private final @Nullable RecordCheck content;
        private final boolean keyed;
        private final boolean timed;
        private final long earliestMs;
        private final long latestMs;
        private final List<ProduceOutcome.RecordError> errors = new ArrayList<>(0);
        private final List<Long> maxTimestamps = new ArrayList<>(1);
        private long maxTimestamp;
        private int index;
        private boolean badTime;

        RecordRules(TopicSettings topic, long nowMs, @Nullable RecordCheck content) {
            this.content = content;
            keyed = topic.compact();
            timed = !topic.logAppendTime();
            earliestMs = topic.timestampBeforeMaxMs() >= nowMs ? Long.MIN_VALUE : nowMs - topic.timestampBeforeMaxMs();
            latestMs = Long.MAX_VALUE - nowMs < topic.timestampAfterMaxMs()
                    ? Long.MAX_VALUE
                    : nowMs + topic.timestampAfterMaxMs();
        }

        @Override
        public void record(BatchHeader header, int record, long timestampMs, RecordView parts) {
            maxTimestamp = Math.max(record == 0 ? -1 : maxTimestamp, timestampMs);
            if (record == header.recordCount() - 1) {
                maxTimestamps.add(maxTimestamp);
            }
            if (keyed && parts.keyLength() < 0) {
                add("Records in a compacted topic must have a key.");
            } else if (header.isLogAppendTime()) {
                badTime = true;
                add("Only the leader can set the log append time.");
            } else if (timed && timestampMs != -1 && (timestampMs < earliestMs || timestampMs > latestMs)) {
                // -1 means "no timestamp", which Kafka's LogValidator accepts
                badTime = true;
                add("The timestamp " + timestampMs + " is not between " + earliestMs + " and " + latestMs + ".");
            }
            if (content != null) {
                content.record(index, parts);
            }
            index++;
        }

        private void add(String error) {
            if (errors.size() < MAX_ERRORS) {
                errors.add(new ProduceOutcome.RecordError(index, error));
            }
        }

        Optional<ProduceOutcome.Rejected> rejection() {
            if (errors.isEmpty()) {
                return Optional.empty();
            }
            return Optional.of(
                    badTime
                            ? new ProduceOutcome.Rejected(
                                    Fault.INVALID_TIMESTAMP,
                                    "Record timestamps are outside the topic's allowed range.",
                                    errors)
                            : new ProduceOutcome.Rejected(
                                    Fault.INVALID_RECORD,
                                    "Records without a key cannot be stored in a compacted topic.",
                                    errors));
        }

        /** Corrects wrong maximum timestamps in batch headers, as Kafka does: the time index relies on them. */
        List<BatchHeader> corrected(ByteBuffer batches, List<BatchHeader> headers) {
            List<BatchHeader> result = new ArrayList<>(headers);
            boolean changed = false;
            Iterator<Long> maxima = maxTimestamps.iterator();
            int position = batches.position();
            for (int i = 0; i < headers.size(); i++) {
                BatchHeader header = headers.get(i);
                long max = header.recordCount() == 0 ? header.maxTimestampMs() : maxima.next();
                if (max != header.maxTimestampMs()) {
                    BatchFields.setMaxTimestamp(batches, position, max);
                    changed = true;
                    result.set(i, BatchHeader.read(batches, position));
                }
                position += header.sizeBytes();
            }
            return changed ? result : headers;
        }
    }
}
