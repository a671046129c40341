package io.jofka.tests.streams;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import java.time.Duration;
import java.util.List;

/** Numbers the occurrences of each word, and adds the names of customers to their orders. */
final class WordsAndOrders {
    private WordsAndOrders() {}

    private static Topic<String, String> text(String name) {
        return Topic.of(name, Serde.text(), Serde.text());
    }

    /** The names of all topics begin with that of the application. */
    private static Topology topology(String application) {
        Topology topology = new Topology(application);
        topology.stream(text(application + "-lines"))
                .flatMap(line -> List.of(line.split(" ")))
                .keyBy(Topic.own("by-word", Serde.text(), Serde.text()), word -> word)
                .count("count")
                .changes()
                .map(change -> change.after())
                .to(Topic.of(application + "-numbers", Serde.text(), Serde.int64()));
        // an order is its customer and its number
        topology.stream(text(application + "-orders"))
                .keyBy(
                        Topic.own("by-customer", Serde.text(), Serde.text()),
                        order -> order.substring(0, order.indexOf(' ')))
                .leftJoin(topology.table(text(application + "-customers")), (order, name) -> order + " " + name)
                .to(text(application + "-named-orders"));
        return topology;
    }

    /** Arguments: addresses of nodes, whether each commit is a transaction, and the name of the application. */
    public static void main(String[] args) throws InterruptedException {
        StreamsConfig config =
                new StreamsConfig().exactlyOnce(Boolean.parseBoolean(args[1])).sessionTimeout(Duration.ofSeconds(6));
        try (JofkaClient client = JofkaClient.connect(args[0]);
                Streams app = Streams.start(client, topology(args[2]), config)) {
            app.join();
        }
    }
}
