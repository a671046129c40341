package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import io.jofka.tests.queues.Receiver;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Reads the committed records of a topic with three partitions, in one of all the ways that there are. */
final class TopicReader {
    static final Duration DEADLINE = Duration.ofSeconds(90);
    private static final Duration POLL = Duration.ofMillis(200);

    enum Way {
        KAFKA,
        SHARE,
        SDK,
        PAGES,
        SEARCH,
        BACKWARDS,
        STREAM,
        TAIL,
        MEMBER,
        QUEUE,
        WEBHOOK
    }

    final Queue<String> keys = new ConcurrentLinkedQueue<>();
    /** The codes that REST has reported. */
    final Queue<String> problems = new ConcurrentLinkedQueue<>();

    private final TestNode node;
    private final Rest api;
    private final String topic;
    private final Way way;
    private final String group;
    private final int count;
    private String cursor = "";

    TopicReader(TestNode node, String topic, Way way, int count) {
        this.node = node;
        this.api = node.api();
        this.topic = topic;
        this.way = way;
        this.group = topic + "-" + way;
        this.count = count;
    }

    /** Returns when it has as many records as expected. */
    void read() {
        switch (way) {
            case KAFKA -> kafka();
            case SHARE -> share();
            case SDK -> sdk();
            case PAGES -> repeat(() -> page(api.get(records("")).json()));
            case SEARCH ->
                repeat(() -> page(api.get(records("&valueContains=x")).json()));
            case BACKWARDS ->
                repeat(() -> page(api.get(records("&order=newest")).json()));
            case STREAM -> repeat(this::stream);
            case TAIL -> tail();
            case MEMBER -> member();
            case QUEUE -> queue();
            case WEBHOOK -> webhook();
        }
    }

    private void repeat(Runnable step) {
        Await.until(DEADLINE, () -> way + " has all records, not " + keys.size(), () -> {
            step.run();
            return keys.size() >= count;
        });
    }

    private String records(String query) {
        return "/topics/" + topic + "/records?" + (cursor.isEmpty() ? "from=earliest" : "cursor=" + cursor) + query;
    }

    /** Takes a page, a problem, a line of a stream or the data of an event. */
    private void page(JsonNode page) {
        keys.addAll(page.findValuesAsText("key"));
        problems.addAll(page.findValuesAsText("code"));
        cursor = page.path("cursor").asText(cursor);
        assertThat(way + " reports a gap", page.path("lagged").size(), is(0));
        if (page.path("atEnd").asBoolean()) {
            assertThat(way + " at the end", keys.size(), is(count));
        }
    }

    private void line(String json) {
        try {
            page(Rest.JSON.readTree(json));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void stream() {
        api.get(records(""), Map.of("Accept", "application/x-ndjson"))
                .text()
                .lines()
                .forEach(this::line);
        assertThat("the stream ends for a reason", keys.size() == count || !problems.isEmpty());
    }

    private void tail() {
        HttpRequest request = HttpRequest.newBuilder(api.uri(records("")))
                .header("Accept", "text/event-stream")
                .build();
        try (HttpClient client = HttpClient.newHttpClient();
                Stream<String> lines = client.sendAsync(request, HttpResponse.BodyHandlers.ofLines())
                        .join()
                        .body()) {
            var data = lines.filter(line -> line.startsWith("data:")).iterator();
            while (keys.size() < count) {
                line(data.next().substring("data:".length()));
            }
        }
    }

    private void member() {
        String path = "/groups/" + group + "/members/m";
        page(api.put(path, json(Map.of("topics", List.of(topic), "autoOffsetReset", "earliest")))
                .orFail()
                .json());
        repeat(() -> page(api.post(path + "/poll", json(Map.of("cursor", cursor, "waitMs", 200)))
                .json()));
    }

    private void createQueue() {
        Map<String, String> configs =
                Map.of("share.auto.offset.reset", "earliest", "share.isolation.level", "read_committed");
        api.put("/queues/" + group, json(Map.of("topics", List.of(topic), "configs", configs)))
                .orFail();
    }

    private void queue() {
        createQueue();
        repeat(() -> {
            JsonNode answer = api.post("/queues/" + group + "/receive", "{\"maxRecords\":100,\"waitMs\":200}")
                    .json();
            page(answer);
            List<Map<String, String>> acks = answer.findValuesAsText("receipt").stream()
                    .map(receipt -> Map.of("receipt", receipt))
                    .toList();
            if (!acks.isEmpty()) {
                Rest.Answer result = api.post("/queues/" + group + "/acknowledge", json(Map.of("acks", acks)));
                // a job whose lock was lost comes again
                if (result.status() != 409) {
                    result.orFail();
                }
            }
        });
    }

    private void webhook() {
        createQueue();
        try (Receiver receiver = new Receiver(post -> {
            line(post.body());
            return 200;
        })) {
            api.put("/queues/" + group + "/push", json(Map.of("url", receiver.url(), "body", "record")))
                    .orFail();
            repeat(() -> {});
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void kafka() {
        Map<String, Object> settings = Map.of(
                "bootstrap.servers", node.kafka(), "isolation.level", "read_committed", "auto.offset.reset", "none");
        try (var consumer = new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(Stream.of(0, 1, 2)
                    .map(partition -> new TopicPartition(topic, partition))
                    .toList());
            consumer.seekToBeginning(List.of());
            repeat(() -> consumer.poll(POLL).forEach(record -> keys.add(record.key())));
        }
    }

    private void share() {
        createQueue();
        Map<String, Object> settings = Map.of("bootstrap.servers", node.kafka(), "group.id", group);
        try (var consumer = new KafkaShareConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of(topic));
            repeat(() -> consumer.poll(POLL).forEach(record -> keys.add(record.key())));
        }
    }

    private void sdk() {
        try (JofkaClient client = JofkaClient.connect("http://" + node.rest().getAuthority());
                var consumer = client.consumer(group, Serde.text(), Serde.text())) {
            consumer.subscribe(topic);
            repeat(() -> consumer.poll(POLL).forEach(record -> keys.add(record.key())));
        }
    }

    private static String json(Map<String, ?> members) {
        return Rest.JSON.valueToTree(members).toString();
    }
}
