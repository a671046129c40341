package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Offsets and idempotency keys of flushed topics must be as durable as their records, whatever the default is. */
class InternalDurabilityIT {
    @Test
    void internalTopicsAreFlushedIfTheDefaultIsNot() {
        NodeOptions options = NodeOptions.fresh("internal-durability").withProperty("log.durability", "replicated");
        try (NodeProcess node = NodeProcess.start(options)) {
            Rest api = node.api();
            api.createTopic("orders", 1, Map.of());
            api.post(
                            "/topics/orders/records",
                            "{\"records\":[{\"value\":\"first\"}]}".getBytes(StandardCharsets.UTF_8),
                            Map.of("Content-Type", "application/json", "Idempotency-Key", "order-1"))
                    .orFail();
            api.send(
                            "PATCH",
                            "/groups/billing/offsets",
                            BodyPublishers.ofString(
                                    "{\"offsets\":[{\"topic\":\"orders\",\"partition\":0,\"offset\":1}]}"),
                            Map.of("Content-Type", "application/json"))
                    .orFail();

            assertThat(durability(api, "orders"), is("replicated"));
            assertThat(durability(api, "__idempotency"), is("forced"));
            assertThat(durability(api, "__consumer_offsets"), is("forced"));
        }
    }

    private static String durability(Rest api, String topic) {
        for (JsonNode config :
                api.get("/topics/" + topic + "/configs").orFail().json().path("items")) {
            if (config.path("name").asText().equals("durability")) {
                return config.path("value").asText();
            }
        }
        return "none";
    }
}
