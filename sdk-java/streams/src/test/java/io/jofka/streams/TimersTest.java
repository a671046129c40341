package io.jofka.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.hasEntry;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Serde;
import io.jofka.streams.engine.Task;
import io.jofka.streams.engine.TaskEnvironment;
import io.jofka.streams.engine.TimeSettings;
import io.jofka.streams.state.FileStore;
import io.jofka.streams.state.HeapStore;
import io.jofka.streams.state.MemoryBudget;
import io.jofka.streams.test.TopologyTest;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows that are woken at a time which changes. */
class TimersTest {
    private static final Topic<String, String> CLICKS = Topic.of("clicks", Serde.text(), Serde.text());
    private static final Topic<String, String> OUT = Topic.of("out", Serde.text(), Serde.text());
    private static final Instant NOON = Instant.parse("2026-01-01T12:00:00Z");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private Path directory;

    /** Each event moves the end of its session. */
    @Test
    void aLongSessionUsesNoMoreMemoryThanAShortOne() {
        Topology topology = new Topology("app");
        topology.stream(CLICKS).window(Window.session(Duration.ofMinutes(30))).count("visits");
        MemoryBudget budget = new MemoryBudget(1 << 20);
        try (FileStore rows = new FileStore(directory, budget)) {
            Task task = new Task(
                    topology.plan(), 0, 1, Map.of("clicks", 1), rows, TimeSettings.DEFAULTS, TaskEnvironment.NONE);
            long before = budget.used();
            byte[] key = "visitor".getBytes(StandardCharsets.UTF_8);
            for (int i = 0; i < 20_000; i++) {
                long timeMs = NOON.toEpochMilli() + i;
                task.add(new ConsumerRecord<>("clicks", 0, i, timeMs, key, key, List.of()));
                task.run(timeMs, 10);
            }
            assertThat(budget.used() - before, lessThan(1000L));
        }
    }

    /** Asks to be woken as many seconds after noon as the last event says; null takes that back. */
    private static final class Alarm implements Processor<String, String, String, String> {
        @Override
        public void process(String value, Scope<String, String, String> scope) {
            scope.keep(value.equals("off") ? null : value);
            scope.wakeAt(value.equals("off") ? Instant.ofEpochMilli(Long.MAX_VALUE) : at(value));
        }

        @Override
        public void wake(Scope<String, String, String> scope) {
            scope.emit(scope.state() + " at "
                    + Duration.between(NOON, scope.time()).toSeconds());
        }
    }

    private static Instant at(String seconds) {
        return NOON.plusSeconds(Long.parseLong(seconds));
    }

    @Test
    void aRowIsWokenOnceAtItsLastTimeHoweverOftenThatHasChanged() {
        Topology topology = new Topology("app");
        topology.stream(CLICKS).process("alarms", Serde.text(), new Alarm()).to(OUT);
        TopologyTest.always(topology, test -> {
            test.at(NOON);
            List.of("20", "30", "10", "40", "25").forEach(time -> test.send(CLICKS, "a", time));
            List.of("20", "off", "30", "50").forEach(time -> test.send(CLICKS, "b", time));
            List.of("50", "20", "off").forEach(time -> test.send(CLICKS, "c", time));
            test.advance(Duration.ofMinutes(2));
            assertThat(test.latest(OUT), hasEntry("a", "25 at 25"));
            assertThat(test.latest(OUT), hasEntry("b", "50 at 50"));
            assertThat(test.latest(OUT).size(), is(2));
        });
    }

    private static Topology clicks(Topic<String, String> topic) {
        Topology topology = new Topology("app");
        topology.stream(topic).window(Window.tumbling(Duration.ofMinutes(1))).count("minutes");
        return topology;
    }

    /** Runs a task with one record and commits. Returns how many records came too late. */
    private static long play(Topology topology, HeapStore rows, String topic, Instant time) {
        Task task =
                new Task(topology.plan(), 0, 1, Map.of(topic, 1), rows, TimeSettings.DEFAULTS, TaskEnvironment.NONE);
        long offset = Math.max(0, task.positions().getOrDefault(topic, 0L));
        task.add(new ConsumerRecord<>(topic, 0, offset, time.toEpochMilli(), new byte[1], new byte[1], List.of()));
        task.run(NOON.toEpochMilli(), 10);
        task.committed(task.prepare(), 1);
        return task.errors().lateCount();
    }

    @Test
    void aStateWhoseNameIsUsedAgainBeginsAtAnyTime() {
        HeapStore rows = new HeapStore();
        assertThat(play(clicks(CLICKS), rows, "clicks", NOON), is(0L));
        Topology without = new Topology("app");
        without.stream(CLICKS).count("count");
        play(without.drop("minutes"), rows, "clicks", NOON);
        Topic<String, String> archive = Topic.of("archive", Serde.text(), Serde.text());
        assertThat(play(clicks(archive).drop("count"), rows, "archive", NOON.minus(Duration.ofDays(9))), is(0L));
    }
}
