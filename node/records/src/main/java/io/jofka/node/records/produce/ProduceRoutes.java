package io.jofka.node.records.produce;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionServices;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.common.Clock;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.records.idempotency.IdempotencyService;
import io.jofka.node.records.read.RecordLookup;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.DataLimits;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.server.Platform;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/** Handles requests that write. Each method answers the request or throws a problem. Thread-safe. */
public final class ProduceRoutes {
    private static final List<String> JSON_ONLY = List.of(MediaTypes.JSON);
    private static final List<String> NDJSON_ONLY = List.of(MediaTypes.NDJSON);
    private static final List<String> RECORD_BODIES =
            List.of(MediaTypes.JSON, MediaTypes.NDJSON, MediaTypes.CLOUD_EVENT, MediaTypes.CLOUD_EVENTS);
    private static final List<String> BATCH_BODIES = List.of(MediaTypes.BATCHES);

    private final DataContext context;
    private final TopicTargets topics;
    private final AdmissionLimit requests;
    private final DataLimits limits;
    private final boolean traces;
    private final Clock clock;
    private final StickyPartitions sticky;
    private final BatchAppends appends;
    private final ProduceResults results;
    private final IdempotentProduce idempotent;
    private final IdempotentProduce idempotentCopies;
    private final TransactionalProduce transactional;
    private final RecordSource json;
    private final RecordSource event;
    private final RecordSource events;
    private final StreamProduce lines;
    private final BatchProduce batches;
    private final ProducerCreation producers;
    private final MetadataImages images;
    private final RecordLookup lookup;
    private final BiConsumer<UUID, CopiedRecord> sentLetters;

    /** @param sentLetters records that the edit of a dead letter is stored in the topic with this id, or throws a problem */
    public ProduceRoutes(
            Platform platform,
            TopicTargets topics,
            IdempotencyService idempotency,
            StickyPartitions sticky,
            BiConsumer<UUID, CopiedRecord> sentLetters) {
        PartitionServices partitions = platform.partitions();
        this.context = platform.data();
        this.topics = topics;
        this.images = platform.images();
        this.sentLetters = sentLetters;
        this.lookup = new RecordLookup(context, partitions.fetch());
        this.limits = context.limits();
        this.traces = context.traces();
        this.requests = context.admission().requests();
        this.clock = context.clock();
        this.sticky = sticky;
        this.appends = new BatchAppends(partitions.produce(), context.metrics());
        this.results = new ProduceResults(context.responses());
        this.idempotent = new IdempotentProduce(idempotency, clock, appends, results::send);
        this.idempotentCopies = new IdempotentProduce(
                idempotency, clock, appends, (_, records, outcomes) -> ProduceResults.requireStored(records, outcomes));
        TransactionAppends inTransaction = new TransactionAppends(images, clock, appends);
        this.transactional =
                new TransactionalProduce(images, clock, inTransaction, new StoredRecords(partitions.fetch()), results);
        this.json = new JsonRecords(limits);
        this.event = new CloudEventRecords(limits, false);
        this.events = new CloudEventRecords(limits, true);
        this.lines = new StreamProduce(context, topics, sticky, appends);
        this.batches = new BatchProduce(context, appends, inTransaction);
        this.producers = new ProducerCreation(platform.producerIds(), context.responses());
    }

    /** @param partition -1 for the whole topic */
    public void records(ServerRequest request, ServerResponse response, String topic, int partition) {
        String type = MediaTypes.ofBody(request.headers(), RECORD_BODIES);
        MediaTypes.ofResponse(request.headers(), type.equals(MediaTypes.NDJSON) ? NDJSON_ONLY : JSON_ONLY);
        Parameters params = Parameters.of(request);
        TopicTarget target = topics.find(topic);
        ProduceCall call =
                withTraceIfEnabled(ProduceCall.of(context, request, response, target, partition, params, true));
        readOriginal(call, params);
        if (params.flag("dryRun").orElse(false)) {
            if (!type.equals(MediaTypes.JSON)) {
                throw ProblemException.at(
                        Fault.INVALID_PARAMETER, "?dryRun", "A dry run requires a body of type application/json.");
            }
            requests.admit(() -> dryRun(call));
            return;
        }
        requests.admit(() -> {
            switch (type) {
                case MediaTypes.NDJSON -> lines.serve(call, new NdjsonFormat(call, context), lines.maxBytes());
                case MediaTypes.CLOUD_EVENT -> produce(call, event);
                case MediaTypes.CLOUD_EVENTS -> produce(call, events);
                default -> produce(call, json);
            }
        });
    }

