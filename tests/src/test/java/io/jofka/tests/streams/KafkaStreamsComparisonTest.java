package io.jofka.tests.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.Serde;
import io.jofka.streams.KeyedStream;
import io.jofka.streams.Result;
import io.jofka.streams.Topic;
import io.jofka.streams.Topology;
import io.jofka.streams.Window;
import io.jofka.streams.test.TopologyTest;
import io.jofka.tests.streams.KafkaProgram.Input;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.apache.kafka.common.serialization.Serdes;
import org.apache.kafka.streams.KeyValue;
import org.apache.kafka.streams.StreamsBuilder;
import org.apache.kafka.streams.kstream.Grouped;
import org.apache.kafka.streams.kstream.JoinWindows;
import org.apache.kafka.streams.kstream.KStream;
import org.apache.kafka.streams.kstream.SessionWindows;
import org.apache.kafka.streams.kstream.StreamJoined;
import org.apache.kafka.streams.kstream.Suppressed;
import org.apache.kafka.streams.kstream.Suppressed.BufferConfig;
import org.apache.kafka.streams.kstream.TimeWindows;
import org.apache.kafka.streams.kstream.Windowed;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The same program, written for both libraries, has the same results for the same random records. */
@Tag("slow")
@Tag("extended")
class KafkaStreamsComparisonTest {
    private static final Topic<String, String> LEFT = Topic.of("left", Serde.text(), Serde.text());
    private static final Topic<String, String> RIGHT = Topic.of("right", Serde.text(), Serde.text());
    private static final Topic<String, String> OUT = Topic.of("out", Serde.text(), Serde.text());
    private static final Topic<String, String> WORDS = Topic.own("words", Serde.text(), Serde.text());
    private static final List<String> ONE = List.of("left");
    private static final List<String> BOTH = List.of("left", "right");
    private static final Grouped<String, String> TEXT = Grouped.with(Serdes.String(), Serdes.String());
    private static final Instant BEGIN = Instant.parse("2026-01-01T00:00:00Z");
    private static final Duration SIZE = Duration.ofSeconds(60);
    private static final Duration GRACE = Duration.ofSeconds(3);

    /** Records whose times go on, but are up to {@code disorder} s out of order. The last one ends all windows. */
    private static List<Input> records(int seed, List<String> topics, int disorder) {
        Random random = new Random(seed);
        List<Input> records = new ArrayList<>();
        for (int i = 0; i < 500; i++) {
            String topic = random.nextInt(3) == 0 ? "right" : "left";
            String value = "w" + random.nextInt(20) + " w" + random.nextInt(20);
            Instant time = BEGIN.plusSeconds(i * 3L + random.nextInt(disorder));
            records.add(new Input(topic, "k" + random.nextInt(12), value, time));
        }
        records.add(new Input("left", "end", "end", BEGIN.plusSeconds(10_000)));
        records.removeIf(record -> !topics.contains(record.topic()));
        return records;
    }

    /** With records that are up to 10 s out of order, which is too late for some. */
    private static void compare(List<String> topics, Consumer<Topology> ours, Consumer<StreamsBuilder> theirs) {
        compare(topics, 10, ours, theirs);
    }

    private static void compare(
            List<String> topics, int disorder, Consumer<Topology> ours, Consumer<StreamsBuilder> theirs) {
        Topology topology = new Topology("comparison");
        ours.accept(topology);
        for (int seed = 1; seed <= 10; seed++) {
            TopologyTest test = TopologyTest.of(topology).partitions(1);
            for (Input record : records(seed, topics, disorder)) {
                Topic<String, String> topic = record.topic().equals("left") ? LEFT : RIGHT;
                test.at(record.time()).send(topic, record.key(), record.value());
            }
            Map<String, String> expected = KafkaProgram.play(theirs, records(seed, topics, disorder));
            assertThat(expected.size(), greaterThan(9));
            Map<String, String> found = test.latest(OUT);
            Map<String, String> unexpected = new TreeMap<>(found);
            unexpected.entrySet().removeAll(expected.entrySet());
            expected.entrySet().removeAll(found.entrySet());
            assertThat("seed " + seed, unexpected, is(expected));
        }
    }

    @Test
    void wordCount() {
        compare(
                ONE,
                topology -> topology.stream(LEFT)
                        .flatMap(line -> List.of(line.split(" ", -1)))
                        .keyBy(WORDS, word -> word)
                        .count("count")
                        .map(String::valueOf)
                        .to(OUT),
                builder -> builder.<String, String>stream("left")
                        .flatMapValues(line -> List.of(line.split(" ", -1)))
                        .groupBy((key, word) -> word)
                        .count()
                        .toStream()
                        .mapValues(String::valueOf)
                        .to("out"));
    }

    @Test
    void joinsOfStreamsAndTables() {
        compare(
                BOTH,
                topology -> topology.stream(LEFT)
                        .join(topology.table(RIGHT), (left, right) -> left + "+" + right)
                        .to(OUT),
                builder -> builder.<String, String>stream("left")
                        .join(builder.<String, String>table("right"), (left, right) -> left + "+" + right)
                        .to("out"));
    }

    @Test
    void joinsOfTables() {
        compare(
                BOTH,
                topology -> topology.table(LEFT)
                        .leftJoin(
                                topology.table(RIGHT).filter(row -> row.contains("1")),
                                (left, right) -> left + "+" + right)
                        .to(OUT),
                builder -> builder.<String, String>table("left")
                        .leftJoin(
                                builder.<String, String>table("right").filter((key, row) -> row.contains("1")),
                                (left, right) -> left + "+" + right)
                        .toStream()
                        .to("out"));
    }

