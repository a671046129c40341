package io.jofka.node.groups.rest.member;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.node.records.DataServer;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;

/** A member of a group as a caller would write it: it keeps the cursor of the last answer, and nothing else. */
final class RestMember {
    private static final ObjectMapper JSON = new ObjectMapper();

    final String address;
    private DataServer server;
    String cursor = "";

    RestMember(DataServer server, String group, String member) {
        this.server = server;
        this.address = "/groups/" + group + "/members/" + member;
    }

    /** Goes on at another node. */
    void turnTo(DataServer other) {
        server = other;
    }

    static JsonNode json(HttpResponse<String> response) {
        try {
            return JSON.readTree(response.body());
        } catch (IOException e) {
            throw new AssertionError(response.body(), e);
        }
    }

    private JsonNode keep(HttpResponse<String> response) {
        assertThat(response.body(), response.statusCode(), is(200));
        JsonNode body = json(response);
        cursor = body.path("cursor").asText();
        return body;
    }

    JsonNode join(String spec) {
        return keep(server.put(address, spec));
    }

    JsonNode joinTopic(String topic) {
        return join("{\"topics\":[\"" + topic + "\"]}");
    }

    /** Without waiting for partitions that others have. */
    JsonNode joinTopicNow(String topic) {
        return joinTopic(topic, 0);
    }

    /** @param waitMs how long to wait for partitions that others have */
    JsonNode joinTopic(String topic, int waitMs) {
        return keep(server.put(address + "?waitMs=" + waitMs, "{\"topics\":[\"" + topic + "\"]}"));
    }

    HttpResponse<String> call(String verb, String more) {
        ObjectNode body = JSON.createObjectNode().put("cursor", cursor);
        try {
            body.setAll((ObjectNode) JSON.readTree("{" + more + "}"));
        } catch (IOException e) {
            throw new AssertionError(more, e);
        }
        return server.post(address + "/" + verb, body.toString());
    }

    /** The answer of a call that must succeed; {@code more} are members of the body beside the cursor. */
    JsonNode ask(String verb, String more) {
        return keep(call(verb, more));
    }

    JsonNode poll() {
        return ask("poll", "");
    }

    static List<String> valuesOf(JsonNode page) {
        List<String> values = new ArrayList<>();
        page.path("records").forEach(record -> values.add(record.path("value").asText()));
        return values;
    }

    static List<Integer> partitions(JsonNode list) {
        List<Integer> partitions = new ArrayList<>();
        list.forEach(topic -> topic.path("partitions").forEach(number -> partitions.add(number.asInt())));
        return partitions;
    }
}
