package io.jofka.examples.streams;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.streams.Window;
import java.time.Duration;

/** Puts the pages that a visitor opens together to a visit, which ends after half an hour without another page. Pages come live, so the clock ends the last visit. */
public final class Visits {
    public static final Topic<String, String> PAGES = Topic.of("opened-pages", Serde.text(), Serde.text());
    public static final Topic<String, String> VISITS = Topic.of("visits", Serde.text(), Serde.text());

    private Visits() {}

    public static Topology topology() {
        Topology topology = new Topology("visits-app");
        topology.stream(PAGES)
                .window(Window.session(Duration.ofMinutes(30)))
                .reduce("visits", Serde.text(), (before, page) -> before + " > " + page)
                .map(visit -> visit.start() + " " + visit.value())
                .to(VISITS);
        return topology;
    }

    public static void main(String[] args) throws InterruptedException {
        try (JofkaClient client = JofkaClient.connect(args.length > 0 ? args[0] : "http://localhost:8080");
                Streams app = Streams.start(client, topology(), new StreamsConfig().idle(Duration.ofSeconds(1)))) {
            app.join();
        }
    }
}
