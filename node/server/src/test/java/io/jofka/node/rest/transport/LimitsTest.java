package io.jofka.node.rest.transport;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.helidon.webserver.WebServer;
import io.helidon.webserver.WebServerConfig;
import io.helidon.webserver.http.HttpRouting;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.node.common.MemoryBudget;
import io.jofka.node.kafka.TestNode;
import io.jofka.node.rest.CorsFilter;
import io.jofka.node.rest.FaultHandlers;
import io.jofka.node.rest.ProblemWriter;
import io.jofka.node.rest.RequestIds;
import io.jofka.node.rest.TransportFaults;
import io.jofka.node.sim.SimulatedClock;
import io.jofka.node.sim.SimulatedSeed;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every limit of the listener, at a small value, on a server that is configured as the node's is. The test moves the
 * guard's clock and sweeps.
 */
class LimitsTest {
    private static final int LARGE = 32 << 20;
    private static final int HEAD_MS = 700;

    /** More than {@link #passTimeUntilClosed} passes in short steps. */
    private static final int QUIET_MS = 3_600_000;

    private static final int SHORT_STEP_MS = 100;
    private static final TransportConfig SMALL = small(3_600_000);

    private final SimulatedClock clock = new SimulatedClock();

    private final ConnectionGuard guard = new ConnectionGuard(SMALL, clock, MemoryBudget.ofHeap());
    private final Semaphore admitted = new Semaphore(0);
    private final Semaphore ended = new Semaphore(0);
    private final CountDownLatch release = new CountDownLatch(1);

    @SuppressWarnings("NullAway.Init")
    private WebServer server;

    /** @param idleMs the only limit that the web server measures itself, in real time */
    private static TransportConfig small(int idleMs) {
        return new TransportConfig(100_000, 8, 4, 4_096, 512, HEAD_MS, 700, 1_000, QUIET_MS, idleMs, 16, 16, 100);
    }

    @BeforeEach
    void start() {
        start(SMALL);
    }

    private void start(TransportConfig config) {
        RequestIds ids = new RequestIds(new SimulatedSeed(1));
        ProblemWriter problems = new ProblemWriter(1, ids);
        HttpRouting.Builder routing = HttpRouting.builder()
                .addFilter(guard)
                .get("/hello", (request, response) -> response.send("hello"))
                .get("/wait", this::await)
                .get("/large", (request, response) -> response.send(new byte[LARGE]))
                .get("/stream", this::stream)
                .get("/backup", this::workForHours)
                .post("/upload", this::upload)
                .post("/echo", (request, response) -> {
                    admitted.release();
                    response.send(request.content().as(byte[].class));
                });
        new FaultHandlers(problems, ids).register(routing);
        WebServerConfig.Builder builder = WebServer.builder()
                .address(InetAddress.getLoopbackAddress())
                .port(0)
                .routing(routing);
        new Transport(config, guard, new TransportFaults(problems, ids, new CorsFilter(Set.of())).handlers())
                .harden(builder);
        server = builder.build().start();
    }

    @AfterEach
    void stop() {
        release.countDown();

        server.stop();
    }

    @SuppressWarnings("unused")
    private void await(ServerRequest request, ServerResponse response) throws InterruptedException {
        admitted.release();
        release.await();
        response.send("released");
    }

    private void upload(ServerRequest request, ServerResponse response) throws IOException {
        admitted.release();
        try {
            response.send(request.content().inputStream().readAllBytes());
        } finally {
            ended.release();
        }
    }

    private void pass(long ms) {
        clock.advanceMs(ms);
        guard.sweep();
    }

    /** Takes longer in all than a request may be quiet. */
    private void stream(ServerRequest request, ServerResponse response) throws Exception {
        try (OutputStream out = response.outputStream()) {
            for (int i = 0; i < 10; i++) {
                pass(QUIET_MS / 4);
                out.write(("line " + i + "\n").getBytes(StandardCharsets.US_ASCII));
                out.flush();
            }
        }
    }

    private void workForHours(ServerRequest request, ServerResponse response) {
        String result = ConnectionGuard.withoutTimeLimit(request, () -> {
            pass(3L * QUIET_MS);
            return "saved";
        });
        pass(1);
        response.send(result);
    }