    private static String pair(String left, @Nullable String right) {
        return left + "+" + right;
    }

    /** Kafka Streams gives up waiting at another time, so records are in their order. */
    @Test
    void joinsOfTwoStreams() {
        for (boolean isLeft : List.of(false, true)) {
            compare(
                    BOTH,
                    isLeft ? 1 : 10,
                    topology -> {
                        KeyedStream<String, String> left = topology.stream(LEFT);
                        KeyedStream<String, String> right = topology.stream(RIGHT);
                        Serde<String> text = Serde.text();
                        (isLeft
                                        ? left.leftJoin("pairs", text, right, text, SIZE, (a, b) -> pair(a, b))
                                        : left.join("pairs", text, right, text, SIZE, (a, b) -> pair(a, b)))
                                .to(OUT, value -> value);
                    },
                    builder -> {
                        KStream<String, String> left = builder.stream("left");
                        KStream<String, String> right = builder.stream("right");
                        JoinWindows within = JoinWindows.ofTimeDifferenceWithNoGrace(SIZE);
                        StreamJoined<String, String, String> text =
                                StreamJoined.with(Serdes.String(), Serdes.String(), Serdes.String());
                        (isLeft
                                        ? left.leftJoin(right, (a, b) -> pair(a, b), within, text)
                                        : left.join(right, (a, b) -> pair(a, b), within, text))
                                .selectKey((key, value) -> value)
                                .to("out");
                    });
        }
    }

    /** The key of the other topic that a value names. */
    private static String named(String value) {
        return "k" + Math.floorMod(value.hashCode(), 12);
    }

    @Test
    void joinsWithGlobalTables() {
        compare(
                BOTH,
                topology -> topology.stream(LEFT)
                        .leftJoin(
                                topology.globalTable(RIGHT),
                                KafkaStreamsComparisonTest::named,
                                KafkaStreamsComparisonTest::pair)
                        .to(OUT),
                builder -> builder.<String, String>stream("left")
                        .leftJoin(
                                builder.<String, String>globalTable("right"),
                                (key, value) -> named(value),
                                (left, right) -> pair(left, right))
                        .to("out"));
    }

    @Test
    void joinsOfTablesByForeignKeys() {
        compare(
                BOTH,
                topology -> topology.table(LEFT)
                        .join(
                                "foreign",
                                topology.table(RIGHT),
                                KafkaStreamsComparisonTest::named,
                                Serde.text(),
                                KafkaStreamsComparisonTest::pair)
                        .to(OUT),
                builder -> builder.<String, String>table("left")
                        .join(
                                builder.<String, String>table("right"),
                                (String value) -> named(value),
                                (left, right) -> pair(left, right))
                        .toStream()
                        .to("out"));
    }

    /** Writes each result with key and window as its key. */
    private static void write(KeyedStream<String, Result<String>> results) {
        results.mapWithKey((key, result) -> key + "@" + result.start() + "-" + result.end() + "=" + result.value())
                .to(OUT, text -> text.substring(0, text.indexOf('=')));
    }

    private static void write(KStream<Windowed<String>, String> results) {
        results.map((key, value) -> {
                    String window = key.key() + "@" + key.window().startTime() + "-"
                            + key.window().endTime();
                    return KeyValue.pair(window, window + "=" + value);
                })
                .to("out");
    }

    private static void compareWindows(Window ours, TimeWindows theirs) {
        compare(
                ONE,
                topology ->
                        write(topology.stream(LEFT).window(ours).reduce("all", Serde.text(), (a, b) -> a + "," + b)),
                builder -> write(builder.<String, String>stream("left")
                        .groupByKey(TEXT)
                        .windowedBy(theirs)
                        .reduce((a, b) -> a + "," + b)
                        .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))
                        .toStream()));
    }

    @Test
    void tumblingWindows() {
        compareWindows(Window.tumbling(SIZE).grace(GRACE), TimeWindows.ofSizeAndGrace(SIZE, GRACE));
    }

    @Test
    void sessions() {
        Duration gap = Duration.ofSeconds(40);
        // no event is late: Kafka Streams extends sessions whose final result it has given, and gives them again
        Duration grace = Duration.ofSeconds(15);
        compare(
                ONE,
                topology -> write(topology.stream(LEFT)
                        .window(Window.session(gap).grace(grace))
                        .reduce("all", Serde.text(), (a, b) -> a.length() + b.length() + "")),
                builder -> write(builder.<String, String>stream("left")
                        .groupByKey(TEXT)
                        .windowedBy(SessionWindows.ofInactivityGapAndGrace(gap, grace))
                        .reduce((a, b) -> a.length() + b.length() + "")
                        .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))
                        .toStream()));
    }

    @Test
    void hoppingWindows() {
        Duration every = Duration.ofSeconds(20);
        compare(
                ONE,
                topology -> topology.stream(LEFT)
                        .window(Window.hopping(SIZE, every).grace(GRACE))
                        .count("all")
                        .mapWithKey((key, result) -> key + "@" + result.start() + "=" + result.value())
                        .to(OUT, text -> text.substring(0, text.indexOf('='))),
                builder -> builder.<String, String>stream("left")
                        .groupByKey(TEXT)
                        .windowedBy(TimeWindows.ofSizeAndGrace(SIZE, GRACE).advanceBy(every))
                        .count()
                        .suppress(Suppressed.untilWindowCloses(BufferConfig.unbounded()))
                        .toStream()
                        .map((key, count) -> {
                            String window = key.key() + "@" + key.window().startTime();
                            return KeyValue.pair(window, window + "=" + count);
                        })
                        .to("out"));
    }
}
