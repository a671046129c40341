package io.jofka.tests.groups;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.Rest.Answer;
import java.io.UncheckedIOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A member over REST behind a balancer: each call goes to the next node, and nothing is kept but the cursor. Follows the
 * table in docs/use/rest-consume.md: no answer, 503 or 504, the same call again; 404 or 409, join again.
 */
final class RestConsumer implements AutoCloseable {
    private static final long PAUSE_NANOS = 20_000_000;

    private final List<Rest> nodes;
    private final String address;
    private final String topic;
    private final Progress progress;
    private final Thread thread;
    private final AtomicInteger next = new AtomicInteger();
    private volatile boolean leaving;
    private volatile @Nullable Throwable failure;
    private volatile int assigned;
    private String cursor = "";

    RestConsumer(List<Rest> nodes, String group, String member, String topic, Progress progress) {
        this.nodes = nodes;
        this.address = "/groups/" + group + "/members/" + member;
        this.topic = topic;
        this.progress = progress;
        this.thread = Thread.ofVirtual().name(member).start(this::run);
    }

    private void run() {
        try {
            join();
            while (!leaving) {
                poll();
            }
            ask("POST", "/commit", body());
            ask("DELETE", "", Rest.JSON.createObjectNode());
        } catch (RuntimeException | Error e) {
            failure = e;
        }
    }

    private ObjectNode body() {
        return Rest.JSON.createObjectNode().put("cursor", cursor);
    }

    private void join() {
        ObjectNode spec = Rest.JSON.createObjectNode();
        spec.putArray("topics").add(topic);
        cursor = ask("PUT", "", spec).orFail().json().path("cursor").asText();
    }

    private void poll() {
        Map<String, Long> covered = progress.readBy(address);
        Answer answer = ask("POST", "/poll", body().put("waitMs", 300).put("maxRecords", 200));
        if (answer.status() == 404 || answer.status() == 409) {
            progress.rejoined(answer.problem());
            join();
            return;
        }
        JsonNode page = answer.orFail().json();
        progress.committed(covered);
        Map<String, Long> read = new HashMap<>();
        for (JsonNode record : page.path("records")) {
            String partition = record.path("partition").asText();
            progress.read(partition, record.path("offset").asLong());
            read.merge(partition, record.path("offset").asLong() + 1, Math::max);
        }
        progress.readBy(address, read);
        int partitions = 0;
        for (JsonNode one : page.path("assignment")) {
            partitions += one.path("partitions").size();
        }
        assigned = partitions;
        cursor = page.path("cursor").asText();
    }

    /** The same call at one node after the other until one serves it. */
    private Answer ask(String method, String verb, ObjectNode body) {
        while (true) {
            Rest node = nodes.get(Math.floorMod(next.getAndIncrement(), nodes.size()));
            try {
                Answer answer = node.send(
                        method,
                        address + verb,
                        BodyPublishers.ofString(method.equals("DELETE") ? "" : Rest.text(body)),
                        Map.of("Content-Type", "application/json"));
                if (!answer.unavailable()) {
                    return answer;
                }
                progress.failed(answer.status() + " " + answer.problem());
            } catch (UncheckedIOException gone) {
                progress.failed("no answer");
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    int assigned() {
        Throwable broken = failure;
        if (broken != null) {
            throw new AssertionError(address + " has failed", broken);
        }
        return assigned;
    }

    /** Commits and leaves. */
    @Override
    public void close() {
        leaving = true;
        Await.until(Duration.ofSeconds(60), address + " to end", () -> !thread.isAlive());
        int _ = assigned();
    }
}
