package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.jofka.api.fault.Fault;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Addresses, methods, media types, pages for people, and what is refused before any operation. */
class EdgeTest {
    private static final Pattern CONTENT_LENGTH = Pattern.compile("(?i)content-length: (\\d+)");
    private static final String JSON_POST =
            "POST /api/v1/topics HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n";
    private static final ContractCheck CONTRACT = ContractCheck.SHARED;

    @SuppressWarnings("NullAway.Init")
    private static WholeRestNode node;

    @BeforeAll
    static void start() {
        node = new WholeRestNode();
        assertThat(node.post("/api/v1/topics", "{\"name\":\"t\"}").statusCode(), is(201));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static JsonNode problem(int status, String method, String path, String body, String... headers) {
        HttpResponse<String> response = node.send(method, path, body, headers);
        assertThat(method + " " + path + ": " + response.body(), response.statusCode(), is(status));
        assertThat(response.headers().firstValue("Content-Type").orElse(""), is("application/problem+json"));
        try {
            JsonNode problem = new ObjectMapper().readTree(response.body());
            assertThat(problem.path("status").asInt(), is(status));
            assertThat(
                    problem.path("requestId").asText(),
                    is(response.headers().firstValue("X-Request-Id").orElse("")));
            return problem;
        } catch (IOException e) {
            throw new AssertionError(response.body(), e);
        }
    }

    @Test
    void everyPlannedOperationIsAnswered501() {
        for (OpenApiContract.Operation operation : CONTRACT.contract().operations()) {
            if (operation.planned()) {
                String path = operation.path().replaceAll("\\{\\w+}", "7");
                JsonNode problem = problem(501, operation.method(), path, "");
                assertThat(problem.path("detail").asText(), containsString("'" + operation.id() + "'"));
            }
        }
    }

    @Test
    void unknownAddressesAre404AndOtherMethods405WithAllow() {
        for (String path :
                new String[] {"/nothing", "/api", "/api/v1", "/api/v1/nothing", "/api/v1/raft/x", "/health/x"}) {
            assertThat(problem(404, "GET", path, "").path("code").asText(), is("NOT_FOUND"));
        }
        String[][] cases = {
            {"PUT", "/api/v1/topics", "GET, HEAD, POST, OPTIONS"},
            {"POST", "/api/v1/topics/t", "DELETE, GET, HEAD, PATCH, OPTIONS"},
            {"DELETE", "/api/v1/events", "GET, HEAD, OPTIONS"},
            {"POST", "/health", "GET, HEAD, OPTIONS"},
            {"PUT", "/api/v1/groups/g", "DELETE, GET, HEAD, OPTIONS"},
            {"TRACE", "/api/v1/raft/", "GET, HEAD, OPTIONS"},
        };
        for (String[] one : cases) {
            HttpResponse<String> response = node.send(one[0], one[1], "");
            assertThat(one[0] + " " + one[1], response.statusCode(), is(405));
            assertThat(one[1], response.headers().firstValue("Allow").orElse(""), is(one[2]));
            problem(405, one[0], one[1], "");
        }
    }

    @Test
    void mediaTypesThatAreNotSupportedAreToldWhichAre() {
        JsonNode unread = problem(415, "POST", "/api/v1/topics", "<a/>", "Content-Type", "application/xml");
        assertThat(unread.path("supported").toString(), is("[\"application/json\"]"));
        JsonNode unmade = problem(406, "GET", "/api/v1/topics", "", "Accept", "image/png");
        assertThat(unmade.path("supported").toString(), containsString("application/json"));
        problem(406, "GET", "/api/v1/events", "", "Accept", "image/png");
        assertThat(node.get("/api/v1/topics", "Accept", "*/*").statusCode(), is(200));
        assertThat(
                node.get("/api/v1/topics", "Accept", "text/html, application/json;q=0.5")
                        .statusCode(),
                is(200));
    }

    @Test
    void theCatalogueOfProblemsIsServedAsJsonAndAsPages() {
        HttpResponse<String> all = node.get("/problems");
        assertThat(CONTRACT.faults("GET", "/problems", all), empty());
        for (Fault fault : Fault.values()) {
            HttpResponse<String> one = node.get("/problems/" + fault.slug());
            assertThat(CONTRACT.faults("GET", "/problems/" + fault.slug(), one), empty());
            assertThat(one.body(), containsString("\"" + fault + "\""));
        }
        HttpResponse<String> page = node.get("/problems/not-leader", "Accept", "text/html,*/*;q=0.8");
        assertThat(page.headers().firstValue("Content-Type").orElse(""), containsString("text/html"));
        assertThat(
                page.headers().firstValue("Content-Security-Policy").orElse(""), containsString("default-src 'none'"));
        assertThat(problem(404, "GET", "/problems/none", "").path("code").asText(), is("UNKNOWN_PROBLEM"));
    }

    @Test
    void healthMetricsAndPagesAnswer() {
        for (String path : new String[] {"/health", "/health/started", "/health/ready", "/health/live", "/metrics"}) {
            HttpResponse<String> response = node.get(path);
            assertThat(path, response.statusCode(), is(200));
            assertThat(path, CONTRACT.faults("GET", path, response), empty());
        }
        assertThat(node.get("/").body(), containsString("/openapi/ui"));
        HttpResponse<String> page = node.get("/openapi/ui");
        String policy = page.headers().firstValue("Content-Security-Policy").orElse("");
        assertThat(policy, containsString("script-src 'self';"));
        assertThat(page.body(), not(containsString("http")));
        assertThat(node.get("/openapi/ui/swagger-ui-bundle.js").body().length(), greaterThan(1_000_000));
        assertThat(node.get("/openapi/ui/swagger-ui.css").statusCode(), is(200));
        assertThat(node.get("/openapi/ui/start.js").body(), containsString("openapi?format=json"));
        problem(404, "GET", "/openapi/ui/..%2F..%2Fopenapi.yaml", "");
    }

    @Test
    void theDocumentIsServedAsItWasWrittenAndAsJson() throws IOException {
        HttpResponse<String> json = node.get("/openapi?format=json");
        assertThat(json.headers().firstValue("Content-Type").orElse(""), is("application/json"));
        assertThat(new ObjectMapper().readTree(json.body()), is(CONTRACT.document()));
        assertThat(node.get("/openapi", "Accept", "application/json").body(), is(json.body()));
        assertThat(node.get("/openapi").body(), startsWith("openapi: 3.0.3"));
        problem(400, "GET", "/openapi?format=xml", "");
    }

    @Test
    void nodesAndTheQuorumAreDescribed() {
        for (String path : new String[] {
            "/api/v1/nodes",
            "/api/v1/nodes/1",
            "/api/v1/nodes/1/configs",
            "/api/v1/nodes/default/configs",
            "/api/v1/raft"
        }) {
            HttpResponse<String> response = node.get(path);
            assertThat(path + response.body(), response.statusCode(), is(200));
            assertThat(response.body(), CONTRACT.faults("GET", path, response), empty());
        }
        HttpResponse<String> written = node.post("/api/v1/raft/snapshots", "");
        assertThat(written.statusCode(), is(201));
        assertThat(CONTRACT.faults("POST", "/api/v1/raft/snapshots", written), empty());
        assertThat(problem(404, "GET", "/api/v1/nodes/9", "").path("code").asText(), is("UNKNOWN_NODE"));
        problem(400, "GET", "/api/v1/nodes/one", "");
        problem(422, "PATCH", "/api/v1/nodes/1/configs", "{\"configs\":{\"nonsense\":true}}");
    }

    @Test
    void pagesOfOtherSitesCannotUseTheNode() throws IOException {
        problem(403, "POST", "/api/v1/topics", "{}", "Origin", "https://evil.example");
        problem(403, "POST", "/api/v1/topics", "{}", "Origin", "null");
        problem(403, "DELETE", "/api/v1/topics/t", "", "Sec-Fetch-Site", "cross-site");
        String own = "http://127.0.0.1:" + node.server.port();
        problem(422, "POST", "/api/v1/topics", "{}", "Origin", own);
        String proxied = "https://kafka.example.com";
        String[][] told = {
            {"X-Forwarded-Host", "kafka.example.com"},
            {"X-Forwarded-Host", "kafka.example.com:443, inner.example"},
            {"Forwarded", "for=10.0.0.1;host=\"kafka.example.com\";proto=https"},
        };
        for (String[] one : told) {
            String origin = one[1].contains(":443") ? proxied + ":443" : proxied;
            problem(422, "POST", "/api/v1/topics", "{}", "Origin", origin, one[0], one[1]);
        }
        JsonNode rejected =
                problem(403, "POST", "/api/v1/topics", "{}", "Origin", proxied, "X-Forwarded-Host", "other.example");
        assertThat(rejected.path("detail").asText(), containsString("jofka.rest.allowed-origins"));
        String rebound = raw("GET /api/v1/topics HTTP/1.1\r\nHost: evil.example:8080\r\nConnection: close\r\n\r\n");
        assertThat(rebound, containsString("HTTP/1.1 403"));
        assertThat(rebound, containsString("jofka.rest.allowed-hosts"));
        String local = raw("GET /health HTTP/1.1\r\nHost: LocalHost:1\r\nConnection: close\r\n\r\n");
        assertThat(local, containsString("HTTP/1.1 200"));
    }

    @Test
    void whatTheServerRefusesBeforeRoutingIsAProblemToo() throws IOException {
        String[][] cases = {
            {"GET / HTTP/1.1\r\nHost: localhost\r\nX: " + "y".repeat(20_000) + "\r\n\r\n", "HTTP/1.1 431"},
            {JSON_POST + "Content-Encoding: zstd\r\nContent-Length: 2\r\n\r\n{}", "HTTP/1.1 4"},
            {"GET / HTTP/1.1\r\nHost: localhost\r\nBad Header: x\r\n\r\n", "HTTP/1.1 400"},
            {"GET /%zz HTTP/1.1\r\nHost: localhost\r\n\r\n", "HTTP/1.1 400"},
            {"GET / HTTP/1.1\r\n\r\n", "HTTP/1.1 400"},
            {JSON_POST + "Content-Length: 99999999\r\n\r\n", "HTTP/1.1 413"},
        };
        for (String[] one : cases) {
            String response = raw(one[0]);
            assertThat(one[1], response, containsString(one[1]));
            assertThat(response, containsString("application/problem+json"));
            assertThat(response, containsString("\"requestId\""));
            assertThat(response, not(containsString("io.helidon")));
        }
    }

    @Test
    void anAddressBeyondTheLimitEndsTheConnection() throws IOException {
        String response = raw("GET /" + "a".repeat(9_000) + " HTTP/1.1\r\nHost: localhost\r\n\r\n");
        assertThat(response, containsString("HTTP/1.1 414"));
        assertThat(node.get("/health").statusCode(), is(200));
    }

    @Test
    void anAddressBeyondTheLimitIsRejectedInTheFormatOfItsApi() throws IOException {
        String rest = "a".repeat(9_000) + " HTTP/1.1\r\nHost: localhost\r\n\r\n";
        for (String root : List.of("/subjects/", "/consumers/", "/v3/")) {
            String answer = raw("GET " + root + rest);
            assertThat(answer, containsString("{\"error_code\":414,"));
            assertThat(answer, containsString("Content-Type: application/json"));
        }
        assertThat(raw("GET /api/v1/topics/" + rest), containsString("ADDRESS_TOO_LONG"));
    }

    /** The answer to a request on a bare socket; the server leaves closing to the caller. */
    private static String raw(String request) throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.server.port())) {
            socket.setSoTimeout(10_000);
            OutputStream out = socket.getOutputStream();
            out.write(request.getBytes(StandardCharsets.ISO_8859_1));
            out.flush();
            InputStream in = socket.getInputStream();
            ByteArrayOutputStream response = new ByteArrayOutputStream();
            for (int next = in.read(); next >= 0; next = in.read()) {
                response.write(next);
                if (next == '}' || next == '>') {
                    String text = response.toString(StandardCharsets.UTF_8);
                    Matcher length = CONTENT_LENGTH.matcher(text);
                    int body = text.indexOf("\r\n\r\n") + 4;
                    if (length.find() && text.length() - body >= Integer.parseInt(length.group(1))) {
                        return text;
                    }
                }
            }
            return response.toString(StandardCharsets.UTF_8);
        }
    }
}
