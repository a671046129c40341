package io.jofka.node.transactions.rest;

import io.helidon.http.Header;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.batch.Murmur2;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.broker.ProduceOutcome.Appended;
import io.jofka.node.common.Clock;
import io.jofka.node.records.idempotency.IdempotencyKey;
import io.jofka.node.records.idempotency.IdempotencyService;
import io.jofka.node.records.idempotency.KeyEntry;
import io.jofka.node.records.idempotency.KeyEntry.PartitionResult;
import io.jofka.node.records.idempotency.KeyedRequest;
import io.jofka.node.records.idempotency.KeyedRequest.Ticket;
import io.jofka.node.records.produce.IdempotentProduce;
import io.jofka.node.records.produce.RequestEncoding;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.data.json.JsonOut;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;

/** A whole transaction in one request. Thread-safe. */
public final class TransactionRoutes {
    private static final Header REPLAYED = HeaderValues.createCached(HeaderNames.create("Idempotent-Replayed"), "true");
    private static final List<String> JSON_ONLY = List.of(MediaTypes.JSON);
    private static final int DEFAULT_TIMEOUT_MS = 30_000;
    private static final int MAX_TIMEOUT_MS = 60_000;
    private static final int RESULT_BYTES = 64;

    private final DataContext context;
    private final AdmissionLimit requests;
    private final Clock clock;
    private final ResponseSender responses;
    private final TransactionBodies reader;
    private final RequestTransactions transactions;
    private final IdempotencyService idempotency;

    public TransactionRoutes(
            DataContext context,
            TransactionBodies reader,
            RequestTransactions transactions,
            IdempotencyService idempotency) {
        this.context = context;
        this.requests = context.admission().requests();
        this.clock = context.clock();
        this.responses = context.responses();
        this.reader = reader;
        this.transactions = transactions;
        this.idempotency = idempotency;
    }

    public void produce(ServerRequest request, ServerResponse response) {
        MediaTypes.ofBody(request.headers(), JSON_ONLY);
        MediaTypes.ofResponse(request.headers(), JSON_ONLY);
        int timeoutMs = Parameters.of(request).integer("timeoutMs", 1, MAX_TIMEOUT_MS, DEFAULT_TIMEOUT_MS);
        CallerAccess.current().requireQuota(QuotaKey.PRODUCER_BYTE_RATE);
        requests.admit(() -> {
            try (RequestBody body = RequestBody.records(request, context);
                    RequestEncoding encoding = new RequestEncoding(context, Parameters.of(request))) {
                if (request.headers().contains(IdempotentProduce.KEY)) {
                    produceOnce(response, IdempotentProduce.key(request), body, encoding, timeoutMs);
                } else {
                    TopicBatches records = reader.read(body, -1, clock.wallMs(), encoding);
                    send(response, records, transactions.write(records, timeoutMs));
                }
            }
        });
    }

    private void send(ServerResponse response, TopicBatches records, List<Appended> stored) {
        JsonOut out = new JsonOut(RESULT_BYTES * Math.min(records.size(), 1_000) + RESULT_BYTES);
        records.write(out, stored);
        responses.json(response, out);
    }

    private void produceOnce(
            ServerResponse response, String key, RequestBody body, RequestEncoding encoding, int timeoutMs) {
        int keyless = Murmur2.hash(key.getBytes(StandardCharsets.UTF_8)) & Integer.MAX_VALUE;
        long now = clock.wallMs();
        TopicBatches records = encoding.readKeyed(
                () -> idempotency.find(IdempotentProduce.ofCaller(key), new byte[0]),
                () -> reader.read(body, keyless, now, encoding));
        String schemas = encoding.choices();
        transactions.requireRights(records);
        byte[] digest = digest(records, body);
        KeyedRequest begun = idempotency.begin(
                idempotency.restoreScopedKey(IdempotentProduce.ofCaller(key), digest, records.topics()),
                digest,
                1,
                now,
                schemas,
                lease -> transactions.prepare(lease.producerId()));
        Function<KeyEntry, TopicBatches> request = first -> {
            if (first.timeMs() == now && first.schemas().equals(schemas)) {
                return records;
            }
            encoding.reuseSchemasOf(first);
            return reader.read(body, keyless, first.timeMs(), encoding);
        };
        IdempotencyKey own = IdempotentProduce.ofCaller(key);
        serve(
                response,
                begun,
                new Request(request, entry -> idempotency.copyToTopics(own, records.topics(), entry)),
                timeoutMs);
    }

    /**
     * @param records builds them as the first request did
     * @param copyKey see {@link IdempotencyService#copyToTopics}
     */
    private record Request(Function<KeyEntry, TopicBatches> records, Consumer<KeyEntry> copyKey) {}

    private void serve(ServerResponse response, KeyedRequest keyed, Request request, int timeoutMs) {
        switch (keyed) {
            case KeyedRequest.Fresh(Ticket ticket) -> write(response, ticket, request, timeoutMs);
            case KeyedRequest.Resumed(Ticket ticket) -> write(response, ticket, request, timeoutMs);
            case KeyedRequest.Replay(KeyEntry entry) -> {
                response.header(REPLAYED);
                send(
                        response,
                        request.records.apply(entry),
                        entry.results().stream()
                                .map(one -> new Appended(
                                        one.baseOffset(), one.lastOffset(), one.logAppendTimeMs(), -1, false))
                                .toList());
            }
            case KeyedRequest.Rejected(Fault fault, String detail) -> throw new ProblemException(fault, detail);
        }
    }

    private void write(ServerResponse response, Ticket ticket, Request request, int timeoutMs) {
        boolean done = false;
        try {
            TopicBatches records = request.records.apply(ticket.entry());
            request.copyKey.accept(ticket.entry());
            List<KeyedRequest> overtaken = new ArrayList<>(1);
            List<Appended> stored = transactions.writeOnce(
                    ticket.entry(),
                    records,
                    timeoutMs,
                    () -> overtaken.addAll(
                            idempotency.checkFinishedElsewhere(ticket).stream().toList()));
            if (!overtaken.isEmpty()) {
                serve(response, overtaken.getFirst(), request, timeoutMs);
                return;
            }
            List<PartitionResult> results = new ArrayList<>();
            for (Appended one : stored) {
                // numbered as the partitions of the request, which may have several topics
                results.add(
                        new PartitionResult(results.size(), one.baseOffset(), one.lastOffset(), one.logAppendTimeMs()));
            }
            request.copyKey.accept(ticket.entry().finished(results));
            done = true;
            idempotency.finish(ticket, results);
            send(response, records, stored);
        } finally {
            if (!done) {
                idempotency.release(ticket);
            }
        }
    }

    /** The digest includes partition counts, since a retry could choose other partitions after they change. */
    private byte[] digest(TopicBatches records, RequestBody body) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            digest.update(records.identity(idempotency::originalTopicId).getBytes(StandardCharsets.UTF_8));
            digest.update(body.array(), 0, body.length());
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
