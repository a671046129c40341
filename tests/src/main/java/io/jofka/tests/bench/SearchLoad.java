package io.jofka.tests.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import java.net.URLEncoder;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.producer.ProducerRecord;

/** Measures searches in cached topics of 12 partitions, and what they cost producers. */
final class SearchLoad {
    private static final int PARTITIONS = 12;
    private static final int ORDERS = 3_000_000;
    private static final int ORDER_BYTES = 200;
    private static final String TEXT = "valueContains=needle";
    private static final String WHERE =
            "where=" + URLEncoder.encode("value.total > 100 && value.customer == 'needle'", UTF_8);

    private final Figures figures;
    private final NodeProcess node;
    private final Rest api;

    SearchLoad(Figures figures, NodeProcess node) {
        this.figures = figures;
        this.node = node;
        this.api = new Rest(node.rest(), Duration.ofMinutes(2));
    }

    /** One of the orders matches both searches. */
    void fillOrders() {
        api.createTopic("orders", PARTITIONS, TypedLoad.UNFLUSHED);
        String note =
                "leave the parcel with the neighbour, and send an invoice to the address in the account ".repeat(2);
        TypedLoad.produce(node, ORDERS, i -> {
            String start = "{\"id\":" + i + ",\"customer\":\"" + (i == 199 ? "needle" : "customer-" + i % 1000)
                    + "\",\"items\":[{\"sku\":\"a-17\",\"count\":2}],\"total\":" + i % 200 + ".5,\"note\":\"";
            return new ProducerRecord<>(
                    "orders", ((start + note).substring(0, ORDER_BYTES - 2) + "\"}").getBytes(UTF_8));
        });
        Bench.sync();
    }

    void scan() {
        figures.add("jofka", "search_text", "size=200", ORDERS / 1e9 * ORDER_BYTES / cpuSeconds(TEXT), "GB/CPU-s");
        figures.add("jofka", "search_where", "size=200", ORDERS / cpuSeconds(WHERE), "rec/CPU-s");
    }

    private double cpuSeconds(String filter) {
        double before = node.figures().cpuSeconds();
        JsonNode page = api.get("/topics/orders/records?timeoutMs=60000&" + filter)
                .orFail()
                .json();
        if (page.path("records").size() != 1 || !page.path("atEnd").asBoolean()) {
            throw new IllegalStateException("the search has not found the one record: " + page);
        }
        return node.figures().cpuSeconds() - before;
    }

    void produceBesideSearches() {
        for (int searches : List.of(0, 8)) {
            try (Background searchers = new Background()) {
                for (int i = 0; i < searches; i++) {
                    String filter = i % 2 == 0 ? TEXT : WHERE;
                    searchers.start("search-" + i, () -> {
                        while (searchers.running()) {
                            api.get("/topics/orders/records?" + filter).orFail();
                        }
                    });
                }
                BenchTarget target =
                        new BenchTarget(searches + " searches", node, Optional.empty(), 1, Map.of(), Map.of());
                new OpenLoop(figures).run(target, 1_000, 100, 5);
                searchers.finish();
            }
        }
    }

    /** Key and value have 100 bytes together, and all keys are of one length. */
    void fillKeys(int count) {
        api.createTopic("keys", PARTITIONS, TypedLoad.UNFLUSHED);
        byte[] value = new byte[100 - key(0).length()];
        TypedLoad.produce(node, count, i -> new ProducerRecord<>("keys", key(i).getBytes(UTF_8), value));
        Bench.sync();
    }

    private static String key(int number) {
        return "k" + (1_000_000_000L + number);
    }

    void oldestKey(int count) {
        long began = System.nanoTime();
        api.get("/topics/keys/records/latest?timeoutMs=60000&key=" + key(0)).orFail();
        figures.add("jofka", "oldest_key", "records=" + count, (System.nanoTime() - began) / 1e6, "ms");
    }
}
