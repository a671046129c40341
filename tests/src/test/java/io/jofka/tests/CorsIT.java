package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The CORS headers of a node that requires a login. The console's {@code security.spec.ts} tries them in a browser. */
class CorsIT {
    private static final String SHOP = "https://shop.example";
    private static final String RECORDS = "/api/v1/topics/t/records";

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start(@TempDir Path folder) throws IOException {
        Path users = Files.writeString(folder.resolve("users"), "admin:admin-secret\nann:ann-secret\n");
        node = TestNode.start(NodeOptions.fresh("cors")
                .withProperty("jofka.rest.allowed-origins", "https://Shop.example/, *, null")
                .withProperty("jofka.security.mode", "enforce")
                .withProperty("jofka.security.super-users", "User:admin")
                .withProperty("jofka.security.bootstrap-file", users.toString()));
        send(SHOP, "admin", "POST", "/api/v1/topics", "{\"name\":\"t\"}").orFail();
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static Rest.Answer send(String origin, String user, String method, String path, String body) {
        Map<String, String> headers = new HashMap<>(Map.of("Origin", origin, "Content-Type", "application/json"));
        if (!user.equals("nobody")) {
            byte[] login = (user + ":" + user + "-secret").getBytes(StandardCharsets.UTF_8);
            headers.put("Authorization", "Basic " + Base64.getEncoder().encodeToString(login));
        }
        return node.api().send(method, "/" + path, BodyPublishers.ofString(body), headers);
    }

    private static Rest.Answer preflight(String origin, String headers) {
        return node.api()
                .send(
                        "OPTIONS",
                        "/" + RECORDS,
                        BodyPublishers.noBody(),
                        Map.of(
                                "Origin", origin,
                                "Access-Control-Request-Method", "POST",
                                "Access-Control-Request-Headers", headers));
    }

    private static void isShared(Rest.Answer answer) {
        assertThat(answer.header("Access-Control-Allow-Origin"), is(Optional.of(SHOP)));
        assertThat(answer.header("Access-Control-Allow-Credentials"), is(Optional.empty()));
        assertThat(answer.header("Vary").orElse(""), containsString("Origin"));
    }

    private static List<String> names(Rest.Answer answer, String header) {
        return List.of(answer.header(header).orElse("").toLowerCase(Locale.ROOT).split(", ", -1));
    }

    private static List<String> inDocument(String pattern) throws IOException {
        return Pattern.compile(pattern)
                .matcher(Files.readString(Folders.root().resolve("openapi/openapi.yaml")))
                .results()
                .map(found -> found.group(1).toLowerCase(Locale.ROOT))
                .distinct()
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            200 | admin  | GET   | /api/v1/topics              | ''
            200 | admin  | POST  | /api/v1/topics/t/records    | {"records":[{"value":"a"}]}
            200 | admin  | GET   | /api/v1/topics/t/records    | ''
            200 | admin  | GET   | /subjects                   | ''
            200 | nobody | GET   | /openapi                    | ''
            400 | admin  | POST  | /api/v1/topics/t/records    | {
            401 | nobody | GET   | /api/v1/topics              | ''
            401 | nobody | GET   | /subjects                   | ''
            403 | ann    | POST  | /api/v1/topics/t/records    | {"records":[{"value":"a"}]}
            404 | admin  | GET   | /api/v1/topics/missing      | ''
            404 | admin  | GET   | /subjects/missing/versions  | ''
            404 | admin  | GET   | /missing                    | ''
            405 | admin  | PATCH | /api/v1/topics              | {}
            """)
    void anAllowedOriginCanReadEveryResponse(int status, String user, String method, String path, String body) {
        Rest.Answer answer = send(SHOP, user, method, path, body);
        assertThat(answer.text(), answer.status(), is(status));
        isShared(answer);
    }

    @Test
    void aPageLearnsThatItHasExceededItsQuota() {
        String acl = "{'items':[{'principal':'User:ann','operation':'all','resourceType':'topic',"
                + "'permission':'allow','resourceName':'slow'}]}";
        String quota = "{'user':'ann','limits':{'producer_byte_rate':1}}";
        send(SHOP, "admin", "POST", "/api/v1/topics", "{\"name\":\"slow\"}").orFail();
        send(SHOP, "admin", "POST", "/api/v1/acls", acl.replace('\'', '"')).orFail();
        send(SHOP, "admin", "PATCH", "/api/v1/quotas", quota.replace('\'', '"')).orFail();
        String large = "{\"records\":[{\"value\":\"" + "a".repeat(10_000) + "\"}]}";
        Await.until(Duration.ofMinutes(1), "status 429", () -> {
            Rest.Answer answer = send(SHOP, "ann", "POST", "/api/v1/topics/slow/records", large);
            isShared(answer);
            return answer.status() == 429;
        });
    }

    @Test
    void aPageLearnsWhatTheServerRejectsBeforeRouting() throws IOException {
        try (Socket socket = new Socket(node.rest().getHost(), node.rest().getPort())) {
            socket.setSoTimeout(60_000);
            String request = "POST " + RECORDS + " HTTP/1.1\r\nHost: localhost\r\nOrigin: " + SHOP
                    + "\r\nContent-Length: 9999999999999\r\n\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            List<String> head = new BufferedReader(
                            new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .lines()
                    .takeWhile(line -> !line.isEmpty())
                    .toList();
            assertThat(head.getFirst(), containsString("413"));
            assertThat(head, hasItem("Access-Control-Allow-Origin: " + SHOP));
        }
    }

    @Test
    void aPreflightNeedsNoLoginAndApprovesTheHeadersOfTheApiButNotThoseOfProxies() throws IOException {
        List<String> documented = inDocument("name: ([\\w-]+), in: header");
        assertThat(documented, hasItems("idempotency-key", "last-event-id"));
        String needed = String.join(", ", documented) + ", authorization, content-type, jofka-header-source, ce-id";
        Rest.Answer answer = preflight(SHOP, "forwarded,x-forwarded-for,X-Forwarded-Host," + needed);
        assertThat(answer.status(), is(204));
        isShared(answer);
        assertThat(answer.header("Access-Control-Allow-Headers"), is(Optional.of(needed)));
        assertThat(names(answer, "Access-Control-Allow-Methods"), hasItems("post", "put", "patch", "delete"));
    }

    @Test
    void theResponseHeadersOfTheApiAreExposed() throws IOException {
        List<String> documented = inDocument("([\\w-]+): \\{\\$ref: '#/components/headers/");
        assertThat(documented, hasItems("location", "retry-after"));
        assertThat(
                names(send(SHOP, "admin", "GET", RECORDS, ""), "Access-Control-Expose-Headers"),
                hasItems(documented.toArray(String[]::new)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"https://other.example", "http://shop.example", "https://shop.example:8443", "null", "*"})
    void otherOriginsGetNoCors(String origin) {
        for (Rest.Answer answer :
                List.of(preflight(origin, "authorization"), send(origin, "admin", "GET", RECORDS, ""))) {
            assertThat(
                    answer.headers().keySet().stream()
                            .filter(name -> name.toLowerCase(Locale.ROOT).startsWith("access-control-"))
                            .toList(),
                    empty());
            assertThat(answer.header("Vary"), is(Optional.of("Origin")));
        }
    }
}
