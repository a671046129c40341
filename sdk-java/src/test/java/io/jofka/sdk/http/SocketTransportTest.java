package io.jofka.sdk.http;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.sdk.runtime.Threads;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Exchanges with a server that says exactly what the test tells it. */
class SocketTransportTest {
    private static final String SMALL = "HTTP/1.1 200 OK\r\nContent-Length: 2\r\n\r\nok";

    private final SocketTransport transport = new SocketTransport(Duration.ofSeconds(20), null, () -> "Basic me");
    private final BlockingQueue<String> responses = new LinkedBlockingQueue<>();
    private final BlockingQueue<String> requests = new LinkedBlockingQueue<>();
    private ServerSocket server;
    private Thread acceptor;
    private final AtomicInteger connections = new AtomicInteger();
    private final Semaphore ended = new Semaphore(0);
    private final CountDownLatch rest = new CountDownLatch(1);

    @BeforeEach
    void listen() throws IOException {
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
        acceptor = Threads.virtual("acceptor", this::accept);
        acceptor.start();
    }

    @AfterEach
    void close() throws IOException {
        transport.close();
        server.close();
    }

    private void accept() {
        try {
            while (true) {
                Socket socket = server.accept();
                connections.incrementAndGet();
                Threads.virtualExecutor("test").execute(() -> serve(socket));
            }
        } catch (IOException closed) {
            // the test is over
        }
    }

    /** Answers each request with the next text; an empty one is no answer, and "close" at its end ends the connection. */
    private void serve(Socket socket) {
        try (socket) {
            BufferedReader in =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
            String line = in.readLine();
            while (line != null) {
                StringBuilder head = new StringBuilder();
                while (line != null && !line.isEmpty()) {
                    head.append(line).append('\n');
                    line = in.readLine();
                }
                requests.add(head.toString());
                if (head.indexOf("/slow") >= 0) {
                    trickle(socket);
                    return;
                }
                String response = responses.take();
                socket.getOutputStream()
                        .write(response.replaceFirst("close\\z", "").getBytes(StandardCharsets.ISO_8859_1));
                if (response.endsWith("close")) {
                    return;
                }
                line = in.readLine();
            }
        } catch (IOException | InterruptedException over) {
            // so is the connection
        } finally {
            ended.release();
        }
    }

    /** The first half of an answer, and the second when the test says so. */
    private void trickle(Socket socket) throws IOException, InterruptedException {
        socket.getOutputStream()
                .write("HTTP/1.1 200 OK\r\nContent-Length: 4\r\n\r\nab".getBytes(StandardCharsets.US_ASCII));
        rest.await();
        socket.getOutputStream().write("cd".getBytes(StandardCharsets.US_ASCII));
    }

    private URI address() {
        return URI.create("http://127.0.0.1:" + server.getLocalPort());
    }

    private HttpResponse get(String response) throws IOException, InterruptedException {
        responses.add(response);
        return transport.exchange(address(), HttpRequest.get("/x?y=1").timeout(Duration.ofSeconds(20)));
    }

    private static String text(HttpResponse response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }

    @Test
    void aRejectedLoginCanBeRetriedOnlyAfterOneHasWorked() throws Exception {
        String rejection = "HTTP/1.1 401 Unauthorized\r\nContent-Length: 0\r\n\r\n";

        assertThat(get(rejection).problem().retriable(), is(false));
        get(SMALL);
        assertThat(get(rejection).problem().retriable(), is(true));
    }

    @Test
    void aGatewayWithoutARouteIsAnOutageOnceANodeHasResponded() throws Exception {
        String noRoute = "HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n";

        assertThat(get(noRoute).isOfGateway(), is(true));
        get(SMALL);
        assertThrows(NotSent.class, () -> get(noRoute));
        assertThrows(IOException.class, () -> get(SMALL.replace("OK", "OK\r\nContent-Type: text/html")));
        assertThat(get(noRoute.replace("Found", "Found\r\nJofka-Node: c/1")).status(), is(404));
    }

