package io.jofka.node.live;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.matchesPattern;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;

import io.helidon.webserver.WebServer;
import io.helidon.webserver.http.HttpRouting;
import io.jofka.node.groups.rest.member.Http2Caller;
import io.jofka.node.rest.OpenAccess;
import io.jofka.node.sim.AdvancingClock;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EventsTest {
    private static final LiveConfig SMALL = new LiveConfig(100, 64 << 10, 2, 200, 600_000);

    private final AdvancingClock clock = new AdvancingClock();
    private final LivePlane live = new LivePlane(1, clock, SMALL);
    private final WebServer server = WebServer.builder()
            .address(InetAddress.getLoopbackAddress())
            .port(0)
            .routing(routing())
            .build()
            .start();

    private final long base = live.events().lastId();

    private HttpRouting.Builder routing() {
        HttpRouting.Builder routing = HttpRouting.builder().addFilter(OpenAccess.filter());
        live.endpoints().forEach(routing::register);
        return routing;
    }

    @AfterEach
    void stop() {
        server.stop();
    }

    private void publish(int count) {
        for (int i = 0; i < count; i++) {
            live.events().publish("topic.created", "Topic was created", Map.of("number", i));
        }
    }

    @Test
    void aStreamRepeatsWhatIsKeptAndThenFollows() throws Exception {
        publish(5);
        try (Stream stream = new Stream("Last-Event-ID: " + (base + 3) + "\r\n")) {
            assertThat(stream.ids(2), is(List.of(base + 4, base + 5)));
            publish(2);
            assertThat(stream.ids(2), is(List.of(base + 6, base + 7)));
            stream.until(":");
        }
    }

    @Test
    void aStreamThatAsksForWhatIsGoneIsToldHowMuch() throws Exception {
        publish(250);
        try (Stream stream = new Stream("Last-Event-ID: " + (base + 10) + "\r\n")) {
            stream.until("event: lagged");
            assertThat(stream.until("data: "), is("data: {\"missed\":140,\"after\":" + (base + 250) + "}"));
        }
    }

    @Test
    void oneStreamHasSeveralFeedsAndItsIdsResumeAllOfThem() throws Exception {
        String id;
        try (Stream stream = new Stream("/api/v1/live?include=events,flow", "")) {
            stream.until("retry: ");
            publish(2);
            assertThat(stream.until("event: "), is("event: event"));
            id = stream.until("id: ").substring(4);
            assertThat(id, matchesPattern("\\d+\\.0\\.\\d+"));
        }
        try (Stream stream = new Stream("/api/v1/live", "Last-Event-ID: " + id + "\r\n")) {
            assertThat(stream.until("data: "), startsWith("data: {\"id\":" + (base + 2) + ","));
        }
        try (Stream stream = new Stream("/api/v1/live", "Last-Event-ID: 7\r\n")) {
            assertThat(stream.until("HTTP/1.1 "), not(startsWith("HTTP/1.1 200")));
        }
    }

    @Test
    void moreStreamsThanAllowedAreRefusedAndAClosedOneGivesItsPlaceBack() throws Exception {
        Stream first = new Stream("");
        first.until("retry: ");
        try (Stream second = new Stream("")) {
            second.until("retry: ");
            try (Stream third = new Stream("")) {
                assertThat(third.until("HTTP/1.1 ").startsWith("HTTP/1.1 200"), is(false));
            }
        }
        first.close();
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        String status = "";
        while (!status.startsWith("HTTP/1.1 200") && System.nanoTime() < deadline) {
            publish(1);
            try (Stream again = new Stream("")) {
                status = again.until("HTTP/1.1 ");
            }
        }
        assertThat(status, is("HTTP/1.1 200 OK"));
    }

    /** Over HTTP/2, the web server keeps writing to a stream that its reader has closed. */
    @ParameterizedTest
    @ValueSource(strings = {"/api/v1/live", "/api/v1/events"})
    void aReaderOverHttp2ThatIsGoneGivesItsPlaceBack(String path) throws Exception {
        String accept = path.endsWith("live") ? "*/*" : "text/event-stream";
        try (Http2Caller caller = new Http2Caller(server.port())) {
            caller.request(1, "GET", path, new byte[0], "accept", accept);
            assertThat(caller.response(1).status().toString(), is("200"));
            assertThat(live.openStreams(), is(1));
            caller.cancel(1);
            clock.advance(Duration.ofMinutes(6));
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
            while (live.openStreams() > 0 && System.nanoTime() < deadline) {
                TimeUnit.MILLISECONDS.sleep(10);
            }
            assertThat("a comment ends it", live.openStreams(), is(0));
        }
    }

    @Test
    void aReaderThatTakesNothingIsDisconnected() throws Exception {
        try (Stream stream = new Stream("")) {
            stream.until("retry: ");
            long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(30);
            boolean ended = false;
            while (!ended && System.nanoTime() < deadline) {
                for (int i = 0; i < 50; i++) {
                    live.events().publish("log", "x".repeat(1_000), Map.of());
                }
                clock.advance(Duration.ofSeconds(10));
                ended = live.openStreams() == 0;
                TimeUnit.MILLISECONDS.sleep(1);
            }
            assertThat(ended, is(true));
        }
    }

    @Test
    void aStreamEndsCompletelyWhenTheNodeStops() throws Exception {
        try (Stream stream = new Stream("")) {
            stream.until("retry: ");
            live.close();
            assertThat("the last chunk", stream.until("0"), is("0"));
        }
    }

    /** A client on a bare socket, so that nothing reads ahead. */
    private final class Stream implements AutoCloseable {
        private final Socket socket = new Socket();
        private final BufferedReader in;

        Stream(String header) throws IOException {
            this("/api/v1/events", header);
        }

        Stream(String path, String header) throws IOException {
            socket.setReceiveBufferSize(8 << 10);
            socket.connect(new java.net.InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
            socket.setSoTimeout(60_000);
            String request =
                    "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nAccept: text/event-stream\r\n" + header + "\r\n";
            socket.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        }

        String until(String start) throws IOException {
            String line = in.readLine();
            while (line != null && !line.startsWith(start)) {
                line = in.readLine();
            }
            return String.valueOf(line);
        }

        List<Long> ids(int count) throws IOException {
            List<Long> ids = new ArrayList<>();
            while (ids.size() < count) {
                ids.add(Long.parseLong(until("id: ").substring(4)));
            }
            return ids;
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
