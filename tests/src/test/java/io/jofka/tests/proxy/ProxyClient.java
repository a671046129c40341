package io.jofka.tests.proxy;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Rest;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;

/** Calls the REST Proxy's API. Bodies and expected JSON have ' for ". */
record ProxyClient(Rest rest) {
    static final String V2 = "application/vnd.kafka.v2+json";

    static String type(String format) {
        return "application/vnd.kafka." + format + ".v2+json";
    }

    static String json(String text) {
        return text.replace('\'', '"');
    }

    /** A schema as the value of a member. */
    static String quoted(String schema) {
        return Rest.text(Rest.JSON.getNodeFactory().textNode(json(schema)));
    }

    Rest.Answer send(String method, String path, String type, String body) {
        return rest.send(method, "/" + path, BodyPublishers.ofString(json(body)), Map.of("Content-Type", type));
    }

    Rest.Answer get(String path) {
        return rest.get("/" + path);
    }

    Rest.Answer post(String path, String body) {
        return send("POST", path, V2, body);
    }

    Rest.Answer delete(String path) {
        return rest.delete("/" + path);
    }

    Rest.Answer produce(String topic, String format, String body) {
        return send("POST", "/topics/" + topic, type(format), body);
    }

    /** Returns the path of a new instance that starts at the beginning. */
    String consumer(String group, String format, String moreMembers) {
        String body = "{'format':'" + format + "','auto.offset.reset':'earliest'" + moreMembers + "}";
        return URI.create(post("/consumers/" + group, body)
                        .orFail()
                        .json()
                        .required("base_uri")
                        .asText())
                .getRawPath();
    }

    /** Returns the path of a new instance with partition 0 of a topic, in the group of the same name. */
    String assigned(String topic, String format) {
        String instance = consumer(topic, format, "");
        post(instance + "/assignments", "{'partitions':[{'topic':'" + topic + "','partition':0}]}")
                .orFail();
        return instance;
    }

    /** The records that are there now. */
    JsonNode read(String instance) {
        return get(instance + "/records?timeout=0").orFail().json();
    }

    /** The stored keys or values of partition 0, in hexadecimal. */
    List<String> stored(String topic, String part) {
        return rest.get("/topics/" + topic + "/partitions/0/records?offset=0&format=base64")
                .orFail()
                .json()
                .path("records")
                .valueStream()
                .map(record -> record.path(part + "Base64"))
                .map(text -> text.isMissingNode()
                        ? "null"
                        : HexFormat.of().formatHex(Base64.getDecoder().decode(text.asText())))
                .toList();
    }

    static void assertError(Rest.Answer answer, int code, String text) {
        assertThat(answer.text(), answer.json().path("error_code").asInt(), is(code));
        assertThat(answer.text(), answer.status(), is(code < 1_000 ? code : code / 100));
        assertThat(answer.json().path("message").asText(), containsString(text));
    }
}