    @Test
    void aRequestIsNotSentIfItsCredentialsAreNotAvailableAndAProbeNeedsNone() throws Exception {
        HttpRequest request = HttpRequest.get("/").timeout(Duration.ofSeconds(20));
        try (SocketTransport away = new SocketTransport(Duration.ofSeconds(20), null, () -> {
            throw new IllegalStateException("the provider is away");
        })) {
            assertThat(
                    assertThrows(NotSent.class, () -> away.exchange(address(), request))
                            .getMessage(),
                    containsString("provider is away"));
            responses.add(SMALL);
            away.exchange(address(), request.header("Authorization", ""));
        }
        assertThat(requests.take().contains("Authorization"), is(false));
    }

    @Test
    void aConnectionIsUsedAgainUntilAnAnswerEndsIt() throws Exception {
        assertThat(text(get(SMALL)), is("ok"));
        assertThat(text(get(SMALL)), is("ok"));
        assertThat(connections.get(), is(1));
        get("HTTP/1.1 200 OK\r\nConnection: close\r\nContent-Length: 0\r\n\r\n");
        get(SMALL);
        assertThat(connections.get(), is(2));
        assertThat(requests.take(), containsString("GET /x?y=1 HTTP/1.1\nHost: 127.0.0.1:"));
        assertThat(requests.take(), containsString("Authorization: Basic me"));
    }

    @Test
    void bodiesInChunksAndWithoutLengthAreRead() throws Exception {
        HttpResponse chunked = get(
                "HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabc\r\nA;x=1\r\n0123456789\r\n0\r\n\r\n");
        assertThat(text(chunked), is("abc0123456789"));
        assertThat(text(get(SMALL)), is("ok"));
        assertThat("nothing of it was left", connections.get(), is(1));
        HttpResponse interim =
                get("HTTP/1.1 103 Early Hints\r\nLink: x\r\n\r\nHTTP/1.1 204 No Content\r\nX-A:  b \r\n\r\n");
        assertThat(List.of(interim.status(), interim.header("x-a").orElse("")), contains(204, "b"));
    }

    @Test
    void aBrokenAnswerIsNoAnswer() {
        for (String broken : List.of(
                "close",
                "HTTP/1.1 200 OK\r\nclose",
                SMALL.replace("ok", "oclose"),
                "HTTP/1.1 200 OK\r\nContent-Le",
                "nonsense\r\n\r\n")) {
            responses.add(broken);
            IOException failure = assertThrows(
                    IOException.class,
                    () -> transport.exchange(address(), HttpRequest.get("/").timeout(Duration.ofMillis(200))));
            assertThat("the node has seen it", failure instanceof NotSent, is(false));
        }
    }

    @Test
    void aRequestIsNeverRepeated() throws Exception {
        get(SMALL);
        assertThat(assertThrows(IOException.class, () -> get("close")) instanceof NotSent, is(false));
        assertThat(
                get("HTTP/1.1 503 No\r\nRetry-After: 0\r\nContent-Length: 0\r\n\r\n")
                        .status(),
                is(503));
        assertThat(requests.size(), is(3));
    }

