package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.helidon.config.mp.MpConfigSources;
import io.helidon.microprofile.testing.AddConfigSource;
import io.helidon.microprofile.testing.junit5.HelidonTest;
import io.jofka.node.admin.rest.TopicsResource;
import io.jofka.node.rest.ContractCheck;
import io.jofka.node.rest.OpenAccess;
import io.jofka.node.server.Platform;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import jakarta.ws.rs.client.Entity;
import jakarta.ws.rs.client.WebTarget;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.eclipse.microprofile.config.spi.ConfigSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The whole node in Helidon's MicroProfile container, as the process starts it. */
@HelidonTest
class NodeInContainerTest {
    @Inject
    @SuppressWarnings("NullAway.Init")
    private WebTarget node;

    @Inject
    @SuppressWarnings("NullAway.Init")
    private TopicsResource topics;

    @Inject
    @SuppressWarnings("NullAway.Init")
    private Platform platform;

    @AddConfigSource
    static ConfigSource settings() throws IOException {
        return MpConfigSources.create(Map.of(
                "jofka.data-dir",
                        Files.createTempDirectory(Path.of("target"), "node-in-container")
                                .toString(),
                "jofka.kafka.port", "0",
                "server.port", "0"));
    }

    @Test
    void aTopicIsCreatedAndARecordIsWrittenAndRead() {
        Response created =
                node.path("/api/v1/topics").request().post(Entity.json("{\"name\":\"orders\",\"partitions\":1}"));
        assertThat(created.getStatus(), equalTo(201));
        Response written = node.path("/api/v1/topics/orders/records")
                .request()
                .post(Entity.json("{\"records\":[{\"value\":\"tea\"}]}"));
        assertThat(written.getStatus(), equalTo(200));
        JsonObject read = node.path("/api/v1/topics/orders/records")
                .queryParam("from", "earliest")
                .request("application/json")
                .get(JsonObject.class);
        assertThat(read.getJsonArray("records").getJsonObject(0).getString("value"), equalTo("tea"));
    }

    @Test
    void resourcesAndTheirServicesAreBeans() {
        assertThat(
                node.path("/api/v1/topics")
                        .request()
                        .post(Entity.json("{\"name\":\"beans\"}"))
                        .getStatus(),
                is(201));
        assertThat(platform.images().current().topic("beans").isPresent(), is(true));
        OpenAccess.run(() -> assertThat(
                topics.list(10, null, "beans", "", false, null, false).items(), hasSize(1)));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "topics",
                "nodes",
                "raft",
                "reassignments",
                "balance",
                "users",
                "acls",
                "quotas",
                "groups",
                "transactions",
                "queues",
                "streams",
                "lab",
                "demo",
                "tier",
                "backups/status"
            })
    void eachResourceResponds(String path) {
        assertThat(node.path("/api/v1/" + path).request().get().getStatus(), is(200));
        assertThat(
                node.path("/api/v1/" + path)
                        .queryParam("colour", "red")
                        .request()
                        .get()
                        .readEntity(String.class),
                containsString("'colour' is not a parameter"));
    }

    @ParameterizedTest
    @CsvSource({
        "limit, 0, from 1 to 1000",
        "limit, ten, from 1 to 1000",
        "internal, yes, true or false",
        "pageToken, x, not a token"
    })
    void declaredParametersAreValidated(String name, String value, String message) {
        Response response =
                node.path("/api/v1/topics").queryParam(name, value).request().get();
        assertThat(response.getStatus(), is(400));
        assertThat(response.readEntity(String.class), containsString(message));
    }

    @Test
    void microProfileHealthReportsTheChecks() {
        JsonObject health = node.path("/health").request().get().readEntity(JsonObject.class);
        assertThat(
                health.getJsonArray("checks").stream()
                        .map(check -> check.asJsonObject().getString("name"))
                        .toList(),
                containsInAnyOrder("started", "listeners", "replicas", "quorum", "node"));
        assertThat(node.path("/health/live").request().get().getStatus(), is(200));
    }

    /** Fails if the document gets something that Helidon cannot write as JSON, such as a null in an example. */
    @Test
    void microProfileOpenApiServesTheWholeDocument() throws IOException {
        JsonNode served = new ObjectMapper()
                .readTree(node.path("/openapi").request("application/json").get(String.class));
        assertThat(served.equals(ContractCheck.SHARED.document()), is(true));
        assertThat(node.path("/openapi").request("*/*").get(String.class), not(containsString("!!")));
    }
}
