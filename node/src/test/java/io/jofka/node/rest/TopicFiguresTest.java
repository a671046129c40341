package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class TopicFiguresTest {
    @Test
    void figuresAreIncludedOnRequest() throws IOException {
        try (WholeRestNode node = new WholeRestNode()) {
            assertThat(
                    node.post("/api/v1/topics", "{\"name\":\"t\",\"partitions\":2}")
                            .statusCode(),
                    is(201));
            assertThat(first(node, "").has("figures"), is(false));
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
            JsonNode figures;
            do {
                assertThat("measured in time", System.nanoTime() - deadline, lessThan(0L));
                figures = first(node, "?figures=true").path("figures");
            } while (!figures.has("recordsPerSecond"));
            assertThat(
                    figures.toString(),
                    is("{\"groups\":0,\"records\":20,\"recordsPerSecond\":0.0,\"sizeBytes\":2400}"));
        }
    }

    private static JsonNode first(RestNode node, String query) throws IOException {
        HttpResponse<String> response = node.get("/api/v1/topics" + query);
        assertThat(ContractCheck.SHARED.faults("GET", "/api/v1/topics", response), empty());
        return new ObjectMapper().readTree(response.body()).at("/items/0");
    }
}