    private Socket connect() throws IOException {
        Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port());
        socket.setSoTimeout(60_000);
        return socket;
    }

    private static void write(Socket socket, String text) throws IOException {
        socket.getOutputStream().write(text.getBytes(StandardCharsets.US_ASCII));
        socket.getOutputStream().flush();
    }

    private static String firstLine(Socket socket) throws IOException {

        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII)).readLine();
    }

    /** Lets time pass in steps, and sends the text before each, until the server closes the connection. */
    private void passTimeUntilClosed(Socket socket, int stepMs, String text) throws IOException {
        socket.setSoTimeout(20);
        for (int step = 0; step < 3_000; step++) {
            try {
                write(socket, text);
                pass(stepMs);
                awaitEnd(socket);
                return;
            } catch (SocketTimeoutException open) {
                // the next step follows
            } catch (SocketException reset) {
                return;
            }
        }
        throw new AssertionError("the connection is still open");
    }

    private static void awaitEnd(Socket socket) throws IOException {
        try {
            socket.getInputStream().transferTo(OutputStream.nullOutputStream());
        } catch (SocketException e) {
            // reset: closed as well
        }
    }

    private HttpResponse<String> send(HttpRequest.Builder request) throws Exception {
        try (HttpClient client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
            return client.send(request.build(), HttpResponse.BodyHandlers.ofString());
        }
    }

    /** The listener closes over what it has not read, and the reset can overtake the answer: then it is asked again. */
    private HttpResponse<String> answered(HttpRequest.Builder request) throws Exception {
        for (int tries = 1; tries < 30; tries++) {
            try {
                return send(request);
            } catch (IOException reset) {
                assertThat("server is up", send(to("/hello")).statusCode(), is(200));
            }
        }
        return send(request);
    }

    private HttpRequest.Builder to(String path) {
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path));
    }

    /** More than the buffers of two sockets take, read at a pace that lasts longer than a request may be quiet. */
    @Test
    void aReaderThatIsSlowButReadsIsNotCut() throws Exception {
        try (Socket socket = new Socket()) {
            socket.setReceiveBufferSize(64 << 10);
            socket.connect(new InetSocketAddress(InetAddress.getLoopbackAddress(), server.port()));
            socket.setSoTimeout(60_000);
            write(socket, "GET /large HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
            byte[] piece = new byte[LARGE / 80];
            long read = 0;
            int got = socket.getInputStream().readNBytes(piece, 0, piece.length);
            while (got > 0) {
                read += got;
                pass(QUIET_MS / 50);
                got = socket.getInputStream().readNBytes(piece, 0, piece.length);
            }
            assertThat(read, greaterThan((long) LARGE));
        }
    }

    @Test
    void aConnectionThatSaysNothingIsClosed() throws IOException {
        try (Socket socket = connect()) {
            passTimeUntilClosed(socket, SHORT_STEP_MS, "");
        }
    }

    @Test
    void headersThatComeBitByBitEndTheConnection() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET /hello HTTP/1.1\r\nHost: localhost\r\nX-Slow: ");
            passTimeUntilClosed(socket, SHORT_STEP_MS, "y");
        }
    }

    @Test
    void alsoTheHeadersOfALaterRequestMustComeSoon() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET /hello HTTP/1.1\r\nHost: localhost\r\n\r\n");
            InputStream in = socket.getInputStream();
            StringBuilder first = new StringBuilder();
            while (first.indexOf("hello") < 0) {
                first.append((char) in.read());
            }
            write(socket, "GET /hello HTTP/1.1\r\nHost: ");
            passTimeUntilClosed(socket, SHORT_STEP_MS, "");
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aBodyThatStopsEndsItsRequestOverHttp2(boolean disconnects) throws Exception {
        try (Socket socket = connect()) {
            write(socket, "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n");
            String settings = "000000040000000000";
            // POST http://a/upload with content-length: 9, and then one byte
            String headers = "000012010400000001" + "8386" + "04072f75706c6f6164" + "010161" + "0f0d0139";
            socket.getOutputStream().write(HexFormat.of().parseHex(settings + headers + "00000100000000000178"));
            admitted.acquire();
            if (disconnects) {
                socket.shutdownOutput();
            }
            boolean hasEnded = false;
            for (int step = 0; step < 3_000 && !hasEnded; step++) {
                pass(disconnects ? 0 : SHORT_STEP_MS);
                hasEnded = ended.tryAcquire(20, TimeUnit.MILLISECONDS);
            }
            assertThat(hasEnded, is(true));
        }
    }

    @Test
    void aBodyThatStopsInTheMiddleEndsTheConnection() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "POST /echo HTTP/1.1\r\nHost: localhost\r\nContent-Length: 100\r\n\r\nhalf");
            assertThat(admitted.tryAcquire(60, TimeUnit.SECONDS), is(true));
            passTimeUntilClosed(socket, SHORT_STEP_MS, "");
        }
    }

    @Test
    void aBodyThatComesByteByByteEndsTheConnection() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "POST /echo HTTP/1.1\r\nHost: localhost\r\nContent-Length: 90000\r\n\r\n");
            assertThat(admitted.tryAcquire(60, TimeUnit.SECONDS), is(true));
            passTimeUntilClosed(socket, SHORT_STEP_MS, "x");
        }
    }

    @Test
    void aChunkSizeThatIsNoNumberIsABadRequest() throws IOException {
        try (Socket socket = connect()) {
            write(socket, "POST /echo HTTP/1.1\r\nHost: localhost\r\nTransfer-Encoding: chunked\r\n\r\nzz\r\nhalf");
            assertThat(firstLine(socket), containsString(" 400 "));
        }
    }

    @Test
    void anIdleConnectionIsKeptForItsTimeAndThenClosed() throws IOException {
        server.stop();
        start(small(1_000));
        long began = System.nanoTime();
        try (Socket socket = connect()) {
            write(socket, "GET /hello HTTP/1.1\r\nHost: localhost\r\n\r\n");
            awaitEnd(socket);
        }
        assertThat(TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began), greaterThan(900L));
    }

    @Test
    void aRequestThatIsQuietForTooLongIsEnded() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET /wait HTTP/1.1\r\nHost: localhost\r\n\r\n");
            assertThat(admitted.tryAcquire(60, TimeUnit.SECONDS), is(true));
            passTimeUntilClosed(socket, QUIET_MS / 4, "");
        }
    }

    @Test
    void lengthyWorkOfTheNodeKeepsItsConnection() throws Exception {
        try (Socket socket = connect()) {
            write(socket, "GET /backup HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n");
            assertThat(
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII),
                    containsString("saved"));
        }
    }

    @Test
    void aStreamThatGoesOnIsNotEnded() throws Exception {
        HttpResponse<String> answer = send(to("/stream").header("Accept", "text/event-stream"));
        assertThat(answer.body(), containsString("line 9"));
    }

    @Test
    void bodiesOverTheLimitAreRefusedDeclaredAndChunked() throws Exception {
        byte[] large = new byte[200_000];
        HttpResponse<String> declared = answered(to("/echo").POST(HttpRequest.BodyPublishers.ofByteArray(large)));
        assertThat(declared.statusCode(), is(413));
        assertThat(declared.body(), containsString("\"BODY_TOO_LARGE\""));
        HttpResponse<String> chunked = answered(to("/echo")
                .POST(HttpRequest.BodyPublishers.ofInputStream(() -> new java.io.ByteArrayInputStream(large))));
        assertThat(chunked.statusCode(), is(413));
        assertThat(chunked.body(), containsString("\"BODY_TOO_LARGE\""));
        HttpResponse<String> fits = send(to("/echo").POST(HttpRequest.BodyPublishers.ofByteArray(new byte[90_000])));
        assertThat(fits.statusCode(), is(200));
    }

    @Test
    void headersOverTheLimitAreRefused() throws Exception {
        HttpResponse<String> answer = send(to("/hello").header("X-Long", "y".repeat(5_000)));
        assertThat(answer.statusCode(), is(431));
        assertThat(send(to("/hello").header("X-Long", "y".repeat(2_000))).statusCode(), is(200));
    }

    @Test
    void moreRequestsAtOnceThanAllowedAreRefusedWithRetryAfter() throws Exception {
        List<Socket> waiting = new ArrayList<>();
        for (int i = 0; i < SMALL.maxConcurrentRequests(); i++) {
            Socket socket = connect();
            write(socket, "GET /wait HTTP/1.1\r\nHost: localhost\r\n\r\n");
            waiting.add(socket);
        }
        assertThat(admitted.tryAcquire(SMALL.maxConcurrentRequests(), 60, TimeUnit.SECONDS), is(true));
        HttpResponse<String> answer = send(to("/hello"));
        assertThat(answer.statusCode(), is(503));
        assertThat(answer.body(), containsString("\"OVERLOADED\""));
        assertThat(answer.headers().firstValue("Retry-After").orElse(""), is("1"));
        for (Socket socket : waiting) {
            socket.close();
        }
    }

    @Test
    void connectionsOverTheLimitWaitUntilOthersAreGone() throws IOException {
        List<Socket> silent = new ArrayList<>();
        for (int i = 0; i < SMALL.maxConnections(); i++) {
            silent.add(connect());
        }
        try (Socket late = connect()) {
            write(late, "GET /hello HTTP/1.1\r\nHost: localhost\r\n\r\n");
            late.setSoTimeout(300);
            String early = "";
            try {
                early = "answered " + late.getInputStream().read();
            } catch (SocketTimeoutException e) {
                early = "waits";
            }
            assertThat(early, is("waits"));
            TestNode.await("the silent connections", () -> guard.watched() == SMALL.maxConnections());
            pass(HEAD_MS + 1);
            late.setSoTimeout(60_000);
            assertThat((char) late.getInputStream().read(), is('H'));
        }
        for (Socket socket : silent) {
            socket.close();
        }
        assertThat(guard.watched(), lessThan(SMALL.maxConnections() + 3));
    }
}
