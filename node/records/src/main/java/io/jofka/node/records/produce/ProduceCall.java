package io.jofka.node.records.produce;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.RecordHeader;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A produce request with validated parameters.
 *
 * @param partition the partition in the address, or -1 for the whole topic
 * @param producer values of the producer headers, or null if there are none
 * @param trace record headers with the trace of the request
 */
public record ProduceCall(
        ServerRequest request,
        ServerResponse response,
        TopicTarget target,
        int partition,
        ProduceOptions options,
        @Nullable Producer producer,
        List<RecordHeader> trace,
        RequestEncoding encoding) {
    private static final int DEFAULT_TIMEOUT_MS = 30_000;
    private static final int MAX_TIMEOUT_MS = 60_000;
    private static final ProduceOptions ALL = new ProduceOptions(Acks.ALL, DEFAULT_TIMEOUT_MS, true);

    /** @param trusted whether this node builds the batches itself */
    static ProduceCall of(
            DataContext context,
            ServerRequest request,
            ServerResponse response,
            TopicTarget target,
            int partition,
            Parameters params,
            boolean trusted) {
        if (partition >= 0) {
            target.requirePartition(partition);
        }
        Acks acks = switch (params.choice("acks", "all", "all", "1", "0")) {
            case "0" -> Acks.NONE;
            case "1" -> Acks.LEADER;
            default -> Acks.ALL;
        };
        int timeoutMs = params.integer("timeoutMs", 1, MAX_TIMEOUT_MS, DEFAULT_TIMEOUT_MS);
        Producer producer = Producer.of(request.headers());
        if (producer != null && partition < 0) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "Producer headers apply to a single partition. Send them to /partitions/{partition}/records, or"
                            + " use Idempotency-Key.");
        }
        if (producer != null && acks == Acks.NONE) {
            throw ProblemException.at(
                    Fault.INVALID_PARAMETER, "?acks", "With Producer headers, acks must be all or 1.");
        }
        ProduceOptions options = trusted && acks == Acks.ALL && timeoutMs == DEFAULT_TIMEOUT_MS
                ? ALL
                : new ProduceOptions(acks, timeoutMs, trusted);
        return new ProduceCall(
                request,
                response,
                target,
                partition,
                options,
                producer,
                List.of(),
                RequestEncoding.of(context, params, target));
    }

    /** The same call, whose records get the trace of the request. */
    ProduceCall withTraceHeaders() {
        return new ProduceCall(
                request, response, target, partition, options, producer, TraceHeaders.of(request), encoding);
    }

    /** The same call, with the partitions and settings that its topic has now. */
    ProduceCall withTarget(TopicTarget current) {
        return new ProduceCall(request, response, current, partition, options, producer, trace, encoding);
    }

    ProduceCall retryingUntilTimeout() {
        return new ProduceCall(
                request, response, target, partition, options.retryingUntilTimeout(), producer, trace, encoding);
    }

    ProduceCall withEncoding(RequestEncoding other) {
        return new ProduceCall(request, response, target, partition, options, producer, trace, other);
    }

    /** See {@link BatchCollector}. */
    BatchCollector collector(PartitionChooser placement, boolean oneBatch, long nowMs, RecordEncoding records) {
        BatchCollector collector = new BatchCollector(target, partition, placement, oneBatch, nowMs, trace, records);
        if (options.retriesUntilTimeout()) {
            collector.separateBatches();
        }
        return collector;
    }
}
