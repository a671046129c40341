package io.jofka.node.groups.message;

import static io.jofka.node.groups.machine.Coordinator.partition;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.groups.machine.Coordinator;
import io.jofka.node.groups.machine.FakeTopics;
import io.jofka.node.groups.message.GroupRequest.Client;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.shard.Topics;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What members subscribe to, by name and by pattern, while topics come, grow and go. */
final class SubscriptionsTest {
    private final Coordinator coordinator =
            new Coordinator(FakeTopics.NONE.with("log-a", 1).with("orders", 1).with("__internal", 1));
    private int epoch;

    private ConsumerHeartbeat request(
            int at, Optional<List<String>> topics, Optional<String> pattern, Optional<String> assignor) {
        return new ConsumerHeartbeat(
                "g",
                "m",
                at,
                Optional.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                OptionalInt.empty(),
                topics,
                pattern,
                assignor,
                Optional.of(PartitionSet.NONE),
                0,
                new Client("c", "h"));
    }

    private ConsumerHeartbeat pattern(String pattern) {
        return request(0, Optional.empty(), Optional.of(pattern), Optional.empty());
    }

    private PartitionSet ask(ConsumerHeartbeat request) {
        GroupResponse.ConsumerHeartbeatResult response = coordinator.ask(request);
        epoch = response.epoch();
        return response.assignment().orElse(PartitionSet.NONE);
    }

    private PartitionSet live() {
        return ask(request(epoch, Optional.empty(), Optional.empty(), Optional.empty()));
    }

    @Test
    void aPatternTakesWhatItMatchesAsAWholeNowAndLater() {
        assertThat(ask(pattern("log-.*|.*internal")), is(PartitionSet.of(partition("log-a", 0))));
        coordinator.change(coordinator.topics.with("log-b", 2).with("a-log-b", 1));
        assertThat(live(), is(PartitionSet.of(partition("log-a", 0), partition("log-b", 0), partition("log-b", 1))));
        coordinator.change(coordinator.topics.without("log-a").without("log-b"));
        assertThat(live(), is(PartitionSet.NONE));
    }

    @Test
    void namesAndAPatternAddUpAndAnEmptyPatternEndsIt() {
        ConsumerHeartbeat both =
                request(0, Optional.of(List.of("orders", "__internal")), Optional.of("log-.*"), Optional.empty());
        assertThat(
                ask(both),
                is(PartitionSet.of(partition("orders", 0), partition("__internal", 0), partition("log-a", 0))));
        assertThat(
                ask(request(epoch, Optional.empty(), Optional.of(""), Optional.empty())),
                is(PartitionSet.of(partition("orders", 0), partition("__internal", 0))));
    }

    @Test
    void aTopicThatDoesNotExistYetIsAssignedWhenItDoesAndGrowsWithItsPartitions() {
        assertThat(
                ask(request(0, Optional.of(List.of("later")), Optional.empty(), Optional.empty())),
                is(PartitionSet.NONE));
        coordinator.change(coordinator.topics.with("later", 1));
        assertThat(live().size(), is(1));
        coordinator.change(coordinator.topics.with("later", 3));
        assertThat(live().size(), is(3));
    }

    @ParameterizedTest
    @ValueSource(strings = {"(", "[a", "a{2,1}", "*a", "\\", "(?<x"})
    void aBrokenPatternIsRefused(String pattern) {
        assertThat(coordinator.rejection(pattern(pattern)), is(Fault.INVALID_REGULAR_EXPRESSION));
    }

    @Test
    void aPatternThatWouldBusyAMatcherForYearsMatchesNothing() {
        coordinator.change(coordinator.topics.with("a".repeat(200) + "!", 1));
        assertThat(ask(pattern("(a|aa|a*)*b")), is(PartitionSet.NONE));
        assertThat(
                coordinator.rejection(pattern("(".repeat(500) + ")".repeat(501))),
                is(Fault.INVALID_REGULAR_EXPRESSION));
    }

    @Test
    void whatCannotBeIsRefused() {
        Optional<List<String>> orders = Optional.of(List.of("orders"));
        assertThat(
                coordinator.rejection(request(0, orders, Optional.empty(), Optional.of("mine"))),
                is(Fault.UNSUPPORTED_ASSIGNOR));
        assertThat(
                coordinator.rejection(request(0, Optional.empty(), Optional.empty(), Optional.empty())),
                is(Fault.INVALID_PARAMETER));
        assertThat(
                coordinator.rejection(request(-3, orders, Optional.empty(), Optional.empty())),
                is(Fault.INVALID_PARAMETER));
        for (int stranger : new int[] {1, ConsumerHeartbeat.LEAVE, ConsumerHeartbeat.STATIC_LEAVE}) {
            assertThat(
                    coordinator.rejection(request(stranger, orders, Optional.empty(), Optional.empty())),
                    is(Fault.GROUP_ID_NOT_FOUND));
        }
    }

    /** Earlier versions took what java.util.regex knows. */
    @Test
    void aStoredPatternThatIsNotValidStopsNobodyAndItsMemberHearsOfIt() {
        ask(pattern("log-.*"));
        coordinator.store(new GroupRecord.Member(
                "g",
                "m",
                Optional.empty(),
                Optional.empty(),
                new Client("c", "h"),
                10_000,
                10_000,
                "",
                List.of(),
                "(?!log).*",
                List.of(),
                Optional.empty()));
        coordinator.move();
        coordinator.change(coordinator.topics.with("log-b", 2));
        assertThat(
                coordinator.rejection(request(epoch, Optional.empty(), Optional.empty(), Optional.empty())),
                is(Fault.INVALID_REGULAR_EXPRESSION));
        assertThat(ask(pattern("log-.*")).size(), is(3));
    }

    @Test
    void aPatternThatIsLargeForTheNumberOfTopicsIsRefused() {
        FakeTopics many = coordinator.topics;
        List<Topics.Topic> topics = new ArrayList<>(many.topics());
        for (int i = 0; i < 3_000; i++) {
            topics.add(new Topics.Topic(new UUID(9, i), "a".repeat(240) + i, 1, false));
        }
        coordinator.change(new FakeTopics(topics));
        assertThat(coordinator.rejection(pattern("a?".repeat(500) + "b")), is(Fault.INVALID_REGULAR_EXPRESSION));
        assertThat(ask(pattern("a+1")).size(), is(1));
    }
}
