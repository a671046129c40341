package io.jofka.sdk;

import io.jofka.api.fault.Fault;
import io.jofka.api.fault.Problem;
import io.jofka.api.model.RecordResult;
import io.jofka.api.model.TopicSchemas;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Writes plain JSON to a typed topic, which the nodes encode. Values are JSON in UTF-8. So are keys, except
 * that a string has no quotes. Keys and values for which the topic has no schema stay as they are. Thread-safe; blocks.
 */
public final class TypedTopic {
    /** Below the time after which the client gives up on a node. */
    private static final String ACKNOWLEDGE_MS = "8000";

    private final Nodes nodes;
    private final Duration timeout;
    private final String topic;
    private final TopicSchemas schemas;

    TypedTopic(Nodes nodes, Duration timeout, String topic, TopicSchemas schemas) {
        this.nodes = nodes;
        this.timeout = timeout;
        this.topic = topic;
        this.schemas = schemas;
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
                .getFirst();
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
        HttpRequest request = request(records, encoding);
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
        HttpResponse response = nodes.call(request, problem -> isRunning(problem) || isPartial(problem));
        String results = Json.rawMembers(response.text()).get("results");
        if (response.isOk() || results != null) {
            return Optional.of(Json.readAll(Objects.requireNonNullElse(results, "null"), RecordResult.class));
        } else if (isRunning(response.problem())) {
            return Optional.empty();
        }
        throw new ProblemException(response.problem());
    }

    private static boolean isRunning(Problem problem) {
        return problem.code().equals(Fault.REQUEST_RUNNING.name());
    }

    /** Whether the problem names the records that have failed. */
    private static boolean isPartial(Problem problem) {
        return problem.code().equals(Fault.OUTCOME_UNKNOWN.name())
                && !problem.errors().isEmpty();
    }

    private static boolean hasRetriableError(List<RecordResult> results) {
        return results.stream().map(RecordResult::problem).anyMatch(problem -> problem != null && problem.retriable());
    }

    private HttpRequest request(List<ProducerRecord<byte[], byte[]>> records, JsonEncoding encoding) {
        for (ProducerRecord<byte[], byte[]> record : records) {
            if (!record.topic().equals(topic)) {
                throw new IllegalArgumentException("a record belongs to " + record.topic() + ", not to " + topic);
            }
        }
        return HttpRequest.of(
                        "POST",
                        "/api/v1/topics/" + HttpRequest.encoded(topic) + "/records?acks=" + encoding.acks().word
                                + "&timeoutMs=" + ACKNOWLEDGE_MS
                                + (encoding.input() == JsonEncoding.Input.CELLS ? "&coerce=true" : ""))
                .body("application/json", new TypedRequest(schemas, encoding).body(records));
    }
}
