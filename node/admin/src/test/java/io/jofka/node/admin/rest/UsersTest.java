package io.jofka.node.admin.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.jofka.node.admin.Admin;
import io.jofka.node.admin.TestAdmin;
import io.jofka.node.rest.ContractCheck;
import io.jofka.node.rest.RestNode;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Users over REST, at a node where callers must log in. */
final class UsersTest {
    private static final ContractCheck CONTRACT = ContractCheck.SHARED;

    @SuppressWarnings("NullAway.Init")
    private static RestNode node;

    @BeforeAll
    static void start() {
        node = new RestNode(true).with(Admin.TYPE.beans(), it -> TestAdmin.serve(it.platform, it.extensions));
        node.users.set("ann", "s:cret ä");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String basic(String user, String password) {
        return "Basic " + Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }

    private static HttpResponse<String> send(String method, String path, String body) {
        HttpResponse<String> response = node.send(method, path, body, "Authorization", basic("ann", "s:cret ä"));
        assertThat(CONTRACT.faults(method, path.replaceAll("\\?.*", ""), response), empty());
        return response;
    }

    private static JsonNode json(HttpResponse<String> response) throws IOException {
        return new ObjectMapper().readTree(response.body());
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/api/v1/topics",
                "/api/v1/topics/t/records",
                "/api/v1/live",
                "/api/v1/whoami/",
                "/api/v1/nothing",
                "/metrics",
                "/health/../metrics",
                "/healthy",
                "/consoles"
            })
    void withoutALoginNothingIsTold(String path) {
        HttpResponse<String> response = node.get(path);
        assertThat(path, response.statusCode(), is(401));
        assertThat(response.headers().firstValue("WWW-Authenticate").orElse(""), containsString("Basic realm="));
        assertThat(response.body(), containsString("UNAUTHENTICATED"));
        assertThat(node.post("/api/v1/topics", "{\"name\":\"t\"}").statusCode(), is(401));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/health",
                "/health/ready",
                "/openapi",
                "/problems",
                "/problems/unauthenticated",
                "/docs/index.html"
            })
    void healthAndDescriptionsAreOpen(String path) {
        assertThat(node.get(path).statusCode(), is(200));
    }

    @ParameterizedTest
    @ValueSource(strings = {"Bearer x", "Basic", "Basic ###", "Basic YW5u", "Basic /w==", "Basic Og=="})
    void aMalformedHeaderIsNoLogin(String header) {
        assertThat(node.get("/api/v1/topics", "Authorization", header).statusCode(), is(401));
    }

    @Test
    void aUserIsCreatedSeenAndDeleted() throws IOException {
        assertThat(
                json(send("GET", "/api/v1/whoami", "")).toString(), is("{\"mechanism\":\"Basic\",\"name\":\"ann\"}"));

        JsonNode made = json(send("PUT", "/api/v1/users/b%C3%B6b", "{}"));
        String password = made.path("password").asText();
        assertThat(password.length(), is(22));
        assertThat(
                node.get("/api/v1/whoami", "Authorization", basic("böb", password))
                        .statusCode(),
                is(200));
        JsonNode listed = json(send("GET", "/api/v1/users", ""));
        assertThat(listed.path("total").asInt(), is(2));
        assertThat(listed.toString(), not(containsString(password)));

        send("PUT", "/api/v1/users/b%C3%B6b", "{\"password\":\"another one\"}");
        assertThat(
                node.get("/api/v1/whoami", "Authorization", basic("böb", password))
                        .statusCode(),
                is(401));

        assertThat(send("DELETE", "/api/v1/users/b%C3%B6b", "").statusCode(), is(204));
        assertThat(send("GET", "/api/v1/users/b%C3%B6b", "").statusCode(), is(404));
        assertThat(send("DELETE", "/api/v1/users/b%C3%B6b", "").statusCode(), is(404));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{'password':'short'}                        | /password",
                "{'password':'long enough','iterations':10}  | /iterations",
                "{'iterations':100000}                       | /iterations"
            })
    void aWeakPasswordIsRejected(String body, String pointer) {
        HttpResponse<String> response = send("PUT", "/api/v1/users/carl", body.replace('\'', '"'));
        assertThat(response.statusCode(), is(422));
        assertThat(response.body(), containsString("\"pointer\":\"" + pointer + "\""));
    }
}
