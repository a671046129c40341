package io.jofka.node.records.produce;

import io.helidon.http.Header;
import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.http.HeaderValues;
import io.helidon.webserver.http.ServerRequest;
import io.jofka.api.batch.Murmur2;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceOutcome.Appended;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.common.Clock;
import io.jofka.node.records.idempotency.IdempotencyKey;
import io.jofka.node.records.idempotency.IdempotencyService;
import io.jofka.node.records.idempotency.KeyEntry;
import io.jofka.node.records.idempotency.KeyEntry.PartitionResult;
import io.jofka.node.records.idempotency.KeyedRequest;
import io.jofka.node.records.idempotency.KeyedRequest.Ticket;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.HeaderText;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.RequestBody;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A produce request with an {@code Idempotency-Key}. The partition and timestamp of each record and the producer id
 * follow from what was stored when the key was first used. A retry after a crash therefore builds the same batches,
 * which the log recognizes as duplicates. Thread-safe.
 */
public record IdempotentProduce(
        IdempotencyService idempotency, Clock clock, BatchAppends appends, Responder responder) {
    public static final HeaderName KEY = HeaderNames.create("Idempotency-Key");
    private static final Header REPLAYED = HeaderValues.createCached(HeaderNames.create("Idempotent-Replayed"), "true");
    private static final int MAX_KEY = 255;
    /** Prefixes of the request headers that become part of a record. */
    private static final List<String> RECORD_HEADERS =
            List.of("content-type", CloudEventHeaders.PREFIX, RawRecord.PREFIX);

    /** Takes the outcomes of a request, which may be those of an earlier one with its key. */
    @FunctionalInterface
    public interface Responder {
        void send(ProduceCall call, BatchCollector records, List<ProduceOutcome> outcomes);
    }

    void serve(ProduceCall call, RequestBody body, RecordSource source) {
        serve(call, ByteBuffer.wrap(body.array(), 0, body.length()), records -> source.read(body, records));
    }

    /**
     * @param body what a retry must repeat
     * @param source adds the records; may be called more than once
     */
    void serve(ProduceCall call, ByteBuffer body, Consumer<BatchCollector> source) {
        serve(call, key(call.request()), body, source);
    }

    /** Keys that earlier versions have stored have a digest that covers less, which is recognized too. */
    void serve(ProduceCall call, String key, ByteBuffer body, Consumer<BatchCollector> source) {
        serve(
                call,
                key,
                digest(call, content(call), body),
                () -> digest(call, call.request().query().rawValue(), body),
                source);
    }

    /** Takes the key from the identity of the records, so that all requests with these records store them once. */
    void serveByIdentity(ProduceCall call, ByteBuffer identity, Consumer<BatchCollector> source) {
        byte[] digest = digest(call, "", identity);
        // the keys of clients have no space
        serve(call, "copy " + HexFormat.of().formatHex(digest), digest, () -> digest, source);
    }

    private void serve(
            ProduceCall call,
            String key,
            byte[] digest,
            Supplier<byte[]> olderDigest,
            Consumer<BatchCollector> source) {
        check(call);
        TopicTarget target = call.target();
        IdempotencyKey scoped = idempotency.restoreScopedKey(ofCaller(key), digest, List.of(target.topic()));
        long now = clock.wallMs();
        // Read the records before storing the key: a rejected request must leave no trace.
        BatchCollector records = read(call, () -> idempotency.find(scoped, digest), digest, reading -> {
            BatchCollector read = records(reading, key, target.partitions(), now);
            source.accept(read);
            return read;
        });
        String schemas = call.encoding().choices();
        KeyedRequest begun = idempotency.begin(scoped, digest, target.partitions(), now, schemas);
        if (begun instanceof KeyedRequest.Rejected rejected && rejected.fault() == Fault.KEY_REUSED) {
            begun = idempotency.begin(scoped, olderDigest.get(), target.partitions(), now, schemas);
        }
        switch (begun) {
            case KeyedRequest.Fresh(Ticket ticket) -> append(call, records, ticket, false);
            case KeyedRequest.Resumed(Ticket ticket) -> {
                boolean read = false;
                try {
                    BatchCollector rebuilt = rebuildBatches(call, key, source, ticket.entry());
                    read = true;
                    append(call, rebuilt, ticket, true);
                } finally {
                    if (!read) {
                        idempotency.release(ticket);
                    }
                }
            }
            case KeyedRequest.Replay(KeyEntry entry) -> replay(call, rebuildBatches(call, key, source, entry), entry);
            case KeyedRequest.Rejected(Fault fault, String detail) -> throw new ProblemException(fault, detail);
        }
    }

    /** A retry need not keep the rules of the topic, since its timestamps have aged and the rules may have changed. */
    private static BatchCollector read(
            ProduceCall call,
            Supplier<Optional<KeyEntry>> firstRequest,
            byte[] digest,
            Function<ProduceCall, BatchCollector> read) {
        try {
            return call.encoding().readKeyed(firstRequest, () -> read.apply(call));
        } catch (ProblemException invalid) {
            Fault fault = invalid.problem().fault();
            if ((fault != Fault.INVALID_TIMESTAMP && fault != Fault.INVALID_RECORD)
                    || firstRequest
                            .get()
                            .filter(first -> first.hasDigest(digest))
                            .isEmpty()) {
                throw invalid;
            }
            return read.apply(call.withTarget(call.target().withoutRules()));
        }
    }

    /** The parameters and headers that a retry must repeat. */
    private static String content(ProduceCall call) {
        String query = call.request().query().rawValue();
        boolean isRaw = call.request().path().rawPath().endsWith("/records/raw");
        return "\n" + isRaw + "\n"
                + Stream.of(query.split("&", -1))
                        .filter(part -> !part.startsWith("timeoutMs=") && !part.startsWith("acks="))
                        .collect(Collectors.joining("&"))
                + call.request().headers().stream()
                        .filter(header -> isRaw
                                && RECORD_HEADERS.stream()
                                        .anyMatch(header.headerName().lowerCase()::startsWith))
                        .map(header -> "\n" + header.headerName().lowerCase() + header.allValues())
                        .sorted()
                        .collect(Collectors.joining());
    }

    /** The key of a request that has one, or a problem if it is invalid. */
    public static String key(ServerRequest request) {
        String key = HeaderText.unquoted(request.headers().get(KEY).get());
        boolean printable = key.chars().allMatch(c -> c > ' ' && c < 0x7f);
        if (key.isEmpty() || key.length() > MAX_KEY || !printable) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER, "Idempotency-Key must be 1 to 255 visible ASCII characters.");
        }
        return key;
    }

    public static IdempotencyKey ofCaller(String key) {
        return new IdempotencyKey(
                CallerAccess.current().caller().login().principal().toString(), key);
    }

    static void check(ProduceCall call) {
        if (call.producer() != null) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER, "Send either Producer headers or an Idempotency-Key, not both.");
        }
        if (call.options().acks() != Acks.ALL) {
            throw ProblemException.at(Fault.INVALID_PARAMETER, "?acks", "With an Idempotency-Key, acks must be all.");
        }
    }

    private static BatchCollector records(ProduceCall call, String key, int partitions, long timeMs) {
        int keyless = (Murmur2.hash(key.getBytes(StandardCharsets.UTF_8)) & 0x7fff_ffff) % partitions;
        PartitionChooser placement = PartitionChooser.byKey(partitions, (none, size) -> keyless);
        return call.collector(placement, true, timeMs, call.encoding().of(call.target()));
    }

    private static BatchCollector rebuildBatches(
            ProduceCall call, String key, Consumer<BatchCollector> source, KeyEntry entry) {
        call.encoding().reuseSchemasOf(entry);
        BatchCollector records =
                records(call.withTarget(call.target().withoutRules()), key, entry.partitions(), entry.timeMs());
        source.accept(records);
        return records;
    }

    private void append(ProduceCall call, BatchCollector records, Ticket ticket, boolean isRetry) {
        boolean ended = false;
        try {
            records.setProducer(
                    new Producer(ticket.entry().producerId(), ticket.entry().epoch(), 0));
            List<ProduceOutcome> outcomes = appends.append(call.target(), records, call.options());
            List<PartitionResult> results = results(records, outcomes);
            if (results.size() == outcomes.size()) {
                ended = true;
                idempotency.finish(ticket, results);
            } else {
                Optional<KeyedRequest> overtaken = idempotency.checkFinishedElsewhere(ticket);
                ended = true;
                idempotency.release(ticket);
                if (overtaken.orElse(null) instanceof KeyedRequest.Replay(KeyEntry done)) {
                    replay(call, records, done);
                    return;
                }
                if (overtaken.orElse(null) instanceof KeyedRequest.Rejected) {
                    // this attempt or another one may have stored records, whatever the partitions have answered
                    throw new ProblemException(
                            Fault.OUTCOME_UNKNOWN,
                            "The records may be stored, but the idempotency keys are unavailable. Repeat the request with the same key.");
                }
            }
            responder.send(
                    call,
                    records,
                    isRetry ? outcomes.stream().map(IdempotentProduce::ofRetry).toList() : outcomes);
        } finally {
            if (!ended) {
                idempotency.release(ticket);
            }
        }
    }

    /** A partition that is unavailable cannot tell whether an earlier attempt has stored the records. */
    private static ProduceOutcome ofRetry(ProduceOutcome outcome) {
        return outcome instanceof ProduceOutcome.Rejected rejected
                        && rejected.fault().retriable()
                ? new ProduceOutcome.Unknown(
                        Fault.OUTCOME_UNKNOWN,
                        rejected.detail()
                                + " An earlier attempt may have stored the records. Repeat the request with the same key.")
                : outcome;
    }

    /** One result per partition that stored its records. */
    private static List<PartitionResult> results(BatchCollector records, List<ProduceOutcome> outcomes) {
        List<PartitionResult> results = new ArrayList<>(outcomes.size());
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i) instanceof Appended appended) {
                results.add(new PartitionResult(
                        records.batches().get(i).partition(),
                        appended.baseOffset(),
                        appended.lastOffset(),
                        appended.logAppendTimeMs()));
            }
        }
        return results;
    }

    private void replay(ProduceCall call, BatchCollector records, KeyEntry entry) {
        List<ProduceOutcome> outcomes = new ArrayList<>(entry.results().size());
        for (PartitionBatchBuilder batches : records.batches()) {
            PartitionResult result = entry.results().stream()
                    .filter(r -> r.partition() == batches.partition())
                    .findFirst()
                    .orElseThrow(() -> new ProblemException(
                            Fault.KEY_REUSED, "This idempotency key was used for another request."));
            outcomes.add(new Appended(result.baseOffset(), result.lastOffset(), result.logAppendTimeMs(), -1, false));
        }
        call.response().header(REPLAYED);
        responder.send(call, records, outcomes);
    }

    private byte[] digest(ProduceCall call, String parameters, ByteBuffer body) {
        try {
            MessageDigest digest = MessageDigest.getInstance("SHA-256");
            String head = idempotency.originalTopicId(call.target().topic()) + "\n" + call.partition() + "\n"
                    + MediaTypes.withoutParameters(call.request().headers()) + "\n"
                    + parameters + "\n";
            digest.update(head.getBytes(StandardCharsets.UTF_8));
            digest.update(body.duplicate());
            return digest.digest();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every JVM has SHA-256", e);
        }
    }
}
