package io.jofka.tests.schemas;

import static org.hamcrest.MatcherAssert.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Requests to the registry of a node. JSON is written with single quotes here, in requests and in responses. */
record RegistryCalls(Rest rest, Map<String, String> headers) {
    static final String MEDIA_TYPE = "application/vnd.schemaregistry.v1+json";

    RegistryCalls(TestNode node) {
        this(node.api(), Map.of("Content-Type", MEDIA_TYPE));
    }

    /** Logs in with the password "password". */
    RegistryCalls as(String user) {
        return new RegistryCalls(
                rest,
                Map.of(
                        "Content-Type",
                        "application/json",
                        "Authorization",
                        "Basic "
                                + Base64.getEncoder()
                                        .encodeToString((user + ":password").getBytes(StandardCharsets.UTF_8))));
    }

    /** @param request a method and a path */
    Rest.Answer send(String request, String... body) {
        String[] parts = request.split(" ", 2);
        return rest.send(
                parts[0],
                "/" + parts[1],
                BodyPublishers.ofString(String.join("", body).replace('\'', '"')),
                headers);
    }

    /** The body of a success, or the code of an error. */
    String ask(String request, String... body) {
        Rest.Answer answer = send(request, body);
        if (answer.status() < 300) {
            return answer.text().replace('"', '\'');
        }
        String code = answer.json().path("error_code").asText();
        assertThat(
                answer.text(),
                code.startsWith(Integer.toString(answer.status()))
                        && answer.json().path("message").isTextual());
        return code;
    }

    JsonNode ok(String request, String... body) {
        return send(request, body).orFail().json();
    }

    /** Returns the id. */
    int register(String subject, String body) {
        return ok("POST /subjects/" + subject + "/versions", body).path("id").asInt();
    }

    /** A body with a schema and further members. */
    static String schema(String text, String... members) {
        return Stream.concat(Stream.of("'schema':'" + text.replace("'", "\\'") + "'"), Stream.of(members))
                .collect(Collectors.joining(",", "{", "}"));
    }

    /** A body with an Avro enum, which can read those with fewer symbols. */
    static String symbols(String letters, String... members) {
        return schema(
                "{'type':'enum','name':'E','symbols':['" + String.join("','", letters.split("", 0)) + "']}", members);
    }

    /** A body with a schema that uses the enum in the first version of a subject. */
    static String referencing(String subject, String... members) {
        return schema(
                "{'type':'record','name':'R','fields':[{'name':'e','type':'E'}]}",
                Stream.concat(
                                Stream.of("'references':[{'name':'E','subject':'" + subject + "','version':1}]"),
                                Stream.of(members))
                        .toArray(String[]::new));
    }

    static String documented(String doc) {
        return schema("{'type':'record','name':'R','doc':'" + doc + "','fields':[]}");
    }
}