    private void readOriginal(ProduceCall call, Parameters params) {
        params.text("original").ifPresent(address -> {
            TopicImage target = call.target().topic();
            // a letter must not count as sent if its edit may never be stored, or may be aborted
            boolean isFinal = call.options().acks() != Acks.NONE && !TransactionalProduce.isTransactional(call);
            Consumer<CopiedRecord> onSent = isFinal ? letter -> sentLetters.accept(target.id(), letter) : _ -> {};
            call.encoding().setOriginal(OriginalRecord.read(lookup, images, address, target.name(), onSent));
        });
    }

    /** Begins a request that stores a file. It leaves the response to the caller. */
    public ChunkedProduce chunks(ServerRequest request, ServerResponse response, String topic, Parameters params) {
        TopicTarget target = topics.find(topic);
        ProduceCall call = ProduceCall.of(context, request, response, target, -1, params, true);
        call.encoding().catchUp();
        readOriginal(call, params);
        String codec = params.choice("compression", "none", "none", "gzip", "snappy", "lz4", "zstd");
        return new ChunkedProduce(
                new ChunkedProduce.Services(context, idempotentCopies, appends, sticky),
                call,
                codec.equals("none")
                        ? target.codec()
                        : Compression.byConfigName(codec).orElseThrow());
    }

    private void dryRun(ProduceCall call) {
        JsonOut out = new JsonOut(64).ascii("{\"results\":[],\"failed\":0");
        try (RequestEncoding encoding = call.encoding();
                RequestBody body = RequestBody.records(call.request(), context)) {
            BatchCollector records =
                    call.collector(placement(call.target()), false, clock.wallMs(), encoding.of(call.target()));
            json.read(body, records);
            out.ascii(",\"partitions\":[");
            for (int slot = 0; slot < records.size(); slot++) {
                out.ascii(slot == 0 ? "" : ",")
                        .number(records.batches().get(records.batchOf(slot)).partition());
            }
            out.raw(']');
            encoding.olderSchema()
                    .ifPresent(id -> out.ascii(",\"olderSchemaId\":").number(id));
        }
        context.responses().json(call.response(), out.ascii("}"));
    }

    private PartitionChooser placement(TopicTarget target) {
        return PartitionChooser.byKey(target.partitions(), sticky.of(target.topic()));
    }

    private ProduceCall withTraceIfEnabled(ProduceCall call) {
        return traces ? call.withTraceHeaders() : call;
    }

