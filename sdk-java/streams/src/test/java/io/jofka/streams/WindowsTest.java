package io.jofka.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anEmptyMap;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.Serde;
import io.jofka.streams.test.TopologyTest;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class WindowsTest {
    private static final Topic<String, String> CLICKS = Topic.of("clicks", Serde.text(), Serde.text());
    private static final Topic<String, String> BY_PAGE = Topic.own("by-page", Serde.text(), Serde.text());
    private static final Topic<String, String> OUT = Topic.of("out", Serde.text(), Serde.text());
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    private static Instant noon(long seconds) {
        return NOON.plusSeconds(seconds);
    }

    /** Writes what a window gives as "key from-to" and "value", with seconds since noon. */
    private static void write(KeyedStream<String, Result<String>> results) {
        results.mapWithKey((key, result) ->
                        key + " " + seconds(result.start()) + "-" + seconds(result.end()) + "=" + result.value())
                .to(OUT, text -> text.substring(0, text.indexOf('=')));
    }

    private static long seconds(Instant time) {
        return Duration.between(NOON, time).toSeconds();
    }

    private static Map<String, String> results(TopologyTest test) {
        Map<String, String> results = new TreeMap<>();
        test.latest(OUT).forEach((window, text) -> results.put(window, text.substring(text.indexOf('=') + 1)));
        return results;
    }

    private static Topology joining(Window window) {
        Topology topology = new Topology("app");
        write(topology.stream(CLICKS).window(window).reduce("all", Serde.text(), String::concat));
        return topology;
    }

    @Test
    void aWindowGivesOneResultWhenItsTimeIsOver() {
        TopologyTest test = TopologyTest.of(joining(Window.tumbling(Duration.ofMinutes(1))));
        test.at(noon(10)).send(CLICKS, "a", "1").at(noon(59)).send(CLICKS, "a", "2");
        assertThat(test.values(OUT), empty());
        test.at(noon(60)).send(CLICKS, "a", "3");
        assertThat(test.values(OUT), contains("a 0-60=12"));
        // input rests, and time continues
        test.advance(Duration.ofSeconds(62));
        assertThat(test.values(OUT), contains("a 0-60=12", "a 60-120=3"));
        assertThat(test.rows("all"), anEmptyMap());
    }

    @Test
    void lateEventsCountWithinTheGraceAndAreDeadLettersAfterIt() {
        TopologyTest test = TopologyTest.of(
                        joining(Window.tumbling(Duration.ofMinutes(1)).grace(Duration.ofSeconds(10))))
                .partitions(1);
        test.at(noon(10)).send(CLICKS, "a", "1").at(noon(69)).send(CLICKS, "a", "x");
        test.at(noon(50)).send(CLICKS, "a", "2").at(noon(70)).send(CLICKS, "a", "y");
        assertThat(test.values(OUT), contains("a 0-60=12"));
        assertThat(test.errors(), empty());
        test.at(noon(59)).send(CLICKS, "a", "3");
        assertThat(test.errors(), hasSize(1));
        assertThat(test.errors().getFirst().header("jofka-kind"), is("late"));
        assertThat(test.errors().getFirst().header("jofka-step"), is("all"));
    }

    @Test
    void aRecordFromTheFutureClosesNoWindow() {
        Topic<String, String> timed = CLICKS.timed(value -> value.equals("far") ? noon(100_000_000) : NOON);
        Topology topology = new Topology("app");
        write(topology.stream(timed)
                .window(Window.tumbling(Duration.ofMinutes(1)))
                .reduce("all", Serde.text(), String::concat));
        TopologyTest test = TopologyTest.of(topology).partitions(1);
        test.at(NOON).send(CLICKS, "a", "1").send(CLICKS, "a", "far").send(CLICKS, "a", "2");
        assertThat(test.values(OUT), empty());
        assertThat(test.errors(), empty());
        test.advance(Duration.ofSeconds(62));
        assertThat(test.values(OUT), contains("a 0-60=12"));
    }

    @Test
    void windowsOfEveryKindHaveTheirEvents() {
        TopologyTest test = TopologyTest.of(joining(Window.hopping(Duration.ofSeconds(60), Duration.ofSeconds(20))));
        play(test);
        assertThat(
                results(test),
                is(Map.of(
                        "a -40-20",
                        "1",
                        "a -20-40",
                        "12",
                        "a 0-60",
                        "12",
                        "a 20-80",
                        "23",
                        "a 40-100",
                        "3",
                        "a 60-120",
                        "3")));
        test = TopologyTest.of(joining(Window.sliding(Duration.ofSeconds(40))));
        play(test);
        assertThat(results(test), is(Map.of("a -30-10", "1", "a -10-30", "12", "a 30-70", "23")));
        test = TopologyTest.of(joining(Window.session(Duration.ofSeconds(30))));
        play(test);
        assertThat(results(test), is(Map.of("a 10-30", "12", "a 70-70", "3")));
    }

    private static void play(TopologyTest test) {
        test.at(noon(10)).send(CLICKS, "a", "1").at(noon(30)).send(CLICKS, "a", "2");
        test.at(noon(70)).send(CLICKS, "a", "3").advance(Duration.ofMinutes(3));
    }

    @Test
    void aLateEventJoinsTwoSessions() {
        TopologyTest test = TopologyTest.of(
                        joining(Window.session(Duration.ofSeconds(30)).grace(Duration.ofMinutes(1))))
                .partitions(1);
        test.at(noon(0)).send(CLICKS, "a", "1").at(noon(50)).send(CLICKS, "a", "3");
        test.at(noon(25)).send(CLICKS, "a", "2").advance(Duration.ofMinutes(3));
        assertThat(results(test), is(Map.of("a 0-50", "132")));
    }

    /** The results are those of a plain loop, whatever the tasks do, also behind a topic that all of them write. */
    @Test
    @Tag("slow")
    void countsPerMinuteAreExactInEveryOrder() {
        Topology topology = new Topology("app");
        topology.stream(CLICKS)
                .keyBy(BY_PAGE, page -> page)
                .window(Window.tumbling(Duration.ofMinutes(1)).grace(Duration.ofSeconds(5)))
                .count("clicks")
                .mapWithKey((page, count) -> page + " " + seconds(count.start()) + "=" + count.value())
                .to(OUT, text -> text.substring(0, text.indexOf('=')));
        Map<String, String> expected = new TreeMap<>();
        List<Map.Entry<Integer, String>> clicks = new ArrayList<>();
        Random random = new Random(1);
        int time = 0;
        for (int i = 0; i < 60; i++) {
            time += random.nextInt(10);
            String page = "p" + random.nextInt(4);
            clicks.add(Map.entry(time, page));
            expected.merge(page + " " + time / 60 * 60, "1", (a, b) -> Integer.toString(Integer.parseInt(a) + 1));
        }
        TopologyTest.always(topology, test -> {
            clicks.forEach(click -> test.at(noon(click.getKey())).send(CLICKS, null, click.getValue()));
            for (int i = 0; i < 70; i++) {
                test.advance(Duration.ofSeconds(1));
            }
            assertThat(test.errors(), empty());
            assertThat(results(test), is(expected));
        });
    }

    @Test
    void earlyResultsComeBeforeTheFinalOne() {
        Topology topology = new Topology("app");
        topology.stream(CLICKS)
                .window(Window.tumbling(Duration.ofMinutes(1)).early(Duration.ofSeconds(20)))
                .reduce("all", Serde.text(), String::concat)
                .map(result -> result.value() + (result.isFinal() ? "." : ""))
                .to(OUT);
        TopologyTest test = TopologyTest.of(topology).partitions(1);
        test.at(noon(1)).send(CLICKS, "a", "1").at(noon(19)).send(CLICKS, "a", "2");
        assertThat(test.values(OUT), empty());
        test.at(noon(21)).send(CLICKS, "a", "3");
        assertThat(test.values(OUT), contains("12"));
        test.at(noon(41)).send(CLICKS, "b", "x");
        assertThat(test.values(OUT), contains("12", "123"));
        test.advance(Duration.ofMinutes(2));
        assertThat(test.latest(OUT), is(Map.of("a", "123.", "b", "x.")));
        assertThat(test.values(OUT), contains("12", "123", "123.", "x."));
        assertThat(test.rows("all"), anEmptyMap());
        for (Window window : List.of(
                Window.hopping(Duration.ofSeconds(60), Duration.ofSeconds(20)),
                Window.sliding(Duration.ofSeconds(40)),
                Window.session(Duration.ofSeconds(30)))) {
            TopologyTest expected = TopologyTest.of(joining(window));
            TopologyTest found = TopologyTest.of(joining(window.early(Duration.ofSeconds(7))));
            play(expected);
            play(found);
            Map<String, String> all = results(found);
            all.keySet().retainAll(results(expected).keySet());
            assertThat(all, is(results(expected)));
        }
    }

    @Test
    void windowsThatWouldLeaveEventsOutAreRefused() {
        IllegalArgumentException e = assertThrows(
                IllegalArgumentException.class, () -> Window.hopping(Duration.ofSeconds(1), Duration.ofSeconds(2)));
        assertThat(e.getMessage(), containsString("would leave events out"));
    }

    /** Changed rows are sent at the commit, and the time that comes after them must not overtake them. */
    @Test
    void changedRowsThatGoThroughATopicAreNotLate() {
        Topic<String, String> newest = Topic.own("newest", Serde.text(), Serde.text());
        Topology topology = new Topology("app");
        topology.stream(CLICKS).latest("latest", Serde.text()).to(newest);
        write(topology.stream(newest)
                .window(Window.tumbling(Duration.ofSeconds(10)))
                .reduce("all", Serde.text(), String::concat));
        TopologyTest.always(topology, test -> {
            for (int i = 0; i < 4; i++) {
                test.at(noon(20L * i)).send(CLICKS, "k" + i, "x");
            }
            // tasks tell their time once a second
            test.advance(Duration.ofMinutes(1)).advance(Duration.ofSeconds(2)).advance(Duration.ofSeconds(2));
            assertThat(test.errors(), empty());
            assertThat(results(test), is(Map.of("k0 0-10", "x", "k1 20-30", "x", "k2 40-50", "x", "k3 60-70", "x")));
        });
    }
}
