package io.jofka.node.records.search;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.jofka.node.records.DataServer;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/** Follows cursors as a client does, with each request at the next node. */
record Searcher(List<DataServer> nodes) {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final int MAX_REQUESTS = 5_000;

    record Found(List<JsonNode> records, long scanned, long failed) {}

    static JsonNode json(String text) {
        try {
            return JSON.readTree(text);
        } catch (IOException e) {
            throw new AssertionError(text, e);
        }
    }

    static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8);
    }

    static List<String> places(Iterable<JsonNode> records) {
        List<String> places = new ArrayList<>();
        records.forEach(record -> places.add(record.path("partition") + "@" + record.path("offset")));
        return places;
    }

    JsonNode page(String path) {
        return json(get(0, path, false));
    }

    private String get(int turn, String path, boolean stream) {
        HttpResponse<String> response = nodes.get(turn % nodes.size())
                .get(path, "Accept", stream ? "application/x-ndjson" : "application/json");
        assertThat(path + " " + response.body(), response.statusCode(), is(200));
        return response.body();
    }

    /** @param start parameters of the first request only */
    Found all(String path, String start, boolean stream) {
        List<JsonNode> records = new ArrayList<>();
        long scanned = 0;
        long failed = 0;
        String next = start;
        for (int turn = 0; turn < MAX_REQUESTS; turn++) {
            List<JsonNode> lines =
                    get(turn, path + next, stream).lines().map(Searcher::json).toList();
            JsonNode end = lines.getLast();
            lines.stream().filter(line -> line.has("offset")).forEach(records::add);
            end.path("records").forEach(records::add);
            assertThat(end.toString(), end.has("problem") || end.has("unavailable") || end.has("lagged"), is(false));
            scanned += end.at("/progress/scanned").asLong();
            failed += end.at("/progress/failed").asLong();
            if (end.path("atEnd").asBoolean()) {
                assertThat(end.at("/progress/remaining").asLong(), is(0L));
                return new Found(records, scanned, failed);
            }
            next = end.has("cursor") ? "&cursor=" + end.path("cursor").asText() : "&offset=" + end.path("nextOffset");
        }
        throw new AssertionError(path + " does not end");
    }

    /** The place of the record, or the code of the problem. */
    String latest(String topic, String query) {
        String cursor = "";
        for (int turn = 0; turn < MAX_REQUESTS; turn++) {
            JsonNode response = json(nodes.get(turn % nodes.size())
                    .get("/topics/" + topic + "/records/latest?" + query + cursor)
                    .body());
            if (!response.has("cursor")) {
                return response.has("code")
                        ? response.path("code").asText()
                        : places(List.of(response)).getFirst();
            }
            cursor = "&cursor=" + response.path("cursor").asText();
        }
        throw new AssertionError(query + " does not end");
    }
}
