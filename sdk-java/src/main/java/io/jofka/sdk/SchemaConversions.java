package io.jofka.sdk;

import io.jofka.api.model.ConvertedRecord;
import io.jofka.api.model.ConvertedRecords;
import io.jofka.api.model.TopicSchemas;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import io.jofka.sdk.runtime.Threads;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Has the nodes convert between plain JSON and the bytes of typed topics. Thread-safe; blocks. */
final class SchemaConversions {
    /** Limits of one request. A larger record is sent alone. */
    static final int MAX_RECORDS = 1_000;

    static final int MAX_BYTES = 1 << 20;

    private static final int MAX_GUIDS = 10_000;
    /** For so long after a look-up, a plain topic is taken to be plain. */
    private static final long MAX_AGE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final List<ConvertedRecord> UNCHANGED =
            Collections.nCopies(MAX_RECORDS, new ConvertedRecord(null, null, null, null, null, null, null));

    /**
     * @param isTyped whether plain keys or values are encoded, because the topic has a subject or requires a schema
     * @param isRequired whether it requires a schema
     */
    private record TopicState(boolean isTyped, boolean isRequired, long atNanos) {}

    private final Nodes nodes;
    private final Admin admin;
    private final Map<String, TopicState> topics = new ConcurrentHashMap<>();
    private final Set<String> refreshing = ConcurrentHashMap.newKeySet();
    private final Map<UUID, Integer> ids = new ConcurrentHashMap<>();

    SchemaConversions(Nodes nodes, Admin admin) {
        this.nodes = nodes;
        this.admin = admin;
    }

    /** Whether the topic is known to have no schema. Never blocks, and keeps the answer fresh for a topic that is in use. */
    boolean isKnownAsPlain(String topic) {
        TopicState known = topics.get(topic);
        if (known == null || known.isTyped()) {
            return false;
        }
        long age = System.nanoTime() - known.atNanos();
        if (age > MAX_AGE_NANOS / 2 && age < MAX_AGE_NANOS && refreshing.add(topic)) {
            Threads.virtualExecutor("jofka-schemas").execute(() -> refresh(topic));
        }
        return age < MAX_AGE_NANOS;
    }

    private void refresh(String topic) {
        try {
            lookUp(topic);
        } catch (JofkaException | IllegalStateException _) {
            // the answer expires, and the next record waits for another
            topics.remove(topic);
        } finally {
            refreshing.remove(topic);
        }
    }

    private TopicState state(String topic) {
        TopicState known = topics.get(topic);
        boolean isValid = known != null
                && (known.isRequired()
                        || (known.isTyped()
                                ? System.nanoTime() - known.atNanos() < MAX_AGE_NANOS
                                : isKnownAsPlain(topic)));
        return known != null && isValid ? known : lookUp(topic);
    }

    /** Whether the topic requires a schema. False also if it was deleted meanwhile. */
    boolean isTypedForReader(String topic) {
        try {
            return state(topic).isRequired();
        } catch (ProblemException e) {
            if (e.problem().status() != 404) {
                throw e;
            }
            topics.put(topic, new TopicState(false, false, System.nanoTime()));
            return false;
        }
    }

    private TopicState lookUp(String topic) {
        TopicSchemas schemas = admin.schemas().ofTopic(topic);
        boolean isRequired = !schemas.key().validation().equals("off")
                || !schemas.value().validation().equals("off");
        boolean hasSubject = schemas.key().id() != null || schemas.value().id() != null;
        TopicState state = new TopicState(isRequired || hasSubject, isRequired, System.nanoTime());
        topics.put(topic, state);
        return state;
    }

    /** The topic has rejected a record, perhaps because it has become typed. */
    void invalidate(String topic) {
        topics.remove(topic);
    }

    /** The body of a request. The fields of the classes select the versions of the schemas. */
    static Map<String, Object> body(
            List<Map<String, Object>> records, Serde<?> keys, Serde<?> values, boolean isWriting) {
        return Map.of(
                "records", records, "keyFields", fields(keys, isWriting), "valueFields", fields(values, isWriting));
    }

    private static List<String> fields(Serde<?> serde, boolean isWriting) {
        try {
            return serde instanceof JsonMapping<?> mapping ? mapping.fields(isWriting) : List.of();
        } catch (RuntimeException e) {
            throw new DataException("The serde cannot map its class: " + e.getMessage(), e);
        }
    }

    /** Returns the results of the first records, at least one. */
    List<ConvertedRecord> encode(String topic, Map<String, Object> body) {
        return state(topic).isTyped() ? results(nodes.call(request(topic, "encode", body))) : UNCHANGED;
    }

    /** Like {@link #encode}. */
    List<ConvertedRecord> decode(String topic, Map<String, Object> body, @Nullable String readerVersion) {
        String query = readerVersion == null ? "" : "?readerVersion=" + HttpRequest.encoded(readerVersion);
        return results(nodes.call(request(topic, "decode" + query, body)));
    }

    private static HttpRequest request(String topic, String operation, Map<String, Object> body) {
        return HttpRequest.of("POST", "/api/v1/topics/" + HttpRequest.encoded(topic) + "/schemas/" + operation)
                .json(body)
                .asRepeatable();
    }

    private static List<ConvertedRecord> results(HttpResponse response) {
        List<ConvertedRecord> results = response.as(ConvertedRecords.class).results();
        if (results.isEmpty()) {
            throw new DataException("The response has no results.", null);
        }
        return results;
    }

    int idOf(UUID guid) {
        Integer known = ids.get(guid);
        if (known != null) {
            return known;
        }
        if (!(Json.members(nodes.call(HttpRequest.get("/schemas/guids/" + guid)).body())
                        .get("id")
                instanceof Long id)) {
            throw new DataException("The node does not tell the id of schema " + guid + ".", null);
        }
        if (ids.size() >= MAX_GUIDS) {
            ids.clear();
        }
        ids.put(guid, id.intValue());
        return id.intValue();
    }
}
