package io.jofka.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.Serde;
import io.jofka.streams.test.TopologyTest;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class WatermarksTest {
    private static final Topic<String, String> IN = Topic.of("in", Serde.text(), Serde.text());
    private static final Topic<String, String> OTHER = Topic.of("other", Serde.text(), Serde.text());
    private static final Topic<String, String> OUT = Topic.of("out", Serde.text(), Serde.text());
    private static final Instant BEGIN = Instant.parse("2026-01-01T10:00:00Z");

    private final Topology topology = new Topology("app");

    @Test
    void windowsCloseInALoopOverTwoRepartitionTopics() {
        Topic<String, String> again = Topic.own("again", Serde.text(), Serde.text());
        KeyedStream<String, String> all =
                topology.stream(IN).merge(topology.stream(again)).through(Topic.own("all", Serde.text(), Serde.text()));
        all.filter(value -> value.equals("again")).to(again);
        all.window(Window.tumbling(Duration.ofMinutes(1)))
                .count("minutes")
                .map(result -> "" + result.value())
                .to(OUT);
        TopologyTest.always(
                topology,
                test -> assertThat(
                        test.send(IN, "k", "a").advance(Duration.ofHours(1)).values(OUT), contains("1")));
    }

    @Test
    void aLeftJoinAlsoEmitsAMatchThatArrivesAfterItsUnmatchedResult() {
        topology.stream(IN)
                .leftJoin(
                        "join",
                        Serde.text(),
                        topology.stream(OTHER),
                        Serde.text(),
                        Duration.ofSeconds(10),
                        (left, right) -> left + "+" + right)
                .to(OUT);
        TopologyTest test = TopologyTest.of(topology)
                .at(BEGIN)
                .send(IN, "k", "l")
                .advance(Duration.ofSeconds(13))
                .at(BEGIN.plusSeconds(8))
                .send(OTHER, "k", "r");
        assertThat(test.advance(Duration.ofHours(1)).values(OUT), contains("l+null", "l+r"));
        assertThat(test.rows("join"), is(Map.of()));
    }
}
