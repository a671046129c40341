package io.jofka.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.Serde;
import io.jofka.streams.test.TopologyTest;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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

    /** Lets seconds pass on the clock, without any event. */
    private static void rest(TopologyTest test, Instant from) {
        for (int seconds = 0; seconds < 120; seconds += 15) {
            var _ = test.at(from.plusSeconds(seconds)).values(OUT);
        }
    }

    private static void countMinutes(KeyedStream<String, String> events) {
        events.window(Window.tumbling(Duration.ofMinutes(1)))
                .count("minutes")
                .map(result -> "" + result.value())
                .to(OUT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"alone", "merged", "repartitioned", "repartitioned and merged", "joined"})
    void delayedEventsAreCountedAndIdlePartitionsHoldNothingBack(String shape) {
        Topic<String, String> own = Topic.own("own", Serde.text(), Serde.text());
        KeyedStream<String, String> in = topology.stream(IN);
        countMinutes(
                switch (shape) {
                    case "alone" -> in;
                    case "merged" -> in.merge(topology.stream(OTHER));
                    case "repartitioned" -> in.keyBy(own, _ -> "all");
                    case "repartitioned and merged" ->
                        in.merge(topology.stream(OTHER).keyBy(own, _ -> "all"));
                    default -> in.leftJoin(topology.table(OTHER), (event, _) -> event);
                });
        Instant yesterday = BEGIN.minus(Duration.ofDays(1));
        for (int seed = 1; seed <= 20; seed++) {
            TopologyTest.always(topology, seed, test -> {
                if (shape.equals("joined")) {
                    test.at(BEGIN).send(OTHER, "k", "changed today");
                }
                for (int minute = 0; minute < 3; minute++) {
                    rest(test, BEGIN.plusSeconds(120L * minute));
                    test.at(yesterday.plusSeconds(60L * minute))
                            .send(IN, "k", "a")
                            .send(IN, "k", "b");
                }
                rest(test, BEGIN.plusSeconds(360));
                assertThat(test.errors(), is(empty()));
                assertThat(test.values(OUT), contains("2", "2"));
            });
        }
    }

    @Test
    void aFastTaskDoesNotMakeTheEventsOfOneThatWasIdleLate() {
        countMinutes(topology.stream(IN).keyBy(Topic.own("own", Serde.text(), Serde.text()), _ -> "all"));
        TopologyTest.always(topology, test -> {
            rest(test, BEGIN);
            for (int minute = -10; minute < 0; minute++) {
                test.at(BEGIN.plusSeconds(60L * minute)).send(IN, "key" + minute, "a");
            }
            rest(test, BEGIN.plusSeconds(120));
            assertThat(test.errors(), is(empty()));
            assertThat(test.values(OUT), hasSize(9));
        });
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
