package io.jofka.examples.streams;

import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Serde;
import io.jofka.streams.Streams;
import io.jofka.streams.StreamsConfig;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.streams.Window;
import java.time.Duration;

/** Counts the clicks on each page in every minute. A click's record is the page; those that come late have 10 s. Clicks come live, so the clock ends the last minute. */
public final class ClicksPerMinute {
    public static final Topic<String, String> CLICKS = Topic.of("clicks", Serde.text(), Serde.text());
    public static final Topic<String, String> BY_PAGE = Topic.own("by-page", Serde.text(), Serde.text());
    public static final Topic<String, String> MINUTES = Topic.of("page-minutes", Serde.text(), Serde.text());

    private ClicksPerMinute() {}

    public static Topology topology() {
        Topology topology = new Topology("clicks-per-minute");
        topology.stream(CLICKS)
                .keyBy(BY_PAGE, page -> page)
                .window(Window.tumbling(Duration.ofMinutes(1)).grace(Duration.ofSeconds(10)))
                .count("clicks")
                .map(minute -> minute.start() + " " + minute.value())
                .to(MINUTES);
        return topology;
    }

    public static void main(String[] args) throws InterruptedException {
        try (JofkaClient client = JofkaClient.connect(args.length > 0 ? args[0] : "http://localhost:8080");
                Streams app = Streams.start(client, topology(), new StreamsConfig().idle(Duration.ofSeconds(1)))) {
            app.join();
        }
    }
}
