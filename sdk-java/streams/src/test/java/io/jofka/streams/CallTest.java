package io.jofka.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Serde;
import io.jofka.streams.engine.Task;
import io.jofka.streams.engine.TaskEnvironment;
import io.jofka.streams.engine.TimeSettings;
import io.jofka.streams.engine.Workers;
import io.jofka.streams.state.HeapStore;
import io.jofka.streams.test.TopologyTest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class CallTest {
    private static final Topic<String, String> IN = Topic.of("in", Serde.text(), Serde.text());
    private static final Topic<String, String> OUT = Topic.of("out", Serde.text(), Serde.text());
    private static final Topic<String, String> OWN = Topic.own("own", Serde.text(), Serde.text());
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    @Test
    void resultsKeepTheirOrderAndAreCountedOnce() {
        Topology topology = new Topology("app");
        KeyedStream<String, String> all = topology.stream(IN);
        // some events go through a call, others reach the same topic without one
        all.branch(
                        value -> value.startsWith("a"),
                        some -> some.call(3, value -> value + "!")
                                .call(2, value -> value + "?")
                                .to(OWN))
                .to(OWN);
        topology.stream(OWN).reduce("all", Serde.text(), (a, b) -> a + " " + b);
        topology.stream(OWN)
                .keyBy(Topic.own("one", Serde.text(), Serde.text()), value -> "all")
                .count("count");
        TopologyTest.always(topology, test -> {
            for (int i = 0; i < 5; i++) {
                test.send(IN, "x", "a" + i).send(IN, "y", "a" + i).send(IN, "z", "b" + i);
            }
            String called = "a0!? a1!? a2!? a3!? a4!?";
            String direct = "b0 b1 b2 b3 b4";
            assertThat(test.rows("all"), is(Map.of("x", called, "y", called, "z", direct)));
            assertThat(test.rows("count"), is(Map.of("all", 15L)));
        });
    }

    @Test
    void eventsAreNotLateBecauseACallTookLong() {
        Topology topology = new Topology("app");
        topology.stream(IN)
                .call(4, value -> value)
                .window(Window.tumbling(Duration.ofMinutes(1)))
                .reduce("minutes", Serde.text(), String::concat)
                .mapWithKey((key, minute) -> key + minute.start().getEpochSecond() % 3600 / 60 + "=" + minute.value())
                .to(OUT, text -> text.substring(0, text.indexOf('=')));
        TopologyTest.always(topology, test -> {
            for (int i = 0; i < 6; i++) {
                test.at(NOON.plusSeconds(i * 30L)).send(IN, "k", Integer.toString(i));
            }
            test.advance(Duration.ofMinutes(2));
            assertThat(test.errors(), empty());
            assertThat(test.latest(OUT), is(Map.of("k0", "k0=01", "k1", "k1=23", "k2", "k2=45")));
        });
    }

    /** Works that end only when the test says so. */
    private static final class Held implements Workers {
        private final List<Runnable> begun = new ArrayList<>();
        private final List<Runnable> ended = new ArrayList<>();

        @Override
        public void submit(Runnable work) {
            begun.add(work);
        }

        void end(int index) {
            Runnable work = begun.remove(index);
            work.run();
            ended.add(work);
        }

        @Override
        public @Nullable Runnable pollCompleted() {
            return ended.isEmpty() ? null : ended.removeFirst();
        }

        @Override
        public void pause(long ms) {
            throw new IllegalStateException();
        }
    }

    @Test
    void callsAreLimitedAndThoseForOneKeyFollowEachOther() {
        List<String> called = new ArrayList<>();
        Topology topology = new Topology("app");
        topology.stream(IN)
                .call(2, value -> {
                    called.add(value);
                    return value;
                })
                .to(OUT);
        Held held = new Held();
        Task task = new Task(
                topology.plan(),
                0,
                1,
                Map.of("in", 1),
                new HeapStore(),
                TimeSettings.DEFAULTS,
                new TaskEnvironment(held, (topic, key) -> null));
        for (int i = 0; i < 100; i++) {
            String key = i < 3 ? "a" : "b" + i;
            task.add(new ConsumerRecord<>("in", 0, i, 0, bytes(key), bytes(key + i), List.of()));
        }
        task.run(0, 1000);
        assertThat(held.begun, hasSize(2));
        // b3 returns first and waits for the others
        held.end(1);
        task.run(0, 1000);
        assertThat(called, contains("b33"));
        assertThat(task.takeOutputs(), empty());
        assertThat(task.drainCalls(), is(false));
        held.end(0);
        task.run(0, 1000);
        assertThat(called, contains("b33", "a0"));
        assertThat(task.takeOutputs(), hasSize(1));
        while (!task.drainCalls()) {
            assertThat(held.begun.size(), lessThanOrEqualTo(2));
            held.end(held.begun.size() - 1);
        }
        assertThat(called.indexOf("a1") < called.indexOf("a2"), is(true));
        assertThat(task.positions(), is(Map.of("in", (long) called.size())));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void aFunctionThatFailsIsCalledAgainBeforeItsRecordIsAnError() {
        AtomicInteger calls = new AtomicInteger();
        Topology topology = new Topology("app").onError(Errors.deadLetter().retry(2, Duration.ofSeconds(1)));
        topology.stream(IN)
                .call(2, value -> fail("call", value, calls))
                .map(value -> fail("map", value, calls))
                .to(OUT);
        TopologyTest test = TopologyTest.of(topology).partitions(1);
        test.send(IN, "k", "good");
        assertThat(test.values(OUT), contains("good"));
        calls.set(0);
        test.send(IN, "k", "call 2");
        assertThat(test.values(OUT), contains("good", "call 2"));
        calls.set(0);
        test.send(IN, "k", "map 2");
        assertThat(test.values(OUT), contains("good", "call 2", "map 2"));
        assertThat(test.errors(), empty());
        calls.set(0);
        test.send(IN, "k", "call 3");
        calls.set(0);
        test.send(IN, "k", "map 3");
        assertThat(test.errors(), hasSize(2));
        assertThat(test.errors().getFirst().header("jofka-step"), is("call"));
        assertThat(test.errors().getFirst().header("jofka-text"), containsString("attempt 3"));
    }

    /** Fails as often as the value says. */
    private static String fail(String step, String value, AtomicInteger calls) {
        if (value.startsWith(step) && calls.incrementAndGet() <= Integer.parseInt(value.substring(step.length() + 1))) {
            throw new IllegalArgumentException("attempt " + calls.get());
        }
        return value;
    }

    @Test
    void limitsAreChecked() {
        KeyedStream<String, String> in = new Topology("app").stream(IN);
        assertThrows(IllegalArgumentException.class, () -> in.call(0, value -> value));
        Errors errors = Errors.deadLetter();
        IllegalArgumentException e =
                assertThrows(IllegalArgumentException.class, () -> errors.retry(7, Duration.ofSeconds(10)));
        assertThat(e.getMessage(), containsString("for up to a minute, not 7 times"));
    }
}
