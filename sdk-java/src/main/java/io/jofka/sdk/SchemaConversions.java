package io.jofka.sdk;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.ConvertedRecord;
import io.jofka.api.model.ConvertedRecords;
import io.jofka.api.model.TopicSchemas;
import io.jofka.sdk.admin.Admin;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;

/** Has the nodes convert between plain JSON and the bytes of typed topics. Thread-safe; blocks. */
final class SchemaConversions {
    /** Limits of one request. A larger record is sent alone. */
    static final int MAX_RECORDS = 1_000;

    static final int MAX_BYTES = 1 << 20;

    private static final int MAX_GUIDS = 10_000;

    private final Nodes nodes;
    private final Admin admin;
    private final Map<String, Boolean> typedTopics = new ConcurrentHashMap<>();
    private final Map<UUID, Integer> ids = new ConcurrentHashMap<>();

    SchemaConversions(Nodes nodes, Admin admin) {
        this.nodes = nodes;
        this.admin = admin;
    }

    /** Whether the topic requires a schema for its keys or values. Only the first call for a topic blocks. */
    boolean isTyped(String topic) {
        Boolean known = typedTopics.get(topic);
        if (known == null) {
            TopicSchemas schemas = admin.schemas().ofTopic(topic);
            known = !schemas.key().validation().equals("off")
                    || !schemas.value().validation().equals("off");
            typedTopics.put(topic, known);
        }
        return known;
    }

    /** The topic has rejected a record, perhaps because it has become typed. */
    void suspect(String topic) {
        typedTopics.remove(topic, false);
    }

    /** Returns the results of the first records, at least one. */
    List<ConvertedRecord> encode(String topic, List<Map<String, Object>> records) {
        return results(nodes.call(request(topic, "encode", records)));
    }

    /** Like {@link #encode}. A node that is older than this operation leaves the records as they are, if that will do. */
    List<ConvertedRecord> decode(String topic, List<Map<String, Object>> records, boolean isRequired) {
        HttpResponse answer = nodes.call(
                request(topic, "decode", records), problem -> problem.code().equals(Fault.NOT_FOUND.name()));
        if (answer.isOk()) {
            return results(answer);
        }
        if (isRequired) {
            throw new UnreachableException("The node is too old to decode the records of topic '" + topic + "'.", null);
        }
        return Collections.nCopies(records.size(), new ConvertedRecord(null, null, null, null, null));
    }

    private static HttpRequest request(String topic, String operation, List<Map<String, Object>> records) {
        return HttpRequest.of("POST", "/api/v1/topics/" + HttpRequest.encoded(topic) + "/schemas/" + operation)
                .json(Map.of("records", records))
                .asRepeatable();
    }

    private static List<ConvertedRecord> results(HttpResponse answer) {
        List<ConvertedRecord> results = answer.as(ConvertedRecords.class).results();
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
            throw new DataException("The node does not tell the id of schema " + guid + ". Upgrade it.", null);
        }
        if (ids.size() >= MAX_GUIDS) {
            ids.clear();
        }
        ids.put(guid, id.intValue());
        return id.intValue();
    }
}
