package io.jofka.sdk.consume;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.HttpResponse;
import io.jofka.sdk.http.Nodes;
import io.jofka.sdk.http.TopicLeaders;
import io.jofka.sdk.http.Transport;
import io.jofka.sdk.json.Json;
import io.jofka.sdk.metrics.ClientMetrics;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import org.junit.jupiter.api.Test;

final class GroupAssignmentTest {
    private static final MemberSettings SETTINGS = new MemberSettings(
            "g",
            "m",
            false,
            List.of("t"),
            "",
            Duration.ofSeconds(45),
            Duration.ofMinutes(5),
            ReadSettings.Reset.EARLIEST,
            Optional.empty());

    /** What the listener and the coordinator were told, in order. */
    private final List<String> told = new CopyOnWriteArrayList<>();

    /** Assigns one partition to the member, and holds its heartbeats back. */
    private final class Coordinator implements Transport {
        @Override
        public HttpResponse exchange(URI node, HttpRequest request) throws InterruptedException {
            if (request.method().equals("DELETE")) {
                told.add("left");
                return response("");
            }
            byte[] body = new byte[request.body().remaining()];
            request.body().get(request.body().position(), body);
            if (Json.members(body).containsKey("waitMs")) {
                new CountDownLatch(1).await();
            }
            return response("{\"memberEpoch\":1,\"assignment\":[{\"topic\":\"t\",\"partitions\":[0]}],"
                    + "\"positions\":[{\"topic\":\"t\",\"partition\":0,\"offset\":5}],\"cursor\":\"c\"}");
        }

        private static HttpResponse response(String body) {
            return new HttpResponse(200, name -> Optional.empty(), body.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public Streamed open(URI node, HttpRequest request) {
            throw new IllegalStateException("a member opens no stream");
        }

        @Override
        public void close() {}
    }

    private class Listener implements AssignmentListener {
        @Override
        public void assigned(Set<PartitionName> partitions) {
            told.add("assigned " + partitions.size());
        }

        @Override
        public void revoked(Set<PartitionName> partitions) {
            told.add("revoked " + partitions.size());
        }

        @Override
        public void lost(Set<PartitionName> partitions) {
            told.add("lost " + partitions.size());
        }
    }

    /** Joins the group and leaves it again. */
    private void visit(AssignmentListener listener) throws InterruptedException {
        Nodes nodes = new Nodes(new Coordinator(), List.of(URI.create("http://n")), Duration.ofSeconds(5));
        ReadSettings reading = new ReadSettings(
                4 << 20, 1 << 20, 64 << 20, Duration.ofMillis(500), ReadSettings.Reset.EARLIEST, false, false);
        try (Fetcher reader = new Fetcher(nodes, new TopicLeaders(nodes), reading, ClientMetrics.NONE)) {
            GroupAssignment group = new GroupAssignment(nodes, reader, SETTINGS, listener, ClientMetrics.NONE);
            while (!group.prepare()) {
                reader.awaitWakeUp(group.waitUntil(
                        System.nanoTime() + Duration.ofMinutes(1).toNanos()));
            }
            group.close();
        }
    }

    @Test
    void partitionsAreRevokedBeforeTheMemberLeaves() throws InterruptedException {
        visit(new Listener());
        assertThat(told, contains("assigned 1", "revoked 1", "left"));
    }

    @Test
    void theMemberLeavesEvenIfItsListenerFails() {
        assertThrows(
                IllegalStateException.class,
                () -> visit(new Listener() {
                    @Override
                    public void revoked(Set<PartitionName> partitions) {
                        throw new IllegalStateException("the database is gone");
                    }
                }));
        assertThat(told, contains("assigned 1", "left"));
    }
}
