package io.jofka.sdk;

import io.jofka.sdk.http.Nodes;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;

/** What to search for. A record must pass all filters. Not thread-safe. */
public final class SearchConfig {
    private final String topic;
    private final Map<String, String> parameters = new TreeMap<>(Map.of("to", "latest", "longs", "number"));
    private String cursor = "";

    /** Finds all committed records that the topic has when the search begins, the oldest first. */
    public SearchConfig(String topic) {
        this.topic = topic;
    }

    /** A CEL expression over key, value, headers, partition, offset and timestamp, such as {@code value.total > 100}. */
    public SearchConfig where(String expression) {
        return with("where", expression);
    }

    public SearchConfig keyEquals(String key) {
        return with("keyEquals", key);
    }

    public SearchConfig headerEquals(String name, String value) {
        return with("headerEquals", name + ":" + value);
    }

    public SearchConfig valueContains(String text) {
        return with("valueContains", text);
    }

    /** Text in the key, the value or a header, in any case. */
    public SearchConfig contains(String text) {
        return with("contains", text);
    }

    /** Filters and returns values with the field names and defaults of this version: a number, or {@code latest}. */
    public SearchConfig readerVersion(String version) {
        return with("readerVersion", version);
    }

    public SearchConfig from(Instant earliest) {
        return with("from", earliest.toString());
    }

    public SearchConfig to(Instant latest) {
        return with("to", latest.toString());
    }

    public SearchConfig newestFirst() {
        return with("order", "newest");
    }

    /** The most records that {@link Search#next} returns at a time; 500 by default. */
    public SearchConfig maxRecords(int count) {
        return with("maxRecords", Integer.toString(count));
    }

    /** Gives the serdes the stored bytes, instead of plain JSON for keys and values with a schema. */
    public SearchConfig storedBytes() {
        return with("format", "base64");
    }

    /** Continues an earlier search with the same settings. */
    public SearchConfig cursor(String earlier) {
        cursor = earlier;
        return this;
    }

    private SearchConfig with(String name, String value) {
        parameters.put(name, value);
        return this;
    }

    <K, V> Search<K, V> start(Nodes nodes, Duration timeout, Serde<K> keys, Serde<V> values) {
        return new Search<>(nodes, timeout, topic, Map.copyOf(parameters), cursor, keys, values);
    }
}