    @Test
    void theRejectionOfALargeUploadIsRead() throws Exception {
        HttpRequest.Upload endless = new HttpRequest.Upload() {
            @Override
            public long size() {
                return Long.MAX_VALUE;
            }

            @Override
            public void writeTo(OutputStream out) throws IOException {
                while (true) {
                    out.write(new byte[1000]);
                }
            }
        };
        responses.add("HTTP/1.1 413 Too Large\r\nContent-Length: 2\r\n\r\nnoclose");
        assertThat(
                text(transport.exchange(address(), HttpRequest.of("POST", "/").body("text/plain", endless))), is("no"));
        assertThat(text(get(SMALL)), is("ok"));
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aLongPollEndsWithAnInterruptOrWithTheClient() throws Exception {
        FutureTask<HttpResponse> interrupted = longPoll();
        Thread thread = Thread.startVirtualThread(interrupted);
        requests.take();
        thread.interrupt();
        assertThat(
                assertThrows(ExecutionException.class, interrupted::get).getCause(),
                instanceOf(InterruptedException.class));
        FutureTask<HttpResponse> closed = longPoll();
        Threads.platform("test", closed).start();
        requests.take();
        transport.close();
        assertThat(assertThrows(ExecutionException.class, closed::get).getCause(), instanceOf(SocketException.class));
        assertThrows(IllegalStateException.class, () -> get(SMALL));
    }

    private FutureTask<HttpResponse> longPoll() {
        return new FutureTask<>(
                () -> transport.exchange(address(), HttpRequest.get("/").timeout(Duration.ofDays(1))));
    }

    @Test
    void aPlatformThreadThatWasInterruptedCanStillSendARequest() throws Exception {
        FutureTask<HttpResponse> last = new FutureTask<>(() -> {
            Thread.currentThread().interrupt();
            return get(SMALL);
        });
        Threads.platform("test", last).start();
        assertThat(text(last.get()), is("ok"));
    }

    @Test
    @Timeout(value = 40, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aStreamIsClosedWithoutReadingItToItsEnd() throws Exception {
        responses.add("HTTP/1.1 200 OK\r\nTransfer-Encoding: chunked\r\n\r\n1\r\na\r\n");
        try (InputStream stream =
                transport.open(address(), HttpRequest.get("/").timeout(Duration.ofSeconds(20))).stream()) {
            assertThat(stream.read(), is((int) 'a'));
        }
        ended.acquire();
    }

    @Test
    void theProxyOfTheJvmGetsTheWholeUrl() throws Exception {
        URI node = URI.create("http://node.invalid:8080/jofka");
        responses.add(SMALL);
        try (var _ = new JvmProxy(node, server)) {
            assertThat(text(transport.exchange(node, HttpRequest.get("/x").timeout(Duration.ofSeconds(20)))), is("ok"));
        }
        assertThat(requests.take(), containsString("GET " + node + "/x HTTP/1.1\nHost: node.invalid:8080\n"));
    }

    @Test
    void aNodeWithTlsHasSeenNothing() {
        NotSent told = assertThrows(NotSent.class, () -> get("\u0015\u0003\u0003\u0000\u0002\u0002\n"));
        assertThat(told.getMessage(), containsString("use an address with https://"));
    }

    @Test
    void aNodeThatIsNotThereHasSeenNothing() throws IOException, InterruptedException {
        server.close();
        // the port is open until the thread that accepts has let it go
        acceptor.join();
        assertThrows(
                NotSent.class,
                () -> transport.exchange(address(), HttpRequest.get("/").timeout(Duration.ofSeconds(20))));
    }

    @Test
    void aSilentNodeIsGivenUpInTime() {
        IOException failure = assertThrows(
                IOException.class,
                () -> transport.exchange(address(), HttpRequest.get("/").timeout(Duration.ofMillis(100))));
        assertThat(failure.getMessage(), containsString("no response within 100 ms"));
    }

    @Test
    void aRequestOnAReusedConnectionWaitsForItsWholeTimeout() throws Exception {
        Duration minute = Duration.ofMinutes(1);
        try (SocketTransport shortPauses = new SocketTransport(
                new Dialer(minute, null, InetAddress::getAllByName),
                new SocketTransport.SocketTimeouts(Duration.ofMillis(1), minute, minute),
                () -> "")) {
            responses.add("HTTP/1.1 204 No Content\r\n\r\n");
            shortPauses.exchange(address(), HttpRequest.get("/").timeout(minute));
            IOException failure = assertThrows(
                    IOException.class,
                    () -> shortPauses.exchange(address(), HttpRequest.get("/").timeout(Duration.ofMillis(500))));
            assertThat(failure.getMessage(), is("no response within 500 ms"));
            assertThat(connections.get(), is(1));
        }
    }

    private static SocketTransport transport(Dialer.HostResolver names, Duration stream, Duration idle) {
        return new SocketTransport(
                new Dialer(Duration.ofSeconds(20), null, names),
                new SocketTransport.SocketTimeouts(Duration.ofSeconds(20), stream, idle),
                () -> "");
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void anAnswerThatHasBegunMayTakeLongerThanTheDeadline() throws Exception {
        Duration minute = Duration.ofMinutes(1);
        ScheduledThreadPoolExecutor deadlines = new ScheduledThreadPoolExecutor(1);
        CompletableFuture<Boolean> held = new CompletableFuture<>();
        CompletableFuture<Boolean> begun = new CompletableFuture<>();
        // the deadline is over at once, but cannot act before the answer has begun
        deadlines.execute(() -> {
            held.complete(true);
            begun.join();
        });
        held.get();
        try (SocketTransport late = new SocketTransport(
                new Dialer(minute, null, InetAddress::getAllByName),
                new SocketTransport.SocketTimeouts(minute, minute, minute),
                () -> "",
                deadlines)) {
            FutureTask<HttpResponse> slow = new FutureTask<>(
                    () -> late.exchange(address(), HttpRequest.get("/slow").timeout(Duration.ofMillis(1))));
            Threads.virtualExecutor("test").execute(slow);
            requests.take();
            // the task that closes idle connections stays
            while (deadlines.getQueue().size() > 1 && !Thread.currentThread().isInterrupted()) {
                LockSupport.parkNanos(1_000_000);
            }
            begun.complete(true);
            deadlines.schedule(() -> {}, 2, TimeUnit.MILLISECONDS).get();
            rest.countDown();
            assertThat(text(slow.get()), is("abcd"));
        } finally {
            begun.complete(true);
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void aStreamInWhichNothingIsSaidAnyMoreIsGivenUp() throws Exception {
        try (SocketTransport impatient =
                transport(InetAddress::getAllByName, Duration.ofMillis(50), Duration.ofSeconds(30))) {
            Transport.Streamed open =
                    impatient.open(address(), HttpRequest.get("/slow").timeout(Duration.ofSeconds(20)));
            try (InputStream stream = open.stream()) {
                assertThat(new String(stream.readNBytes(2), StandardCharsets.US_ASCII), is("ab"));
                assertThrows(IOException.class, stream::read);
            }
        }
    }

    @Test
    void allAddressesOfANameAreTried() throws Exception {
        InetAddress dead = InetAddress.getByName("127.0.0.2");
        InetAddress[] both = {dead, InetAddress.getLoopbackAddress()};
        // bound, so that nobody else listens there
        try (Socket reserved = new Socket();
                SocketTransport patient = transport(host -> both, Duration.ofSeconds(30), Duration.ofSeconds(30))) {
            try {
                reserved.bind(new InetSocketAddress(dead, server.getLocalPort()));
            } catch (BindException e) {
                assumeTrue(false, "this system has one loopback address: not tried");
            }
            responses.add(SMALL);
            URI node = URI.create("http://nodes:" + server.getLocalPort());
            assertThat(text(patient.exchange(node, HttpRequest.get("/").timeout(Duration.ofSeconds(20)))), is("ok"));
        }
    }

    @Test
    @Timeout(value = 60, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void connectionsThatNobodyUsesAnyMoreAreClosed() throws Exception {
        try (SocketTransport tidy =
                transport(InetAddress::getAllByName, Duration.ofSeconds(30), Duration.ofMillis(50))) {
            for (int i = 0; i < 3; i++) {
                Threads.virtualExecutor("test").execute(() -> {
                    try {
                        tidy.exchange(address(), HttpRequest.get("/").timeout(Duration.ofSeconds(20)));
                    } catch (IOException | InterruptedException e) {
                        responses.add("close");
                    }
                });
            }
            for (int i = 0; i < 3; i++) {
                requests.take();
            }
            responses.addAll(List.of(SMALL, SMALL, SMALL));
            ended.acquire(3);
        }
    }
}
