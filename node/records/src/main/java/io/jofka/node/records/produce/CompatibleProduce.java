package io.jofka.node.records.produce;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProducerIds;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.RequestBody;
import java.util.List;

/** Appends records for an API that another product defines, which brings its own bodies and responses. Thread-safe. */
public final class CompatibleProduce {
    private final DataContext context;
    private final TopicTargets topics;
    private final StickyPartitions sticky;
    private final BatchAppends appends;
    private final StreamProduce streams;

    public CompatibleProduce(
            DataContext context, TopicTargets topics, ProduceService log, ProducerIds ids, StickyPartitions sticky) {
        this.context = context;
        this.topics = topics;
        this.sticky = sticky;
        this.appends = new BatchAppends(new SequencedProduce(log, ids, context.clock()), context.metrics());
        this.streams = new StreamProduce(context, topics, sticky, appends);
    }

    /** Throws a problem if the topic does not exist or is internal. */
    public TopicTarget target(String topic) {
        return topics.find(topic);
    }

    /** The topic of a target as it is now. */
    public TopicImage current(TopicTarget target) {
        return topics.refresh(target).topic();
    }

    /**
     * A call that waits for all in-sync replicas, and retries without duplicates until its time is over. Throws a problem for headers whose promise it would not keep.
     *
     * @param partition -1 for the whole topic
     */
    public ProduceCall call(ServerRequest request, ServerResponse response, TopicTarget target, int partition) {
        ProduceCall call = ProduceCall.of(context, request, response, target, partition, Parameters.NONE, true)
                .retryingUntilTimeout();
        if (call.producer() != null
                || request.headers().contains(IdempotentProduce.KEY)
                || TransactionalProduce.isTransactional(call)) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER,
                    "Idempotency keys, Producer headers and transactions are supported only below /api/v1.");
        }
        return context.traces() ? call.withTraceHeaders() : call;
    }

    /** Reads the whole body before it appends anything. Throws a problem instead of responding if no record is stored. */
    public void produce(ProduceCall call, RecordSource source, IdempotentProduce.Responder responder) {
        TopicTarget target = call.target();
        try (RequestEncoding encoding = call.encoding();
                RequestBody body = RequestBody.records(call.request(), context)) {
            PartitionChooser placement = PartitionChooser.byKey(target.partitions(), sticky.of(target.topic()));
            BatchCollector records =
                    call.collector(placement, false, context.clock().wallMs(), encoding.of(target));
            source.read(body, records);
            body.reserve(records.size());
            List<ProduceOutcome> outcomes = appends.append(target, records, call.options());
            ProduceResults.requireAnyStored(records, outcomes);
            responder.send(call, records, outcomes);
        }
    }

    /** Appends records as they arrive. It reserves memory as it needs it, since many clients keep a stream open for a few records. */
    public void stream(ProduceCall call, StreamFormat format) {
        streams.serve(call, format, StreamMemory.MIN_BYTES);
    }
}
