package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.helidon.webserver.WebServer;
import io.jofka.node.common.SecureRandomSource;
import io.jofka.node.sim.SimulatedClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ShutdownFilterTest {
    private final SimulatedClock clock = new SimulatedClock();
    private final ShutdownFilter filter =
            new ShutdownFilter(new ProblemWriter(1, new RequestIds(new SecureRandomSource())), clock);
    private final Semaphore entered = new Semaphore(0);
    private final CountDownLatch release = new CountDownLatch(1);
    private final HttpClient client =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final WebServer server = WebServer.builder()
            .host("127.0.0.1")
            .port(0)
            .routing(routing -> routing.addFilter(filter)
                    .any("/quick", (_, response) -> response.send("quick"))
                    .error(
                            ProblemException.class,
                            (_, response, rejection) ->
                                    response.send(rejection.problem().fault().name()))
                    .post("/upload", (request, response) -> {
                        entered.release();
                        response.send(
                                "stored " + request.content().inputStream().readAllBytes().length);
                    })
                    .post("/slow/{name}", (_, response) -> {
                        entered.release();
                        release.await();
                        response.send("stored");
                    }))
            .build()
            .start();

    @AfterEach
    void stop() {
        release.countDown();
        client.close();
        server.stop();
    }

    @Test
    void aRunningWriteIsAnsweredAndLaterOnesAreRejected() throws InterruptedException {
        CompletableFuture<HttpResponse<String>> running = send("POST", "/slow/records");
        entered.acquire();
        CompletableFuture<Void> drained = CompletableFuture.runAsync(filter::drain, Thread::startVirtualThread);
        HttpResponse<String> late;
        do {
            late = send("POST", "/quick").join();
        } while (late.statusCode() == 200);
        assertThat(late.body(), containsString("SHUTTING_DOWN"));
        assertThat(late.headers().firstValue("Connection").orElse(""), is("close"));
        clock.advanceMs(1_000);
        assertThat(send("GET", "/quick").join().body(), is("quick"));
        assertThat(drained.isDone(), is(false));

        release.countDown();
        assertThat(running.join().body(), is("stored"));
        clock.advanceMs(5_000);
        drained.join();
    }

    @Test
    void aBodyThatEndsTooLateForAnAnswerIsRejected() throws IOException, InterruptedException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), server.port())) {
            socket.getOutputStream()
                    .write("POST /upload HTTP/1.1\r\nHost: x\r\nContent-Length: 2\r\n\r\na"
                            .getBytes(StandardCharsets.US_ASCII));
            entered.acquire();
            CompletableFuture<Void> drained = CompletableFuture.runAsync(filter::drain, Thread::startVirtualThread);
            while (send("POST", "/quick").join().statusCode() == 200) {
                Thread.onSpinWait();
            }
            clock.advanceMs(4_500);
            socket.getOutputStream().write('b');
            socket.shutdownOutput();
            assertThat(
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII),
                    containsString("SHUTTING_DOWN"));
            clock.advanceMs(5_000);
            drained.join();
        }
    }

    @Test
    void aLongPollDoesNotDelayTheStop() throws InterruptedException {
        CompletableFuture<HttpResponse<String>> poll = send("POST", "/slow/poll");
        entered.acquire();
        filter.drain();
        assertThat(poll.isDone(), is(false));
    }

    @Test
    void aTopicOfTheRestProxyThatIsNamedLikeALongPollGetsNoLateWrites() {
        filter.drain();
        assertThat(send("POST", "/topics/poll").join().statusCode(), is(503));
    }

    private CompletableFuture<HttpResponse<String>> send(String method, String path) {
        return client.sendAsync(
                HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + server.port() + path))
                        .method(method, HttpRequest.BodyPublishers.noBody())
                        .build(),
                HttpResponse.BodyHandlers.ofString());
    }
}
