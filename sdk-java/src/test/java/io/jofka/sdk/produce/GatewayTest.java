package io.jofka.sdk.produce;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.ProducerRecord;
import io.jofka.sdk.Serde;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.http.HttpResponse;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** A producer behind a gateway that answers in the node's place, before or after it has forwarded the request. */
class GatewayTest {
    private final SimulatedLeader leader = new SimulatedLeader();
    private HttpServer server;
    private volatile @Nullable GatewayError error;
    private volatile boolean isForwarding;
    private volatile int errors;

    @BeforeEach
    void start() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private synchronized void respond(HttpExchange exchange) throws IOException {
        byte[] body = exchange.getRequestBody().readAllBytes();
        String path = exchange.getRequestURI().getPath();
        if (!path.endsWith("/batches")) {
            String known =
                    path.endsWith("/partitions") ? "{\"items\":[{\"leader\":1}]}" : "{\"producerId\":7,\"items\":[]}";
            send(exchange, new HttpResponse(200, name -> Optional.empty(), known.getBytes(StandardCharsets.UTF_8)));
            return;
        }
        GatewayError now = errors > 0 ? error : null;
        HttpResponse told = now == null || isForwarding ? leader.take(ByteBuffer.wrap(body)) : now.response();
        if (now != null) {
            errors--;
            told = now.response();
        }
        send(exchange, told);
    }

    private static void send(HttpExchange exchange, HttpResponse response) throws IOException {
        response.header("Content-Type")
                .filter(type -> !type.isEmpty())
                .ifPresent(type -> exchange.getResponseHeaders().add("Content-Type", type));
        exchange.sendResponseHeaders(response.status(), response.body().length == 0 ? -1 : response.body().length);
        exchange.getResponseBody().write(response.body());
        exchange.close();
    }

    private static byte[] number(int number) {
        return ByteBuffer.allocate(4).putInt(0, number).array();
    }

    private JofkaClient client() {
        return JofkaClient.connect("http://127.0.0.1:" + server.getAddress().getPort());
    }

    private static Stream<Arguments> errors() {
        return GatewayError.all().stream()
                .flatMap(error -> Stream.of(Arguments.of(error, true), Arguments.of(error, false)));
    }

    @ParameterizedTest
    @MethodSource("errors")
    void aRecordIsStoredOnceWhateverAGatewaySaysMeanwhile(GatewayError once, boolean isForwarded) {
        error = once;
        isForwarding = isForwarded;
        errors = 1;
        try (JofkaClient client = client();
                Producer<byte[], byte[]> producer = client.producer(Serde.bytes(), Serde.bytes())) {
            assertThat(producer.send("t", number(1)).join().offset(), is(0L));
            assertThat(producer.send("t", number(2)).join().offset(), is(1L));
        }
        assertThat(leader.log(), contains(1, 2));
    }

    @Test
    void aCallbackThatThrowsDoesNotStopThoseOfLaterRecords() {
        List<Long> offsets = new CopyOnWriteArrayList<>();
        try (JofkaClient client = client();
                Producer<byte[], byte[]> producer = client.producer(Serde.bytes(), Serde.bytes())) {
            for (int i = 1; i <= 3; i++) {
                producer.send(new ProducerRecord<>("t", null, number(i)), (stored, why) -> {
                    offsets.add(Objects.requireNonNull(stored).offset());
                    throw new IllegalStateException("expected by this test");
                });
            }
        }
        assertThat(offsets, contains(0L, 1L, 2L));
    }

    @ParameterizedTest
    @MethodSource("errors")
    void aRecordThatWasGivenUpDoesNotTakeTheNextWithIt(GatewayError always, boolean isForwarded) {
        error = always;
        isForwarding = isForwarded;
        errors = Integer.MAX_VALUE;
        ProducerConfig impatient = new ProducerConfig().deliveryTimeout(Duration.ofMillis(1));
        try (JofkaClient client = client();
                Producer<byte[], byte[]> producer = client.producer(impatient, Serde.bytes(), Serde.bytes())) {
            CompletionException failure = assertThrows(
                    CompletionException.class,
                    () -> producer.send("t", number(1)).join());
            JofkaException why = (JofkaException) Objects.requireNonNull(failure.getCause());
            assertThat(why.isOutcomeUnknown(), is(true));
            errors = 0;
            int before = leader.log().size();
            assertThat(producer.send("t", number(2)).join().offset(), is((long) before));
        }
        assertThat(leader.log(), is(isForwarded ? List.of(1, 2) : List.of(2)));
    }
}
