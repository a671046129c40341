package io.jofka.sdk;

import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import java.time.Duration;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** The key whose newest record {@link JofkaClient#latest} finds. Not thread-safe. */
public final class KeyLookup {
    /** Well below the time after which the client gives up on a node. */
    private static final String SCAN_MS = "3000";

    private static final Set<String> ABSENT = Set.of("UNKNOWN_KEY", "KEY_DELETED");
    private static final String INCOMPLETE = "SEARCH_INCOMPLETE";

    private final String topic;
    private final Map<String, String> parameters = new TreeMap<>(Map.of("timeoutMs", SCAN_MS, "longs", "number"));

    /** @param key text, or JSON if the key has a schema and is not a string */
    public KeyLookup(String topic, String key) {
        this.topic = topic;
        parameters.put("key", key);
    }

    /** @param key the stored bytes */
    public KeyLookup(String topic, byte[] key) {
        this.topic = topic;
        parameters.put("keyBase64", Base64.getEncoder().encodeToString(key));
    }

    /** Scans only this partition. That is faster, but misses a newer record in another partition. */
    public KeyLookup partition(int number) {
        parameters.put("partition", Integer.toString(number));
        return this;
    }

    /** Compares the newest records of all partitions by timestamp, which is the default. */
    public KeyLookup allPartitions() {
        parameters.put("partition", "all");
        return this;
    }

    /** Gives the serdes the stored bytes, instead of plain JSON for keys and values with a schema. */
    public KeyLookup storedBytes() {
        parameters.put("format", "base64");
        return this;
    }

    /** The timeout applies only while the scan makes no progress. */
    <K, V> Optional<ConsumerRecord<K, V>> run(Nodes nodes, Duration timeout, Serde<K> keys, Serde<V> values) {
        Map<String, String> query = new TreeMap<>(parameters);
        Retries retries = new Retries(timeout);
        while (true) {
            HttpResponse response = nodes.call(
                    HttpRequest.get("/api/v1/topics/" + HttpRequest.encoded(topic) + "/records/latest"
                            + HttpRequest.query(query)),
                    problem -> ABSENT.contains(problem.code()) || problem.code().equals(INCOMPLETE));
            Map<String, String> members = Json.rawMembers(response.text());
            if (response.isOk()) {
                return Optional.of(JsonRecord.readPlain(topic, members, keys, values));
            }
            if (ABSENT.contains(response.problem().code())) {
                return Optional.empty();
            }
            String cursor = JsonRecord.rawText(members, "cursor");
            if (!cursor.isEmpty() && !cursor.equals(query.put("cursor", cursor))) {
                retries = new Retries(timeout);
            } else if (!retries.pause()) {
                throw new ProblemException(response.problem());
            }
        }
    }
}
