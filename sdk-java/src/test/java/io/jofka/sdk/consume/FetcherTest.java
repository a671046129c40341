package io.jofka.sdk.consume;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.http.TopicLeaders;
import io.jofka.sdk.http.Transport;
import io.jofka.sdk.json.Json;
import io.jofka.sdk.metrics.ClientMetrics;
import java.io.IOException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FetcherTest {
    /** A link on which larger answers break off. */
    private static final long PASSES = 1 << 20;

    /** A leader with one record behind such a link. */
    private static final class WeakLink implements Transport {
        @Override
        public HttpResponse exchange(URI node, HttpRequest request) throws IOException {
            byte[] asked = new byte[request.body().remaining()];
            request.body().get(request.body().position(), asked);
            if (!request.path().endsWith("/fetch")) {
                return response("{\"items\":[]}".getBytes(StandardCharsets.UTF_8));
            }
            if (Json.members(asked).get("maxBytes") instanceof Long most && most > PASSES) {
                throw new IOException("the answer broke off");
            }
            BatchBuilder record = new BatchBuilder(Compression.NONE, -1);
            record.append(1, null, ByteBuffer.allocate(20), List.of());
            ByteBuffer batch = record.build(0, 0);
            ByteBuffer part = ByteBuffer.allocate(37 + batch.remaining());
            part.put((byte) 0).putLong(1).putLong(0).putLong(1).putLong(1);
            part.putInt(batch.remaining()).put(batch);
            return response(part.array());
        }

        private static HttpResponse response(byte[] body) {
            return new HttpResponse(200, name -> Optional.empty(), body);
        }

        @Override
        public Streamed open(URI node, HttpRequest request) {
            throw new IllegalStateException("a reader opens no stream");
        }

        @Override
        public void close() {}
    }

    @Test
    void lessIsFetchedAtOnceWhereLargeAnswersBreakOff() throws Exception {
        Nodes nodes = new Nodes(new WeakLink(), List.of(URI.create("http://n")), Duration.ofSeconds(5));
        ReadSettings settings = new ReadSettings(
                4 << 20, 1 << 20, 64 << 20, Duration.ofMillis(500), ReadSettings.Reset.EARLIEST, false, false);
        try (Fetcher reader = new Fetcher(nodes, new TopicLeaders(nodes), settings, ClientMetrics.NONE)) {
            reader.run(buffer -> buffer.add(new PartitionName("t", 0), 0));
            long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
            assertThat(reader.poll(10, end), hasSize(1));
        }
    }

    /** A leader that denies the first fetch, either as a whole or its only part. */
    private record StrictLeader(boolean whole, AtomicInteger fetches, Transport next) implements Transport {
        @Override
        public HttpResponse exchange(URI node, HttpRequest request) throws IOException, InterruptedException {
            if (!request.path().endsWith("/fetch") || fetches.getAndIncrement() > 0) {
                return next.exchange(node, request);
            }
            byte[] problem = "{\"status\":403,\"code\":\"FORBIDDEN\",\"title\":\"Forbidden\",\"detail\":\"no right\"}"
                    .getBytes(StandardCharsets.UTF_8);
            if (whole) {
                return new HttpResponse(403, name -> Optional.empty(), problem);
            }
            ByteBuffer part = ByteBuffer.allocate(37 + problem.length);
            part.put((byte) 1).putLong(-1).putLong(-1).putLong(-1).putLong(-1);
            part.putInt(problem.length).put(problem);
            return WeakLink.response(part.array());
        }

        @Override
        public Streamed open(URI node, HttpRequest request) {
            throw new IllegalStateException("a reader opens no stream");
        }

        @Override
        public void close() {}
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aDenialIsThrownAndReadingGoesOnOnceTheRightIsThere(boolean whole) throws Exception {
        Transport leader = new StrictLeader(whole, new AtomicInteger(), new WeakLink());
        Nodes nodes = new Nodes(leader, List.of(URI.create("http://n")), Duration.ofSeconds(5));
        ReadSettings settings = new ReadSettings(
                1 << 20, 1 << 20, 64 << 20, Duration.ofMillis(500), ReadSettings.Reset.EARLIEST, false, false);
        try (Fetcher reader = new Fetcher(nodes, new TopicLeaders(nodes), settings, ClientMetrics.NONE)) {
            reader.run(buffer -> buffer.add(new PartitionName("t", 0), 0));
            long end = System.nanoTime() + Duration.ofSeconds(20).toNanos();
            ProblemException denied = assertThrows(ProblemException.class, () -> reader.poll(10, end));
            assertThat(denied.is(Fault.FORBIDDEN), is(true));
            assertThat(reader.poll(10, end), hasSize(1));
        }
    }
}
