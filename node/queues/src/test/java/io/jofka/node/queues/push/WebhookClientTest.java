package io.jofka.node.queues.push;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.node.common.SystemClock;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The resolver and the connector are fakes: no connection is opened. */
class WebhookClientTest implements WebhookClient.Dialer {
    private final Deque<List<String>> resolutions = new ArrayDeque<>();
    private final List<String> dialed = new ArrayList<>();

    @Override
    public List<InetAddress> resolve(String host) {
        return resolutions.remove().stream().map(InetAddress::ofLiteral).toList();
    }

    @Override
    public void connect(Socket socket, InetSocketAddress address, int timeoutMs) throws IOException {
        dialed.add(address.getAddress().getHostAddress() + ":" + address.getPort());
        throw new IOException("refused");
    }

    @Test
    void everyConnectionGoesToAnAddressThatWasJustChecked() {
        resolutions.addAll(List.of(List.of("10.0.0.1", "203.0.113.9", "203.0.113.10"), List.of("192.168.0.1")));
        Destinations.Endpoint endpoint = new Destinations.Endpoint(true, "hooks.example.com", 443, "/");
        try (WebhookClient client = new WebhookClient(
                Destinations.of("https://hooks.example.com", ""), endpoint, this, new SystemClock())) {
            assertThat(failure(client), is("refused"));
            assertThat(
                    "after the name has got another address", failure(client), containsString(Destinations.NETWORKS));
        }
        assertThat(dialed, contains("203.0.113.9:443", "203.0.113.10:443"));
    }

    private static String failure(WebhookClient client) {
        return String.valueOf(
                assertThrows(IOException.class, () -> client.post(Map.of(), ByteBuffer.allocate(0), 1_000))
                        .getMessage());
    }

    private static WebhookResponse read(String response) throws IOException {
        return WebhookResponse.read(
                new ByteArrayInputStream(response.replace("|", "\r\n").getBytes(StandardCharsets.US_ASCII)), 0, true);
    }

    @Test
    void aConnectionIsKeptOnlyIfTheEndOfTheResponseIsKnown() throws IOException {
        assertThat(
                read("HTTP/1.1 100 Continue||HTTP/1.1 200 OK|Content-Length: 2||ok"),
                is(new WebhookResponse(200, 0, true, "")));
        assertThat(
                read("HTTP/1.1 429|Transfer-Encoding: chunked|Retry-After: 3||2|ok|0||"),
                is(new WebhookResponse(429, 3_000, true, "ok")));
        assertThat(
                read("HTTP/1.1 503 No|Retry-After: Thu, 01 Jan 1970 00:01:00 GMT||"),
                is(new WebhookResponse(503, 60_000, false, "")));
        assertThat(read("HTTP/1.1 200 OK|Content-Length: 99999999999||"), is(new WebhookResponse(200, 0, false, "")));
        assertThat(
                assertThrows(IOException.class, () -> read("SSH-2.0-private|")).getMessage(),
                not(containsString("private")));
    }

    @Test
    void strayBytesAndOlderDatesAreUnderstood() throws IOException {
        assertThat(read("HTTP/1.1 204 No|Content-Length: 4||null"), is(new WebhookResponse(204, 0, false, "")));
        assertThat(read("|nullHTTP/1.1 204 No||"), is(new WebhookResponse(204, 0, true, "")));
        for (String date : List.of("Friday, 01-Jan-27 00:01:00 GMT", "Fri Jan  1 00:01:00 2027")) {
            assertThat(read("HTTP/1.1 503 No|Retry-After: " + date + "||").retryAfterMs(), is(86_400_000L));
        }
    }

    @Test
    void aRuleForAllHostsReachesNoPrivateNetwork() {
        resolutions.add(List.of("10.0.0.1", "203.0.113.9"));
        Destinations destinations = Destinations.of("https://*,https://inner.example.com", "10.0.0.0/8");
        assertThat(destinations.problem("https://hooks.example.com/"), is(Optional.empty()));
        try (WebhookClient client = new WebhookClient(
                destinations,
                new Destinations.Endpoint(true, "hooks.example.com", 443, "/"),
                this,
                new SystemClock())) {
            assertThat(failure(client), is("refused"));
        }
        assertThat(dialed, contains("203.0.113.9:443"));
    }
}
