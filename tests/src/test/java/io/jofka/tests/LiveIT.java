package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.InputStream;
import java.net.http.HttpClient;
import java.net.http.HttpClient.Version;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A newcomer's first look: start a demo load, see records move, and open the console. */
class LiveIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private static boolean has(JsonNode items, String field, String value) {
        for (JsonNode item : items) {
            if (item.path(field).asText().equals(value)) {
                return true;
            }
        }
        return false;
    }

    @Test
    void aDemoLoadMovesRecordsThatMetricsFlowAndEventsShow() {
        try (TestNode node = TestNode.start(NodeOptions.fresh("live"))) {
            Rest api = node.api();
            assertThat(api.get("/groups/never").status(), is(404));
            assertThat(
                    "nothing was made",
                    api.get("/topics?namePrefix=__consumer")
                            .orFail()
                            .json()
                            .path("total")
                            .asInt(),
                    is(0));
            api.get("/flow").orFail();
            String load = api.post("/demo", "{\"recordsPerSecond\":400,\"topic\":\"orders\"}")
                    .orFail()
                    .json()
                    .path("id")
                    .asText();
            Await.until(DEADLINE, "records are read back", () -> {
                JsonNode now = api.get("/demo/" + load).orFail().json();
                return now.path("checked").asLong() > 500;
            });
            Await.until(DEADLINE, "metrics show it", () -> {
                JsonNode newest =
                        api.get("/metrics/live").orFail().json().path("items").path(0);
                return newest.path("total").path("producedRecords").asLong() > 100
                        && newest.path("total").path("fetchedRecords").asLong() > 100;
            });
            Await.until(DEADLINE, "the flow shows the group", () -> {
                JsonNode counts =
                        api.get("/flow").orFail().json().path("items").path(0).path("counts");
                return has(counts, "kind", "produce") && has(counts, "group", "demo");
            });
            Await.until(DEADLINE, "the lists tell of the load", () -> {
                JsonNode topic = api.get("/topics?figures=true&namePrefix=orders")
                        .orFail()
                        .json()
                        .at("/items/0/figures");
                JsonNode lags =
                        api.get("/groups/demo/lag/history").orFail().json().path("samples");
                return lags.path(0).path("lagRecords").asLong(-1) >= 0
                        && topic.path("recordsPerSecond").asDouble() > 100
                        && topic.path("sizeBytes").asLong() > 10_000
                        && topic.path("lagGroup").asText().equals("demo");
            });
            JsonNode events = api.get("/events?limit=1000").orFail().json().path("items");
            assertThat(has(events, "type", "demo.started"), is(true));
            assertThat(has(events, "type", "group.rebalanced"), is(true));
            JsonNode records = api.get("/raft/log?type=topic").orFail().json().path("items");
            assertThat(records.toString(), containsString("Topic orders was created"));

            JsonNode ended = api.delete("/demo/" + load).orFail().json();
            assertThat(ended.path("running").asBoolean(), is(false));
            assertThat(ended.path("lost").asLong(), is(0L));
            assertThat(ended.path("acknowledged").asLong(), greaterThan(500L));
            Rest.Answer page = api.get("//console/topics/orders", Map.of("Accept", "text/html"));
            assertThat(page.orFail().header("content-type").orElse(""), containsString("text/html"));
        }
    }

    @Test
    @Tag("extended")
    void openStreamsEndCompletelyWhenTheNodeStops() throws Exception {
        HttpClient client = HttpClient.newBuilder().version(Version.HTTP_1_1).build();
        try (NodeProcess node = NodeProcess.start(NodeOptions.fresh("live-stop"))) {
            node.api().createTopic("t", 1, Map.of());
            List<HttpResponse<InputStream>> streams = new ArrayList<>();
            for (String path : List.of("/api/v1/events", "/api/v1/topics/t/records")) {
                HttpRequest request = HttpRequest.newBuilder(node.rest().resolve(path))
                        .header("Accept", "text/event-stream")
                        .timeout(DEADLINE)
                        .build();
                streams.add(client.send(request, BodyHandlers.ofInputStream()));
            }
            assertThat(node.terminate(), is(143));
            for (HttpResponse<InputStream> stream : streams) {
                try (InputStream body = stream.body()) {
                    // throws if the connection was closed before the last chunk
                    assertThat(stream.uri().getPath(), body.readAllBytes().length, greaterThan(0));
                }
            }
        } finally {
            client.shutdownNow();
        }
    }
}
