package io.jofka.tests.streams;

import io.jofka.sdk.Serde;
import io.jofka.streams.KeyedStream;
import io.jofka.streams.Processor;
import io.jofka.streams.Result;
import io.jofka.streams.Scope;
import io.jofka.streams.Table;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.streams.Window;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Up to four random steps with their input, and the results that plain loops over lists give for them. */
final class RandomTopology {
    private static final long BEGIN_MS = Instant.parse("2026-01-01T10:00:00Z").toEpochMilli();

    record Event(String key, long timeMs, long value) {
        @Override
        public String toString() {
            return key + " " + timeMs + " " + value;
        }
    }

    final Topology topology;
    final Topic<String, Long> in;
    final Topic<String, Long> side;
    /** A table that never gets a row. */
    final Topic<String, Long> empty;

    final Topic<String, String> out;
    final List<Event> inputs;
    final List<Event> sideInputs;
    final List<String> steps = new ArrayList<>();

    private final Random random;
    private KeyedStream<String, Long> stream;
    private @Nullable Table<String, Long> table;
    private List<Event> events;

    RandomTopology(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
        String name = "random-" + seed;
        topology = new Topology(name);
        in = Topic.of(name + "-in", Serde.text(), Serde.int64());
        side = Topic.of(name + "-side", Serde.text(), Serde.int64());
        empty = Topic.of(name + "-empty", Serde.text(), Serde.int64());
        out = Topic.of(name + "-out", Serde.text(), Serde.text());
        inputs = randomEvents(40);
        sideInputs = randomEvents(10);
        events = inputs;
        stream = topology.stream(in);
        for (int step = 0, count = 1 + random.nextInt(4); step < count; step++) {
            addStep("step" + step);
        }
        stamped("stamp").to(out);
    }

    List<String> expected() {
        return events.stream().map(Event::toString).sorted().toList();
    }

    /** Whole seconds, so that events meet the ends of windows and each other. */
    private List<Event> randomEvents(int count) {
        return Stream.generate(() -> new Event(
                        "k" + random.nextInt(3), BEGIN_MS + 1000L * random.nextInt(120), 1 + random.nextInt(9)))
                .limit(count)
                .sorted(Comparator.comparingLong(Event::timeMs))
                .toList();
    }

    private KeyedStream<String, String> stamped(String name) {
        return stream.<Long, String>process(
                name,
                Serde.int64(),
                (value, scope) -> scope.emit(new Event(scope.key(), scope.time().toEpochMilli(), value).toString()));
    }

    private void addStep(String name) {
        long ms = 1000L * (1 + random.nextInt(12));
        Duration time = Duration.ofMillis(ms);
        int kind = random.nextInt(10);
        steps.add(List.of(
                                "tumbling",
                                "hopping",
                                "sliding",
                                "session",
                                "leftJoin",
                                "await",
                                "process",
                                "distinct",
                                "keyBy",
                                "call")
                        .get(kind)
                + " " + ms);
        switch (kind) {
            case 0 -> window(name, Window.tumbling(time), own -> fixed(own, ms, ms));
            case 1 -> window(name, Window.hopping(time.multipliedBy(3), time), own -> fixed(own, 3 * ms, ms));
            case 2 ->
                window(
                        name,
                        Window.sliding(time),
                        own -> own.stream().map(Event::timeMs).distinct().map(end -> sum(own, end - ms, end)));
            case 3 -> window(name, Window.session(time), own -> sessions(own, ms));
            case 4 -> leftJoin(name, ms);
            case 5 -> {
                table = table == null ? topology.table(empty) : table;
                delay(stream.await(name, Serde.int64(), table, time), ms);
            }
            case 6 -> delay(stream.process(name, Serde.text(), new Delay(ms)), ms);
            case 7 -> {
                stream = stamped(name + "-ids")
                        .flatMap(id -> List.of(id, id))
                        .distinct(name, time, id -> id)
                        .map(id -> Long.valueOf(id.substring(id.lastIndexOf(' ') + 1)));
                events = events.stream().distinct().toList();
            }
            case 8 -> {
                stream = stream.keyBy(Topic.own(name, Serde.text(), Serde.int64()), value -> "k" + value % 3);
                events = events.stream()
                        .map(one -> new Event("k" + one.value() % 3, one.timeMs(), one.value()))
                        .toList();
            }
            default -> stream = stream.call(3, value -> value);
        }
    }

