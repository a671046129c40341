package io.jofka.node.records.produce;

import io.jofka.api.batch.Murmur2;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceOutcome.Appended;
import io.jofka.node.broker.ProduceOutcome.Rejected;
import io.jofka.node.broker.ProduceOutcome.Unknown;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.ProduceService.Transaction;
import io.jofka.node.common.Clock;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.data.exchange.TransactionCursor;
import io.jofka.node.rest.data.schema.RecordPart;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * A produce request within a transaction. Everything that the partitions need follows from the cursor and the body, so
 * that any node can repeat the request, and the partitions recognize what they have. Thread-safe.
 */
record TransactionalProduce(
        MetadataImages images, Clock clock, TransactionAppends appends, StoredRecords stored, ProduceResults results) {
    private static final int METADATA_TIMEOUT_MS = 5_000;

    static boolean isTransactional(ProduceCall call) {
        return call.request().headers().contains(TransactionCursor.HEADER);
    }

    /** The cursor of the request, whose caller may use the transactional id. */
    private static TransactionCursor cursor(ProduceCall call) {
        TransactionCursor cursor = TransactionCursor.ofHeader(call.request().headers());
        CallerAccess.current().require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, cursor.transactionalId());
        if (call.options().acks() != Acks.ALL) {
            throw ProblemException.at(Fault.INVALID_PARAMETER, "?acks", "In a transaction, acks must be all.");
        }
        return cursor;
    }

    /** The options for record batches that the client has numbered itself. */
    static ProduceOptions options(ProduceCall call) {
        return isTransactional(call) ? options(cursor(call), call.options()) : call.options();
    }

    private static ProduceOptions options(TransactionCursor cursor, ProduceOptions options) {
        return new ProduceOptions(
                options.acks(),
                options.timeoutMs(),
                options.trusted(),
                Optional.of(new Transaction(cursor.transactionalId(), true)));
    }

    void serve(ProduceCall call, RequestBody body, RecordSource source) {
        TransactionCursor cursor = cursor(call);
        if (call.producer() != null || call.request().headers().contains(IdempotentProduce.KEY)) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "The cursor of the transaction already recognizes repeated requests; omit Idempotency-Key and the"
                            + " Producer headers.");
        }
        long index = index(call, cursor);
        RequestEncoding.ForTopic encoding = call.encoding().of(call.target());
        BatchCollector records = records(call, cursor, encoding);
        try {
            source.read(body, records);
            // a repeated request could choose other partitions
            if (call.partition() < 0 && encoding.hasChangedSince(RecordPart.KEY, cursor.index())) {
                throw schemaChanged(call, "");
            }
            store(call, cursor, records, index);
        } catch (ProblemException e) {
            // the first attempt may have stored the records with another version
            boolean mayBeStored = call.encoding().hasRejected() || e.problem().fault() == Fault.DUPLICATE_SEQUENCE;
            boolean mayBeNewlyTyped =
                    call.encoding().hasRejected() && call.target().topic().changedIndex() > cursor.index();
            if (mayBeNewlyTyped
                    || (mayBeStored
                            && Stream.of(RecordPart.values())
                                    .anyMatch(part -> encoding.hasChangedSince(part, cursor.index())))) {
                throw schemaChanged(call, " " + e.problem().detail());
            }
            throw e;
        }
    }

    private static ProblemException schemaChanged(ProduceCall call, String more) {
        return new ProblemException(
                Fault.TRANSACTION_ABORTABLE,
                "A schema of topic '" + call.target().topic().name()
                        + "' may have changed after the last request of the transaction; abort it and begin again."
                        + more);
    }

    private void store(ProduceCall call, TransactionCursor cursor, BatchCollector records, long index) {
        TopicTarget target = call.target();
        Map<TopicPartition, Integer> added = new HashMap<>();
        for (PartitionBatchBuilder batch : records.batches()) {
            TopicPartition partition = new TopicPartition(target.topic().id(), batch.partition());
            added.put(partition, batch.count());
            batch.setTransactionalProducer(new Producer(cursor.producerId(), cursor.epoch(), cursor.next(partition)));
        }
        // too long a cursor must be reported before anything is stored
        String next = cursor.after(added, index).encode();
        List<ProduceOutcome> outcomes = append(target, records, options(cursor, call.options()));
        results.send(call, records, outcomes, next);
    }

    /** The metadata index for the next cursor. Throws a problem if a repeated request could choose other partitions. */
    private long index(ProduceCall call, TransactionCursor cursor) {
        try {
            if (!images.await(cursor.index(), METADATA_TIMEOUT_MS)) {
                throw new ProblemException(
                        Fault.METADATA_BEHIND, "This node does not know the topics of the transaction yet.");
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw new ProblemException(Fault.SHUTTING_DOWN, "The node is shutting down.");
        }
        if (call.partition() < 0 && call.target().topic().changedIndex() > cursor.index()) {
            throw new ProblemException(
                    Fault.TRANSACTION_ABORTABLE,
                    "Topic '" + call.target().topic().name()
                            + "' was created or changed after the last request of the transaction; abort it and begin"
                            + " again.");
        }
        return images.current().index();
    }

    private BatchCollector records(ProduceCall call, TransactionCursor cursor, RecordEncoding encoding) {
        int partitions = call.target().partitions();
        byte[] seed = ByteBuffer.allocate(Long.BYTES + Short.BYTES + Integer.BYTES)
                .putLong(cursor.producerId())
                .putShort(cursor.epoch())
                .putInt(cursor.sequences().hashCode())
                .array();
        int keyless = (Murmur2.hash(seed) & Integer.MAX_VALUE) % partitions;
        PartitionChooser placement = PartitionChooser.byKey(partitions, (none, size) -> keyless);
        return call.collector(placement, true, clock.wallMs(), encoding);
    }

    /** Appends to all partitions, or throws a problem; the request can then be repeated, and stores the rest. */
    private List<ProduceOutcome> append(TopicTarget target, BatchCollector records, ProduceOptions options) {
        List<ByteBuffer> sent =
                records.batches().stream().map(PartitionBatchBuilder::build).toList();
        List<CompletableFuture<ProduceOutcome>> waiting = new ArrayList<>();
        for (int i = 0; i < sent.size(); i++) {
            waiting.add(appends.start(target, records.batches().get(i).partition(), sent.get(i), options));
        }
        List<ProduceOutcome> outcomes = new ArrayList<>();
        for (int i = 0; i < sent.size(); i++) {
            int partition = records.batches().get(i).partition();
            ProduceOutcome outcome = appends.finish(waiting.get(i), target, partition, sent.get(i), options);
            if (outcome instanceof Appended appended && appended.duplicate()) {
                records.useStoredTimestamps(
                        i, storedTimestamps(new TopicPartition(target.topic().id(), partition), appended, sent.get(i)));
            }
            outcomes.add(outcome);
        }
        Optional<ProduceOutcome> failure = outcomes.stream()
                .filter(Unknown.class::isInstance)
                .findFirst()
                .or(() -> outcomes.stream().filter(Rejected.class::isInstance).findFirst());
        failure.ifPresent(worst -> {
            throw new ProblemException(ProduceResults.recordProblem(worst, -1));
        });
        return outcomes;
    }

    private long[] storedTimestamps(TopicPartition partition, Appended appended, ByteBuffer sent) {
        return stored.timestamps(partition, appended, sent)
                .orElseThrow(() -> new ProblemException(
                        Fault.DUPLICATE_SEQUENCE,
                        "The cursor was already used for other records. Send new records with the cursor of the last"
                                + " response."));
    }
}
