package io.jofka.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.aMapWithSize;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasEntry;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Serde;
import io.jofka.streams.engine.TaskFailure;
import io.jofka.streams.test.TopologyTest;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class PipelineTest {
    private static final Topic<String, String> IN = Topic.of("in", Serde.text(), Serde.text());
    private static final Topic<String, String> OUT = Topic.of("out", Serde.text(), Serde.text());
    private static final Topic<String, String> OTHER = Topic.of("other", Serde.text(), Serde.text());
    private static final Topic<String, String> WORDS = Topic.own("words", Serde.text(), Serde.text());
    private static final Topic<String, Long> COUNTS = Topic.of("counts", Serde.text(), Serde.int64());

    @Test
    void stepsRunInTheirOrder() {
        Topology topology = new Topology("app");
        topology.stream(IN)
                .filter(value -> !value.isEmpty())
                .flatMap(value -> List.of(value.split(",")))
                .mapWithKey((key, value) -> key + ":" + value)
                .map(String::toUpperCase)
                .to(OUT);
        TopologyTest test = TopologyTest.of(topology).partitions(1);
        test.send(IN, "a", "b,c").send(IN, "a", "").send(IN, "a", null).send(IN, "d", "e");
        assertThat(test.values(OUT), contains("A:B", "A:C", "D:E"));
    }

    @Test
    void aBranchTakesItsValuesOutOfTheStream() {
        Topology topology = new Topology("app");
        KeyedStream<String, String> rest =
                topology.stream(IN).branch(value -> value.startsWith("x"), wanted -> wanted.to(OTHER));
        rest.merge(topology.stream(OTHER).map(value -> value + "!")).to(OUT);
        TopologyTest test = TopologyTest.of(topology);
        test.send(IN, "1", "x1").send(IN, "2", "y2");
        assertThat(test.values(OTHER), contains("x1"));
        assertThat(test.values(OUT), containsInAnyOrder("x1!", "y2"));
    }

    @Test
    void aRecordThatFailsIsADeadLetter() {
        Topology topology = new Topology("app");
        topology.stream(IN).map(Integer::parseInt).map(number -> "n" + number).to(OUT);
        TopologyTest test = TopologyTest.of(topology);
        test.send(IN, "k", "1").send(IN, "k", "one").send(IN, "k", "3");
        assertThat(test.values(OUT), contains("n1", "n3"));
        assertThat(test.errors(), hasSize(1));
        ConsumerRecord<byte[], byte[]> error = test.errors().getFirst();
        assertThat(Serde.text().fromBytes(ByteBuffer.wrap(Objects.requireNonNull(error.value()))), is("one"));
        assertThat(error.header("jofka-topic"), is("in"));
        assertThat(error.header("jofka-offset"), is("1"));
        assertThat(error.header("jofka-step"), is("map"));
        assertThat(error.header("jofka-text"), containsString("one"));
    }

    @Test
    void aDeadLetterIsHandledAgainWhenItIsResent() {
        AtomicBoolean isRepaired = new AtomicBoolean();
        Topology topology = new Topology("app");
        topology.stream(IN)
                .map(value -> {
                    if (value.startsWith("x") && !isRepaired.get()) {
                        throw new IllegalArgumentException(value);
                    }
                    return value;
                })
                .keyBy(WORDS, value -> value)
                .count("count");
        TopologyTest test = TopologyTest.of(topology).partitions(3);
        test.send(IN, "1", "x").send(IN, "2", "y").send(IN, "3", "x").send(IN, "4", "xx");
        assertThat(test.rows("count"), is(Map.of("y", 1L)));
        assertThat(test.errors(), hasSize(3));
        test.resend();
        assertThat(test.errors(), hasSize(6));
        assertThat(
                test.errors().stream()
                        .map(error -> error.header("jofka-topic") + error.header("jofka-step"))
                        .distinct()
                        .toList(),
                contains("inmap"));
        isRepaired.set(true);
        test.resend();
        assertThat(test.rows("count"), is(Map.of("x", 2L, "y", 1L, "xx", 1L)));
        test.resend();
        assertThat(test.rows("count"), is(Map.of("x", 2L, "y", 1L, "xx", 1L)));
    }

    @Test
    void tooManyErrorsStopTheApplication() {
        Topology topology = new Topology("app");
        topology.stream(IN)
                .onError(Errors.skip().atMost(2))
                .map(Integer::parseInt)
                .map(String::valueOf)
                .to(OUT);
        TopologyTest test = TopologyTest.of(topology);
        test.send(IN, "k", "one").send(IN, "k", "two");
        assertThat(test.errors(), empty());
        TaskFailure failure = assertThrows(TaskFailure.class, () -> test.send(IN, "k", "three"));
        assertThat(failure.getMessage(), containsString("app stops after 2 errors within a minute"));
    }

    @Test
    void aKeyThatIsNullIsAnErrorBeforeAnOwnTopic() {
        Topology topology = new Topology("app");
        topology.stream(IN)
                .keyBy(WORDS, value -> value.isEmpty() ? null : value)
                .count("count");
        TopologyTest test = TopologyTest.of(topology);
        test.send(IN, null, "").send(IN, null, "a");
        assertThat(test.errors(), hasSize(1));
        assertThat(test.rows("count"), is(Map.of("a", 1L)));
    }

    @Test
    void wordsAreCountedOnceWhateverHappens() {
        Topology topology = new Topology("word-count");
        topology.stream(IN)
                .flatMap(line -> List.of(line.split(" ")))
                .keyBy(WORDS, word -> word)
                .count("count")
                .to(COUNTS);
        TopologyTest.always(topology, test -> {
            test.exactlyOnce(false)
                    .send(IN, null, "to be or not to be")
                    .send(IN, "k", "that is the question")
                    .send(IN, null, "to do");
            assertThat(test.rows("count"), hasEntry("to", 3L));
            assertThat(test.rows("count"), hasEntry("be", 2L));
            assertThat(test.rows("count"), aMapWithSize(9));
            assertThat(test.latest(COUNTS), is(test.rows("count")));
        });
    }
}
