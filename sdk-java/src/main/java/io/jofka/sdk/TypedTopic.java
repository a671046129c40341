package io.jofka.sdk;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.RecordResult;
import io.jofka.api.model.TopicSchemas;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Writes and reads a typed topic as plain JSON, which the nodes encode and decode. Values are JSON in UTF-8. So are keys, except
 * that a string has no quotes. Keys and values for which the topic has no schema stay as they are. Thread-safe; blocks.
 */
public final class TypedTopic {
    private static final int MAX_RECORDS = 10_000;
    /** Below the time after which the client gives up on a node. */
    private static final String ACKNOWLEDGE_MS = "8000";

    private final Nodes nodes;
    private final Duration timeout;
    private final String topic;
    private final TopicSchemas schemas;
    private final String readParameters;

    TypedTopic(Nodes nodes, Duration timeout, String topic, TopicSchemas schemas) {
        this(nodes, timeout, topic, schemas, "");
    }

    private TypedTopic(Nodes nodes, Duration timeout, String topic, TopicSchemas schemas, String readParameters) {
        this.readParameters = readParameters;
        this.nodes = nodes;
        this.timeout = timeout;
        this.topic = topic;
        this.schemas = schemas;
    }

    /** Decodes values with the field names and defaults of this version: a number, or {@code latest}. */
    public TypedTopic withReaderVersion(String version) {
        return new TypedTopic(
                nodes, timeout, topic, schemas, "&readerVersion=" + URLEncoder.encode(version, StandardCharsets.UTF_8));
    }

    /** The schemas that the topic had when this object was created. */
    public TopicSchemas schemas() {
        return schemas;
    }

    /**
     * Stores one record, with the newest schemas.
     *
     * @throws ProblemException if it does not fit; {@code errors} names the field and the rule
     */
    public RecordMetadata send(@Nullable String key, @Nullable String json) {
        RecordResult result = send(List.of(new ProducerRecord<>(topic, utf8(key), utf8(json))), JsonEncoding.DEFAULT)
                .get(0);
        return new RecordMetadata(
                topic,
                Objects.requireNonNull(result.partition()),
                Objects.requireNonNullElse(result.offset(), -1L),
                Objects.requireNonNullElse(result.timestampMs(), -1L));
    }

