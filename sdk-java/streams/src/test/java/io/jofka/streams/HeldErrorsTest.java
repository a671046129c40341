package io.jofka.streams;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.hasEntry;
import static org.hamcrest.Matchers.hasKey;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.sdk.Serde;
import io.jofka.streams.test.TopologyTest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** An error for an event that a step had held in its state affects only that event, which can be resent. */
class HeldErrorsTest {
    private static final Topic<String, String> IN = Topic.of("in", Serde.text(), Serde.text());
    private static final Topic<String, String> OTHER = Topic.of("other", Serde.text(), Serde.text());
    private static final Topic<String, String> OUT = Topic.of("out", Serde.text(), Serde.text());
    private static final Duration MINUTE = Duration.ofMinutes(1);

    private final Topology topology = new Topology("app");
    private boolean isRepaired;

    private String check(String value) {
        if (value.equals("bad") && !isRepaired) {
            throw new IllegalArgumentException("cannot handle it");
        }
        return value;
    }

    private Processor<String, String, String, String> later(UnaryOperator<String> step) {
        return new Processor<>() {
            @Override
            public void process(String value, Scope<String, String, String> scope) {
                scope.keep(value);
                scope.wakeAt(scope.time().plus(MINUTE));
            }

            @Override
            public void wake(Scope<String, String, String> scope) {
                scope.emit(step.apply(Objects.requireNonNull(scope.state())));
                scope.keep(null);
            }
        };
    }

    @ParameterizedTest
    @ValueSource(strings = {"leftJoin", "after leftJoin", "await", "window", "process"})
    void theDeadLetterHasTheEvent(String step) {
        KeyedStream<String, String> in = topology.stream(IN);
        KeyedStream<String, String> held = switch (step) {
            case "leftJoin" ->
                in.leftJoin(
                        "held",
                        Serde.text(),
                        topology.stream(OTHER),
                        Serde.text(),
                        MINUTE,
                        (value, none) -> check(value));
            case "after leftJoin" ->
                in.leftJoin("held", Serde.text(), topology.stream(OTHER), Serde.text(), MINUTE, (value, none) -> value);
            case "await" -> in.await("held", Serde.text(), topology.table(OTHER), MINUTE);
            case "window" ->
                in.window(Window.tumbling(MINUTE))
                        .reduce("held", Serde.text(), String::concat)
                        .map(Result::value);
            default -> in.process("held", Serde.text(), later(value -> value));
        };
        held.map(this::check).to(OUT);
        TopologyTest test = TopologyTest.of(topology);
        List.of("a", "bad", "b").forEach(value -> test.send(IN, "k", value).advance(MINUTE.multipliedBy(5)));
        test.crash().advance(MINUTE.multipliedBy(60));
        assertThat(test.values(OUT), contains("a", "b"));
        assertThat(
                test.errors().stream()
                        .map(error -> new String(Objects.requireNonNull(error.value()), StandardCharsets.UTF_8))
                        .toList(),
                contains("bad"));
        isRepaired = true;
        assertThat(test.resend().values(OUT), contains("a", "b", "bad"));
    }

    @Test
    void aTimerThatFailsKeepsItsStateAndRunsAgainWhenItIsResent() {
        topology.stream(IN).process("held", Serde.text(), later(this::check)).to(OUT);
        TopologyTest test = TopologyTest.of(topology)
                .send(IN, "k", "bad")
                .advance(MINUTE.multipliedBy(5))
                .crash()
                .advance(MINUTE);
        assertThat(test.errors(), hasSize(1));
        isRepaired = true;
        assertThat(test.resend().values(OUT), contains("bad"));
    }

    @Test
    void aRowThatAViewCannotComputeIsAbsent() {
        topology.table(IN).map(this::check).to(OUT);
        TopologyTest test = TopologyTest.of(topology).send(IN, "k", "a").send(IN, "k", "bad");
        assertThat(test.latest(OUT), is(Map.of()));
        assertThat(test.send(IN, "k", "b").latest(OUT), is(Map.of("k", "b")));
        assertThat(test.errors(), hasSize(1));
    }

    @Test
    void aJoinOfTwoViewsOfATableReportsEachChangeOnce() {
        Table<String, String> rows = topology.table(IN);
        rows.map(row -> "L" + row)
                .join(rows.map(row -> "R" + row), String::concat)
                .changes()
                .map(change -> change.before() + ">" + change.after())
                .to(OUT);
        assertThat(
                TopologyTest.of(topology)
                        .send(IN, "k", "1")
                        .send(IN, "k", "2")
                        .send(IN, "k", null)
                        .values(OUT),
                contains("null>L1R1", "L1R1>L2R2", "L2R2>null"));
    }

    @Test
    void aRecordThatFailsSeveralTimesBehindDistinctIsResentOnce() {
        topology.stream(IN)
                .distinct("seen", MINUTE, value -> value)
                .flatMap(value -> List.of(value, value))
                .map(this::check)
                .to(OUT);
        TopologyTest test = TopologyTest.of(topology).send(IN, "k", "bad");
        assertThat(test.errors(), hasSize(1));
        isRepaired = true;
        assertThat(test.resend().values(OUT), contains("bad", "bad"));
    }

    @Test
    void aJoinByForeignKeyAgreesWithItsTablesAfterErrors() {
        topology.table(IN)
                .join("joined", topology.table(OTHER), this::check, Serde.text(), (row, other) -> check(other))
                .to(OUT);
        TopologyTest test = TopologyTest.of(topology)
                .send(OTHER, "c", "C")
                .send(OTHER, "bad", "B")
                .send(OTHER, "gone", "bad");
        test.send(IN, "corrected", "bad")
                .send(IN, "corrected", "c")
                .send(IN, "resent", "bad")
                .send(IN, "orphan", "gone")
                .send(OTHER, "gone", null);
        assertThat(test.latest(OUT), is(Map.of("corrected", "C")));
        isRepaired = true;
        assertThat(test.resend().latest(OUT), allOf(hasEntry("resent", "B"), not(hasKey("orphan"))));
    }

    @Test
    void aTimerThatIsResentLeavesANewerStateAlone() {
        topology.stream(IN).process("held", Serde.text(), later(this::check)).to(OUT);
        TopologyTest test = TopologyTest.of(topology)
                .send(IN, "k", "bad")
                .advance(MINUTE.multipliedBy(5))
                .send(IN, "k", "new");
        isRepaired = true;
        assertThat(test.resend().advance(MINUTE.multipliedBy(5)).values(OUT), contains("bad", "new"));
    }
}
