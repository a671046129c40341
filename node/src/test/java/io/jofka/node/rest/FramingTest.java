package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.endsWith;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Where requests and answers begin and end on a connection, read to its end as its caller would. */
class FramingTest {
    private static final String NEW_TOPIC = "{\"name\":\"smuggled\"}";
    private static final String INNER =
            "POST /api/v1/topics HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/json\r\n" + "Content-Length: "
                    + NEW_TOPIC.length() + "\r\n\r\n" + NEW_TOPIC;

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

    /** Everything that the node sends before it closes the connection. */
    private static String raw(String request) throws IOException {
        ByteArrayOutputStream response = new ByteArrayOutputStream();
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), node.server.port())) {
            socket.setSoTimeout(60_000);
            socket.getOutputStream().write(request.getBytes(StandardCharsets.UTF_8));
            socket.getInputStream().transferTo(response);
        } catch (SocketTimeoutException open) {
            throw new AssertionError("The node left the connection open after:\n" + response, open);
        }
        return response.toString(StandardCharsets.UTF_8);
    }

    private static String head(String line, String... headers) {
        return line + "\r\nHost: localhost\r\n" + String.join("", headers) + "\r\n";
    }

    @Test
    void noByteOfARefusedRequestIsARequest() throws IOException {
        String length = "Content-Length: " + INNER.length() + "\r\n";
        String[] rejected = {
            head("POST /api/v1/topics/t/records HTTP/1.1", "Content-Encoding: br\r\n", length),
            head("POST /api/v1/topics/none/records HTTP/1.1", "Expect: 100-continue\r\n", length),
            head("POST /api/v1/topics/none/records HTTP/1.1", "Connection: close\r\n", length),
            head("POST /api/v1/topics/none/records HTTP/1.1", "Connection: keep-alive, Close\r\n", length),
            head("POST /api/v1/topics HTTP/1.1", "Origin: http://evil.example\r\nConnection: close\r\n", length),
            head("POST /api/v1/nothing HTTP/1.1", "Expect: 100-continue\r\n", length),
            head("PUT /api/v1/topics HTTP/1.1", "Expect: 100-continue\r\n", length),
            head("POST /api/v1/topics/none/records HTTP/1.0", length),
            head("GET /health HTTP/1.1", "Connection: close\r\n"),
        };
        for (String request : rejected) {
            String response = raw(request + INNER);
            assertThat(request, response, startsWith("HTTP/1.1 "));
            assertThat(request, response.indexOf("HTTP/1.1", 1), is(-1));
            assertThat(request, node.get("/api/v1/topics/smuggled").statusCode(), is(404));
        }
    }

    @Test
    void aCallerThatIsStillSendingGetsItsRefusal() throws IOException {
        int length = 3 << 20;
        String response = raw(head(
                        "POST /api/v1/topics/none/records HTTP/1.1",
                        "Connection: close\r\nContent-Length: " + length + "\r\n")
                + "x".repeat(length));
        assertThat(response, startsWith("HTTP/1.1 404"));
        assertThat(response, endsWith("}"));
    }

    @Test
    void http10IsAnsweredWithoutChunksAndClosed() throws IOException {
        String topics = raw("GET /api/v1/topics HTTP/1.0\r\n\r\n");
        assertThat(topics, allOf(startsWith("HTTP/1.1 200"), containsString("Connection: close"), endsWith("}")));
        String lines = "{\"value\":1}\n{\"value\":2}\n";
        String stored = raw("POST /api/v1/topics/t/records HTTP/1.0\r\nHost: localhost\r\nExpect: 100-continue\r\n"
                + "Content-Type: application/x-ndjson\r\nContent-Length: " + lines.length() + "\r\n\r\n" + lines);
        assertThat(stored, allOf(startsWith("HTTP/1.1 200"), not(containsString("chunked"))));
        String body = stored.substring(stored.indexOf("\r\n\r\n") + 4);
        assertThat(body, allOf(startsWith("{\"line\":1"), endsWith("}\n")));
        assertThat(body.lines().count(), is(3L));
        String old =
                raw("GET /api/v1/topics/t/records HTTP/1.0\r\nHost: localhost\r\nAccept: application/x-ndjson\r\n\r\n");
        assertThat(old, allOf(not(containsString("chunked")), containsString("\r\n\r\n{\"partition\"")));
    }

    @Test
    void headIsServedWhereverGetIsWithoutABody() throws IOException {
        for (String path : new String[] {
            "/",
            "/health/ready",
            "/metrics",
            "/openapi",
            "/console/",
            "/problems",
            "/api/v1/topics",
            "/api/v1/topics/t",
            "/api/v1/topics/t/records",
            "/api/v1/nothing",
            "/api/v1/events",
            "/openapi/ui/swagger-ui-bundle.js"
        }) {
            String get = raw(head("GET " + path + " HTTP/1.1", "Connection: close\r\n"));
            String response =
                    raw(head("HEAD " + path + " HTTP/1.1") + head("GET /health HTTP/1.1", "Connection: close\r\n"));
            String[] parts = response.split("\r\n\r\n", 2);
            assertThat(path, parts[0].lines().findFirst(), is(get.lines().findFirst()));
            assertThat(path, parts[1], startsWith("HTTP/1.1 200"));
            if (!path.equals("/metrics")) {
                assertThat(path, contentLength(parts[0]), is(contentLength(get)));
            }
        }
    }

    private static String contentLength(String response) {
        return response.lines()
                .filter(line -> line.startsWith("Content-Length"))
                .findFirst()
                .orElse("");
    }

    @Test
    void headOfAStreamEndsWithItsHeaders() throws IOException {
        for (String path : new String[] {"/api/v1/topics/t/records", "/api/v1/events", "/api/v1/live"}) {
            String response =
                    raw(head("HEAD " + path + " HTTP/1.1", "Accept: text/event-stream\r\nConnection: close\r\n"));
            assertThat(response, allOf(containsString("text/event-stream"), endsWith("\r\n\r\n")));
        }
    }

    @Test
    void chunksMayHaveExtensionsAndTrailers() throws IOException {
        String[][] bodies = {
            {"application/json", "{\"records\":[{\"value\":1}]}"},
            {"application/x-ndjson", "{\"value\":1}\n"},
        };
        for (String[] body : bodies) {
            String chunk = Integer.toHexString(body[1].length()) + " ;name=\"a value\"\r\n" + body[1] + "\r\n";
            String response = raw("\r\n"
                    + head(
                            "POST /api/v1/topics/t/records HTTP/1.1",
                            "Connection: close\r\nTransfer-Encoding: chunked\r\nTrailer: X-Sum\r\nContent-Type: "
                                    + body[0] + "\r\n")
                    + chunk + "0;last\r\nX-Sum: 17\r\nX-More: 18\r\n\r\n");
            assertThat(
                    response, allOf(startsWith("HTTP/1.1 200"), containsString("offset"), not(containsString("code"))));
        }
    }

    @Test
    void linesThatWereStoredAreToldWhenTheRestCannotBeRead() throws IOException {
        String response = raw(head(
                        "POST /api/v1/topics/t/records HTTP/1.1",
                        "Transfer-Encoding: chunked\r\nContent-Type: application/x-ndjson\r\n")
                + "c\r\n{\"value\":1}\n\r\nnonsense\r\n");
        assertThat(response, allOf(containsString("{\"line\":1"), containsString("MALFORMED_REQUEST")));
    }

    @Test
    void headersAreReadAsHttpHasThem() throws IOException {
        assertThat(node.post("/api/v1/topics", "{\"name\":\"matched\"}").statusCode(), is(201));
        String tag =
                node.get("/api/v1/topics/matched").headers().firstValue("ETag").orElseThrow();
        String delete = head(
                "DELETE /api/v1/topics/matched HTTP/1.1",
                "If-Match: \"old\"\r\nIf-Match: " + tag + "\r\nConnection: close\r\n");
        assertThat(raw(delete), startsWith("HTTP/1.1 20"));
        String java8 = "text/html, image/gif, image/jpeg, *; q=.2, */*; q=.2";
        assertThat(node.get("/api/v1/topics/t/records", "Accept", java8).statusCode(), is(200));
        String either = "application/json;q=0.1, text/event-stream;q=0";
        assertThat(node.get("/api/v1/events", "Accept", either).statusCode(), is(200));
        String times = node.get("/api/v1/topics/t/partitions/0/records?at=2026-01-01T00:00:00+01:00")
                .body();
        assertThat(times, containsString("\"records\""));
    }

    @Test
    void clientsThatOfferAnUpgradeToHttp2StayWithHttp11() throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            HttpResponse<String> response = client.send(
                    HttpRequest.newBuilder(node.uri("/health")).build(), HttpResponse.BodyHandlers.ofString());
            assertThat(response.version(), is(HttpClient.Version.HTTP_1_1));
        }
    }
}