    private static byte @Nullable [] utf8(@Nullable String text) {
        return text == null ? null : text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Stores records in one request, each at most once. Only with {@code acks=all} is a request without a response repeated.
     * Returns a result for each, which has a problem if its partition has failed.
     *
     * @throws ProblemException if one does not fit; then none is stored, and {@code errors} has pointers such as {@code /records/3/value/total}
     */
    public List<RecordResult> send(List<ProducerRecord<byte[], byte[]>> records, JsonEncoding encoding) {
        HttpRequest request =
                request(records, encoding, "acks=" + encoding.acks().word + "&timeoutMs=" + ACKNOWLEDGE_MS);
        if (encoding.acks() == ProducerConfig.Acks.NONE) {
            nodes.call(request);
            return Collections.nCopies(records.size(), new RecordResult(null, null, null, null));
        }
        if (encoding.acks() == ProducerConfig.Acks.LEADER) {
            return attempt(request).orElseThrow();
        }
        HttpRequest once =
                request.header("Idempotency-Key", UUID.randomUUID().toString()).asRepeatable();
        Retries retries = new Retries(timeout);
        Optional<List<RecordResult>> results = attempt(once);
        while (results.map(TypedTopic::hasRetriableError).orElse(true) && retries.pause()) {
            try {
                results = attempt(once);
            } catch (JofkaException e) {
                throw new UnknownOutcomeException("Some of the records may be stored. " + e.getMessage(), e);
            }
        }
        return results.orElseThrow(
                () -> new UnknownOutcomeException("The request with the records has not finished in time.", null));
    }

    /** Empty while an earlier attempt is still running. */
    private Optional<List<RecordResult>> attempt(HttpRequest request) {
        return Optional.of(nodes.call(request, problem -> problem.code().equals(Fault.REQUEST_RUNNING.name())))
                .filter(HttpResponse::isOk)
                .map(response -> Json.readAll(
                        Json.rawMembers(response.text()).getOrDefault("results", "null"), RecordResult.class));
    }

    private static boolean hasRetriableError(List<RecordResult> results) {
        return results.stream().map(RecordResult::problem).anyMatch(problem -> problem != null && problem.retriable());
    }

    /** Throws like {@link #send(List, JsonEncoding)} if a record does not fit. Stores nothing. */
    public void check(List<ProducerRecord<byte[], byte[]>> records, JsonEncoding encoding) {
        olderSchemaId(records, encoding);
    }

    /** Like {@link #check}. Returns a schema that would encode some of the values because a newer version changes their meaning. */
    public Optional<Integer> olderSchemaId(List<ProducerRecord<byte[], byte[]>> records, JsonEncoding encoding) {
        HttpResponse response =
                nodes.call(request(records, encoding, "dryRun=true").asRepeatable());
        return Optional.ofNullable(Json.rawMembers(response.text()).get("olderSchemaId"))
                .map(Integer::valueOf);
    }

    private HttpRequest request(List<ProducerRecord<byte[], byte[]>> records, JsonEncoding encoding, String query) {
        records.forEach(record -> requireSameTopic(record.topic()));
        return HttpRequest.of(
                        "POST",
                        path("/records?" + query
                                + (encoding.input() == JsonEncoding.Input.CELLS ? "&coerce=true" : "")))
                .body("application/json", new TypedRequest(schemas, encoding).body(records));
    }

    private void requireSameTopic(String name) {
        if (!name.equals(topic)) {
            throw new IllegalArgumentException("a record belongs to " + name + ", not to " + topic);
        }
    }

    private String path(String rest) {
        return "/api/v1/topics/" + HttpRequest.encoded(topic) + rest;
    }

    /** Whether the key or value of a record seems to name a schema. {@link #decode} sends no request for other records. */
    public static boolean namesSchema(ConsumerRecord<byte[], byte[]> record) {
        return TypedRequest.namesSchema("key", record.key(), record.headers())
                || TypedRequest.namesSchema("value", record.value(), record.headers());
    }

    /**
     * Returns the records of a consumer, tail or worker as plain JSON, in the same order. A node reads them again for this, so pass
     * many at a time. Decoded records lose the headers that name their schemas.
     *
     * @param onError gets each record that keeps some stored bytes because they do not decode or have been deleted since, and the reason
     */
    public List<ConsumerRecord<byte[], byte[]>> decode(
            List<ConsumerRecord<byte[], byte[]>> records, BiConsumer<ConsumerRecord<byte[], byte[]>, String> onError) {
        records.forEach(record -> requireSameTopic(record.topic()));
        Map<Integer, Map<Long, Map<String, String>>> read = new HashMap<>();
        records.stream()
                .filter(TypedTopic::namesSchema)
                .collect(Collectors.groupingBy(
                        ConsumerRecord::partition,
                        Collectors.mapping(ConsumerRecord::offset, Collectors.toCollection(TreeSet::new))))
                .forEach((partition, offsets) -> read.put(partition, read(partition, offsets)));
        return records.stream()
                .map(record -> namesSchema(record)
                        ? decoded(
                                record,
                                read.getOrDefault(record.partition(), Map.of()).get(record.offset()),
                                onError)
                        : record)
                .toList();
    }

    private Map<Long, Map<String, String>> read(int partition, NavigableSet<Long> offsets) {
        Map<Long, Map<String, String>> found = new HashMap<>();
        Retries retries = new Retries(timeout);
        for (Long from = offsets.first(); from != null; ) {
            HttpResponse response = nodes.call(
                    HttpRequest.get(path("/partitions/" + partition + "/records?isolation=readUncommitted&offset="
                            + from + readParameters + "&maxRecords="
                            + Math.min(MAX_RECORDS, offsets.tailSet(from).size()))),
                    problem -> problem.code().equals(Fault.OFFSET_OUT_OF_RANGE.name()));
            Map<String, String> page = Json.rawMembers(response.text());
            for (Map<String, String> record : JsonRecord.rawObjects(page, "records")) {
                long offset = JsonRecord.rawNumber(record, "offset");
                if (offsets.contains(offset)) {
                    found.put(offset, record);
                }
            }
            long next = JsonRecord.rawNumber(page, response.isOk() ? "nextOffset" : "logStartOffset");
            // a new leader may not yet know that the records are committed
            if (next <= from && !retries.pause()) {
                throw new UnreachableException(
                        "Offset " + from + " of " + topic + "-" + partition + " cannot be read again.", null);
            }
            from = offsets.ceiling(Math.max(from, next));
        }
        return found;
    }

    private static ConsumerRecord<byte[], byte[]> decoded(
            ConsumerRecord<byte[], byte[]> stored,
            @Nullable Map<String, String> members,
            BiConsumer<ConsumerRecord<byte[], byte[]>, String> onError) {
        if (members == null || JsonRecord.rawNumber(members, "timestampMs") != stored.timestampMs()) {
            onError.accept(stored, "The record is no longer in the topic.");
            return stored;
        }
        Stream.of("valueError", "keyError")
                .filter(members::containsKey)
                .findFirst()
                .ifPresent(error -> onError.accept(stored, JsonRecord.rawText(members, error)));
        ConsumerRecord<byte[], byte[]> plain =
                JsonRecord.readPlain(stored.topic(), members, Serde.bytes(), Serde.bytes());
        return new ConsumerRecord<>(
                stored.topic(),
                stored.partition(),
                stored.offset(),
                stored.timestampMs(),
                JsonRecord.isDecoded(members, "key") ? plain.key() : stored.key(),
                JsonRecord.isDecoded(members, "value") ? plain.value() : stored.value(),
                plain.headers());
    }
}