    /** Stores a body of any type as the value of one record. */
    public void raw(ServerRequest request, ServerResponse response, String topic) {
        MediaTypes.ofResponse(request.headers(), JSON_ONLY);
        Parameters params = Parameters.of(request);
        TopicTarget target = topics.find(topic);
        ProduceCall call = withTraceIfEnabled(
                ProduceCall.of(context, request, response, target, RawRecord.partition(params), params, true));
        RecordSource source = switch (MediaTypes.withoutParameters(request.headers())) {
            case MediaTypes.CLOUD_EVENT -> event;
            case MediaTypes.CLOUD_EVENTS -> events;
            default -> new RawRecord(limits, request.headers(), params);
        };
        if (!(source instanceof RawRecord) && (params.has("valueSchemaId") || params.has("valueMessage"))) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER, "With valueSchemaId or valueMessage, send a CloudEvent in binary mode.");
        }
        requests.admit(() -> produce(call, source));
    }

    /** Appends record batches in Kafka's wire format. */
    public void batches(ServerRequest request, ServerResponse response, String topic, int partition) {
        MediaTypes.ofResponse(request.headers(), JSON_ONLY);
        MediaTypes.ofBody(request.headers(), BATCH_BODIES);
        Parameters params = Parameters.of(request);

        TopicTarget target = topics.find(topic);
        ProduceCall call = ProduceCall.of(context, request, response, target, partition, params, false);
        requests.admit(() -> batches.serve(call));
    }

    /**
     * Appends stored records again, or throws a problem. Unlike the other methods, it leaves the response to the caller.
     *
     * @param once whether any other request with the same copies counts as a retry, whatever its key
     */
    public void produceCopies(
            ServerRequest request,
            ServerResponse response,
            TopicTarget target,
            List<CopiedRecord> copies,
            boolean once,
            boolean dryRun) {
        ProduceCall call = ProduceCall.of(context, request, response, target, -1, Parameters.NONE, true)
                .withEncoding(new RequestEncoding(context, Parameters.of(request)));
        if (TransactionalProduce.isTransactional(call)) {
            throw new ProblemException(Fault.INVALID_PARAMETER, "A copy cannot be part of a transaction.");
        }
        boolean hasKey = request.headers().contains(IdempotentProduce.KEY);
        if (hasKey) {
            String _ = IdempotentProduce.key(request);
        }
        Consumer<BatchCollector> source = records -> copies.forEach(one -> one.addTo(records, limits.maxJsonDepth()));
        try (RequestEncoding encoding = call.encoding()) {
            if (once && !dryRun && !copies.isEmpty()) {
                idempotentCopies.serveByIdentity(call, CopiedRecord.identity(copies), source);
                return;
            } else if (hasKey && !dryRun && !copies.isEmpty()) {
                idempotentCopies.serve(call, CopiedRecord.identity(copies), source);
                return;
            }
            BatchCollector records = call.collector(placement(target), false, clock.wallMs(), encoding.of(target));
            source.accept(records);
            if (!dryRun) {
                ProduceResults.requireStored(records, appends.append(target, records, call.options()));
            }
        }
    }

    /** Allocates a producer id for deduplication by sequence number (KIP-98). */
    public void createProducer(ServerRequest request, ServerResponse response) {
        producers.serve(request, response);
    }

    /** Reads the whole body before it appends anything. */
    private void produce(ProduceCall call, RecordSource format) {
        RecordSource source = (body, records) -> {
            format.read(body, records);
            body.reserve(records.size());
        };
        try (RequestEncoding _ = call.encoding()) {
            boolean isTransactional = TransactionalProduce.isTransactional(call);
            if (!isTransactional && !call.request().headers().contains(IdempotentProduce.KEY)) {
                producePlain(call, source);
                return;
            }
            try (RequestBody body = RequestBody.records(call.request(), context)) {
                if (isTransactional) {
                    transactional.serve(call, body, source);
                } else {
                    idempotent.serve(call, body, source);
                }
            }
        }
    }

    private void producePlain(ProduceCall call, RecordSource source) {
        TopicTarget target = call.target();
        Producer producer = call.producer();
        BatchCollector records = call.collector(
                placement(target),
                producer != null,
                clock.wallMs(),
                call.encoding().of(target));
        try (RequestBody body = RequestBody.records(call.request(), context)) {
            try {
                source.read(body, records);
            } catch (ProblemException invalid) {
                if (producer != null
                        && call.encoding().hasRejected()
                        && respondIfDuplicate(call, producer, body, source)) {
                    return;
                }
                throw invalid;
            }
            if (producer != null) {
                records.setProducer(producer);
            }
            results.send(call, records, appends.append(target, records, call.options()));
        }
    }

    /** Invalid records may be a retry from before a schema change. Checks their sequence numbers for a duplicate. */
    private boolean respondIfDuplicate(ProduceCall call, Producer producer, RequestBody body, RecordSource source) {
        BatchCollector blanks = call.collector((_, _) -> call.partition(), true, clock.wallMs(), (record, _, _) -> {
            record.key = ByteBuffer.allocate(0);
            record.value = null;
            return true;
        });
        source.read(body, blanks);
        blanks.setProducer(producer);
        List<ProduceOutcome> outcomes =
                appends.append(call.target(), blanks, call.options().asDuplicateOnly());
        if (outcomes.getFirst() instanceof ProduceOutcome.Rejected rejected
                && rejected.fault() == Fault.INVALID_RECORD) {
            return false;
        }
        results.send(call, blanks, outcomes);
        return true;
    }
}
