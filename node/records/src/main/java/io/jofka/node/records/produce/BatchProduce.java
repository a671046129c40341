package io.jofka.node.records.produce;

import io.helidon.http.Status;
import io.jofka.api.batch.BadBatch;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.data.json.JsonOut;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Serves {@code POST .../partitions/{p}/batches}: appends record batches in Kafka's wire format unchanged. The log
 * validates CRC and sizes and assigns offsets. Thread-safe.
 */
record BatchProduce(DataContext context, BatchAppends appends, TransactionAppends inTransaction) {

    void serve(ProduceCall call) {
        if (call.producer() != null) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "Omit the Producer headers: record batches contain the producer id, epoch and sequence.");
        }
        if (call.request().headers().contains(IdempotentProduce.KEY)) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "Omit Idempotency-Key: record batches are recognized by their producer id and sequence.");
        }
        ProduceOptions options = TransactionalProduce.options(call);
        ProduceOutcome outcome;
        try (RequestBody body = RequestBody.batches(call.request(), context)) {
            if (body.length() == 0) {
                throw new ProblemException(
                        Fault.CORRUPT_BATCH, "The body is empty; it must be one or more record batches.");
            }
            ByteBuffer batches = ByteBuffer.wrap(body.array(), 0, body.length());

            outcome = options.transaction().isPresent()
                    ? appendInTransaction(call, batches, options)
                    : BatchAppends.await(appends.start(call.target(), call.partition(), batches, options), options);
        }
        switch (outcome) {
            case ProduceOutcome.Appended appended -> send(call, appended);
            case ProduceOutcome.Unknown unknown -> throw new ProblemException(ProduceResults.unknown(unknown));
            case ProduceOutcome.Rejected rejected -> {
                List<Problem.Pointer> pointers = rejected.recordErrors().stream()
                        .map(e -> new Problem.Pointer(
                                "/records/" + e.batchIndex(), rejected.fault().name(), e.detail()))
                        .toList();
                throw new ProblemException(
                        Problem.of(rejected.fault(), rejected.detail()).errors(pointers));
            }
        }
    }

    private ProduceOutcome appendInTransaction(ProduceCall call, ByteBuffer batches, ProduceOptions options) {
        if (isOutsideTransaction(batches)) {
            throw new ProblemException(
                    Fault.INVALID_RECORD, "The request is part of a transaction, but the record batch is not.");
        }
        return inTransaction.finish(
                inTransaction.start(call.target(), call.partition(), batches, options),
                call.target(),
                call.partition(),
                batches,
                options);
    }

    private static boolean isOutsideTransaction(ByteBuffer batches) {
        try {
            return !BatchHeader.read(batches, 0).isTransactional();
        } catch (BadBatch damaged) {
            // the log says what is wrong with it
            return false;
        }
    }

    private void send(ProduceCall call, ProduceOutcome.Appended appended) {
        JsonOut out = new JsonOut(160);
        out.ascii("{\"partition\":").number(call.partition());
        if (call.options().acks() == Acks.NONE) {
            context.responses().json(call.response(), Status.ACCEPTED_202, out.raw('}'));
            return;
        }
        out.ascii(",\"baseOffset\":").number(appended.baseOffset());
        out.ascii(",\"lastOffset\":").number(appended.lastOffset());
        out.ascii(",\"logStartOffset\":").number(appended.logStartOffset());
        if (appended.logAppendTimeMs() >= 0) {
            out.ascii(",\"logAppendTimeMs\":").number(appended.logAppendTimeMs());
        }
        out.ascii(appended.duplicate() ? ",\"duplicate\":true}" : ",\"duplicate\":false}");
        context.responses().json(call.response(), Status.OK_200, out);
    }
}