    private void delay(KeyedStream<String, Long> delayed, long ms) {
        stream = delayed;
        events = events.stream()
                .map(one -> new Event(one.key(), one.timeMs() + ms, one.value()))
                .toList();
    }

    private void window(String name, Window window, Function<List<Event>, Stream<Event>> ofKey) {
        stream = stream.window(window.grace(Duration.ofSeconds(random.nextInt(3) * 4L)))
                .reduce(name, Serde.int64(), Long::sum)
                .map(Result::value);
        events = events.stream()
                .sorted(Comparator.comparingLong(Event::timeMs))
                .collect(Collectors.groupingBy(Event::key))
                .values()
                .stream()
                .flatMap(ofKey)
                .toList();
    }

    /** The sum of the events of a key between two times, dated at the second. */
    private static Event sum(List<Event> own, long firstMs, long lastMs) {
        return new Event(
                own.getFirst().key(),
                lastMs,
                own.stream()
                        .filter(one -> one.timeMs() >= firstMs && one.timeMs() <= lastMs)
                        .mapToLong(Event::value)
                        .sum());
    }

    private static Stream<Event> fixed(List<Event> own, long sizeMs, long everyMs) {
        return LongStream.iterate(
                        (own.getFirst().timeMs() - sizeMs) / everyMs * everyMs,
                        start -> start <= own.getLast().timeMs(),
                        start -> start + everyMs)
                .mapToObj(start -> sum(own, start, start + sizeMs - 1))
                .filter(result -> result.value() > 0);
    }

    private static Stream<Event> sessions(List<Event> own, long gapMs) {
        List<Event> results = new ArrayList<>();
        long firstMs = own.getFirst().timeMs();
        for (int i = 1; i <= own.size(); i++) {
            if (i == own.size() || own.get(i).timeMs() - own.get(i - 1).timeMs() > gapMs) {
                results.add(sum(own, firstMs, own.get(i - 1).timeMs()));
                firstMs = i == own.size() ? firstMs : own.get(i).timeMs();
            }
        }
        return results.stream();
    }

    private void leftJoin(String name, long ms) {
        stream = stream.leftJoin(
                name,
                Serde.int64(),
                topology.stream(side),
                Serde.int64(),
                Duration.ofMillis(ms),
                (value, other) -> other == null ? value : value + other);
        events = events.stream()
                .flatMap(one -> {
                    List<Event> matches = sideInputs.stream()
                            .filter(other ->
                                    other.key().equals(one.key()) && Math.abs(other.timeMs() - one.timeMs()) <= ms)
                            .map(other -> new Event(
                                    one.key(), Math.max(one.timeMs(), other.timeMs()), one.value() + other.value()))
                            .toList();
                    return matches.isEmpty()
                            ? Stream.of(new Event(one.key(), one.timeMs() + ms + 1, one.value()))
                            : matches.stream();
                })
                .toList();
    }

    /** Emits each value later, with a timer. Its state is lines of due time and value. */
    private record Delay(long ms) implements Processor<String, Long, String, Long> {
        @Override
        public void process(Long value, Scope<String, String, Long> scope) {
            keep(scope, Stream.concat(lines(scope), Stream.of((scope.time().toEpochMilli() + ms) + " " + value)));
        }

        @Override
        public void wake(Scope<String, String, Long> scope) {
            String due = scope.time().toEpochMilli() + " ";
            lines(scope)
                    .filter(line -> line.startsWith(due))
                    .forEach(line -> scope.emit(Long.valueOf(line.substring(due.length()))));
            keep(scope, lines(scope).filter(line -> !line.startsWith(due)));
        }

        private static Stream<String> lines(Scope<String, String, Long> scope) {
            return Objects.requireNonNullElse(scope.state(), "").lines();
        }

        private static void keep(Scope<String, String, Long> scope, Stream<String> lines) {
            String state = lines.sorted().collect(Collectors.joining("\n"));
            scope.keep(state.isEmpty() ? null : state);
            if (!state.isEmpty()) {
                scope.wakeAt(Instant.ofEpochMilli(Long.parseLong(state.substring(0, state.indexOf(' ')))));
            }
        }
    }
}
