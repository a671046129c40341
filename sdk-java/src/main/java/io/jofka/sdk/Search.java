package io.jofka.sdk;

import io.jofka.api.fault.Problem;
import io.jofka.api.model.SearchProgress;
import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.json.Json;
import io.jofka.sdk.json.Problems;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** A search that the nodes carry out. Call {@link #next} until {@link #atEnd}; to stop earlier, just stop calling. Not thread-safe. */
public final class Search<K, V> {
    private final Nodes nodes;
    private final Duration timeout;
    private final String topic;
    private final Map<String, String> parameters;
    private final Serde<K> keys;
    private final Serde<V> values;
    private String cursor;
    private SearchProgress progress = new SearchProgress(0, 0, 0, null);
    private long missed;
    private boolean atEnd;

    Search(
            Nodes nodes,
            Duration timeout,
            String topic,
            Map<String, String> parameters,
            String cursor,
            Serde<K> keys,
            Serde<V> values) {
        this.nodes = nodes;
        this.timeout = timeout;
        this.topic = topic;
        this.parameters = parameters;
        this.cursor = cursor;
        this.keys = keys;
        this.values = values;
    }

    /**
     * Scans for about a second, and returns the matches, if any.
     *
     * @throws ProblemException if only partitions are left that stay unavailable for the client's timeout; the search can be continued
     */
    public List<ConsumerRecord<K, V>> next() {
        Retries retries = new Retries(timeout);
        while (!atEnd) {
            Map<String, String> page = Json.rawMembers(nodes.call(request()).text());
            long scannedBefore = progress.scanned();
            List<ConsumerRecord<K, V>> records = take(page);
            List<Map<String, String>> unavailable = JsonRecord.rawObjects(page, "unavailable");
            if (unavailable.isEmpty() || !records.isEmpty() || progress.scanned() > scannedBefore) {
                return records;
            }
            Problem why =
                    Problems.read(Json.members(Json.value(unavailable.getFirst().getOrDefault("problem", "{}"))));
            if (!why.retriable() || !retries.pause()) {
                throw new ProblemException(why);
            }
        }
        return List.of();
    }

    private HttpRequest request() {
        Map<String, String> query = new TreeMap<>(parameters);
        if (!cursor.isEmpty()) {
            query.remove("from");
            query.put("cursor", cursor);
        }
        return HttpRequest.get("/api/v1/topics/" + HttpRequest.encoded(topic) + "/records" + HttpRequest.query(query));
    }

    private List<ConsumerRecord<K, V>> take(Map<String, String> page) {
        if (!page.containsKey("cursor")) {
            throw new DataException("A response has no cursor.", null);
        }
        List<ConsumerRecord<K, V>> records = new ArrayList<>();
        for (Map<String, String> record : JsonRecord.rawObjects(page, "records")) {
            if (record.containsKey("unreadable")) {
                missed += JsonRecord.rawNumber(record, "lastOffset") - JsonRecord.rawNumber(record, "offset") + 1;
            } else {
                records.add(JsonRecord.readPlain(topic, record, keys, values));
            }
        }
        for (Map<String, String> gap : JsonRecord.rawObjects(page, "lagged")) {
            missed += JsonRecord.rawNumber(gap, "toOffset") - JsonRecord.rawNumber(gap, "fromOffset");
        }
        SearchProgress step =
                Json.read(page.getOrDefault("progress", "{}").getBytes(StandardCharsets.UTF_8), SearchProgress.class);
        progress = new SearchProgress(
                progress.scanned() + step.scanned(),
                step.remaining(),
                progress.failed() + step.failed(),
                progress.failed() > 0 ? progress.firstFailure() : step.firstFailure());
        cursor = JsonRecord.rawText(page, "cursor");
        atEnd = "true".equals(page.get("atEnd"));
        return records;
    }

    /** Whether everything has been searched. */
    public boolean atEnd() {
        return atEnd;
    }

    /** The totals of all calls of {@link #next}. Check {@code failed}: a mistyped field matches nothing. */
    public SearchProgress progress() {
        return progress;
    }

    /** The number of offsets that are damaged, or were deleted before the search reached them. */
    public long missed() {
        return missed;
    }

    /** The position after the last records returned, for {@link SearchConfig#cursor}. */
    public String cursor() {
        return cursor;
    }
}
