package io.jofka.node.queues.push;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.common.SystemClock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The endpoint says exactly what the test tells it. For other addresses, the resolver and the sockets are fakes that open no connection. */
@Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class WebhookClientTest {
    private static final int LONG_MS = 3_600_000;
    private static final String OK = "HTTP/1.1 200 OK|Content-Length: 2||ok";

    private final Deque<List<String>> resolutions = new ArrayDeque<>();
    private final List<String> dialed = new CopyOnWriteArrayList<>();
    private final BlockingQueue<String> responses = new LinkedBlockingQueue<>();
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final AtomicInteger connections = new AtomicInteger();
    private final Semaphore ended = new Semaphore(0);
    private final ServerSocket server = new ServerSocket(0, 10, InetAddress.ofLiteral("127.0.0.1"));
    private final WebhookClient client = new WebhookClient(
            Destinations.of("http://127.0.0.1:*", "127.0.0.1/32"),
            new Destinations.Endpoint(false, "127.0.0.1", server.getLocalPort(), "//a%20b?c=+"),
            new SystemClock());

    WebhookClientTest() throws IOException {
        Thread.startVirtualThread(() -> {
            while (!server.isClosed()) {
                serve();
            }
        });
    }

    @AfterEach
    void close() throws IOException {
        client.close();
        server.close();
    }

    /** In a response, | ends a line, $ closes the connection, and what follows * is repeated without end. */
    private void serve() {
        try (Socket socket = server.accept()) {
            connections.incrementAndGet();
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            for (String first = in.readLine(); first != null; first = in.readLine()) {
                requests.add(first + "|"
                        + in.lines().takeWhile(line -> !line.isEmpty()).collect(Collectors.joining("|")));
                String response = responses.take();
                String[] parts = response.replace("|", "\r\n").replace("$", "").split("\\*", -1);
                socket.getOutputStream().write(parts[0].getBytes(StandardCharsets.US_ASCII));
                while (parts.length > 1) {
                    socket.getOutputStream().write(parts[1].getBytes(StandardCharsets.US_ASCII));
                }
                if (response.endsWith("$")) {
                    return;
                }
            }
        } catch (IOException | InterruptedException _) {
            // the connection or the test is over
        } finally {
            ended.release();
        }
    }

    private WebhookResponse post(String response) throws IOException {
        responses.add(response);
        return client.post(Map.of("User-Agent", "Jofka"), ByteBuffer.allocate(0), LONG_MS);
    }

    private String failure(String response) {
        return String.valueOf(
                assertThrows(IOException.class, () -> post(response)).getMessage());
    }

    private WebhookClient faked(Destinations destinations, String host) {
        return new WebhookClient(
                destinations,
                new Destinations.Endpoint(true, host, 443, "/"),
                new SystemDefaultDnsResolver() {
                    @Override
                    public InetAddress[] resolve(String name) {
                        return resolutions.remove().stream()
                                .map(InetAddress::ofLiteral)
                                .toArray(InetAddress[]::new);
                    }
                },
                _ -> new Socket() {
                    @Override
                    public void connect(SocketAddress to, int timeoutMs) throws IOException {
                        InetSocketAddress address = (InetSocketAddress) to;
                        dialed.add(address.getAddress().getHostAddress() + ":" + address.getPort());
                        throw new IOException("refused");
                    }
                },
                new SystemClock());
    }

    private static String failure(WebhookClient client, int timeoutMs) {
        return String.valueOf(
                assertThrows(IOException.class, () -> client.post(Map.of(), ByteBuffer.allocate(0), timeoutMs))
                        .getMessage());
    }

    @Test
    void everyConnectionGoesToAnAddressThatWasJustChecked() {
        resolutions.addAll(List.of(List.of("10.0.0.1", "203.0.113.9", "203.0.113.10"), List.of("192.168.0.1")));
        try (WebhookClient named = faked(Destinations.of("https://hooks.example.com", ""), "hooks.example.com")) {
            assertThat(failure(named, LONG_MS), is("refused"));
            assertThat(
                    "after the name has got another address",
                    failure(named, LONG_MS),
                    containsString(Destinations.NETWORKS));
        }
        assertThat(dialed, containsInAnyOrder("203.0.113.9:443", "203.0.113.10:443"));
    }

    @Test
    void aLiteralAddressIsCheckedToo() {
        for (String host : List.of("127.0.0.1", "[::1]")) {
            resolutions.add(List.of(host));
            try (WebhookClient literal = faked(Destinations.of("https://*", ""), host)) {
                assertThat(failure(literal, LONG_MS), containsString(Destinations.NETWORKS));
            }
        }
        assertThat(dialed, is(empty()));
    }

    @Test
    void aRuleForAllHostsReachesNoPrivateNetwork() {
        resolutions.add(List.of("10.0.0.1", "203.0.113.9"));
        Destinations destinations = Destinations.of("https://*,https://inner.example.com", "10.0.0.0/8");
        assertThat(destinations.problem("https://hooks.example.com/"), is(Optional.empty()));
        try (WebhookClient named = faked(destinations, "hooks.example.com")) {
            assertThat(failure(named, LONG_MS), is("refused"));
        }
        assertThat(dialed, contains("203.0.113.9:443"));
    }

    @Test
    void aConnectionIsKeptOnlyIfTheEndOfTheResponseIsKnown() throws IOException {
        assertThat(post("HTTP/1.1 100 Continue||" + OK), is(new WebhookResponse(200, 0, "")));
        assertThat(
                post("HTTP/1.1 429|Transfer-Encoding: chunked|Retry-After: 3||2|ok|0||"),
                is(new WebhookResponse(429, 3_000, "ok")));
        assertThat(post("HTTP/1.1 200 OK|Content-Length: 99999999999||"), is(new WebhookResponse(200, 0, "")));
        assertThat(connections.get(), is(1));
        assertThat(post("HTTP/1.1 200 OK||").status(), is(200));
        assertThat(post("HTTP/1.1 503 No||busy$"), is(new WebhookResponse(503, 0, "busy")));
        assertThat(connections.get(), is(3));
    }

    @Test
    void aConnectionThatTheEndpointHasClosedIsNotUsed() throws Exception {
        post(OK + "$");
        ended.acquire();
        assertThat(post(OK).status(), is(200));
    }

    @Test
    void aRequestIsSentOnceAndAsItIs() throws IOException {
        assertThat(
                post("HTTP/1.1 307 Elsewhere|Location: /other|Set-Cookie: a=b|Content-Length: 0||")
                        .status(),
                is(307));
        assertThat(
                post("HTTP/1.1 503 No|Content-Encoding: gzip|Content-Length: 3||raw")
                        .body(),
                is("raw"));
        assertThat(failure("$"), containsString("failed to respond"));
        String request = "POST //a%20b?c=+ HTTP/1.1|User-Agent: Jofka|Content-Length: 0|Host: 127.0.0.1:"
                + server.getLocalPort() + "|Connection: keep-alive";
        assertThat(requests, contains(request, request, request));
    }

    @Test
    void whatIsNotHttpIsNotShown() {
        assertThat(failure("SSH-2.0-private|$"), not(containsString("private")));
        assertThat(failure("HTTP/1.1 200 OK|private||$"), not(containsString("private")));
    }

    @Test
    void strayBytesAreNotTakenForTheNextResponse() throws IOException {
        assertThat(post("HTTP/1.1 204 No|Content-Length: 4||null").status(), is(204));
        assertThat(post(OK + OK).status(), is(200));
        assertThat(post("|nullHTTP/1.1 500 No|Content-Length: 0||").status(), is(500));
    }

    @Test
    void theStatusCountsDespiteIrregularHeaders() throws IOException {
        for (String rest : List.of(
                "Content-Length: 2|Content-Length: 2||ok",
                "Content-Length: two||ok",
                "Transfer-Encoding: chunked|Transfer-Encoding: chunked||2|ok|0||",
                "Transfer-Encoding: identity||ok",
                "X-A : b|Content-Length: 0||")) {
            assertThat(rest, post("HTTP/1.1 200 OK|" + rest).status(), is(200));
            assertThat(rest, post("HTTP/1.1 500 No|Content-Length: 0||").status(), is(500));
        }
    }

    @Test
    void allFormsOfDatesAreUnderstood() throws IOException {
        for (String date : List.of(
                "Thu, 01 Jan 2099 00:01:00 GMT", "Thursday, 01-Jan-60 00:01:00 GMT", "Thu Jan  1 00:01:00 2099")) {
            assertThat(
                    date,
                    post("HTTP/1.1 503 No|Content-Length: 0|Retry-After: " + date + "||")
                            .retryAfterMs(),
                    is(86_400_000L));
        }
    }

    @Test
    void anEndpointThatNeverEndsIsCutOff() throws IOException {
        assertThat(failure("HTTP/1.1 200 OK|A: *b"), containsString("limit"));
        assertThat(failure("HTTP/1.1 200 OK|*A: b|"), containsString("count"));
        assertThat(post("HTTP/1.1 500 No||*x").body().length(), is(64 << 10));
        assertThat(post("HTTP/1.1 500 No|Transfer-Encoding: chunked||0|*A: b|").status(), is(500));
    }

    @Test
    void theTimeoutIsForTheWholeExchange() {
        responses.add("*HTTP/1.1 102 Processing||");
        assertThat(failure(client, 100), is("no response in time"));
        assertThat(Thread.currentThread().isInterrupted(), is(false));
    }
}
