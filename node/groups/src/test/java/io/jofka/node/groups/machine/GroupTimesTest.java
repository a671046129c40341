package io.jofka.node.groups.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.shard.ClockReading;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** What is set for a group holds for its members of the consumer protocol. */
final class GroupTimesTest {
    private static final GroupSettings SETTINGS = Coordinator.SETTINGS;

    /** Topics with times for the group {@code g}; 0 is not set. */
    private record Times(int sessionMs, int beatMs) implements GroupTopics {
        private static final FakeTopics TOPICS = FakeTopics.NONE.with("orders", 3);

        @Override
        public Optional<Topic> named(String name) {
            return TOPICS.named(name);
        }

        @Override
        public Optional<Topic> withId(UUID id) {
            return TOPICS.withId(id);
        }

        @Override
        public Collection<Topic> all() {
            return TOPICS.all();
        }

        @Override
        public OptionalInt sessionTimeoutMs(String group) {
            return group.equals("g") && sessionMs > 0 ? OptionalInt.of(sessionMs) : OptionalInt.empty();
        }

        @Override
        public OptionalInt heartbeatMs(String group) {
            return group.equals("g") && beatMs > 0 ? OptionalInt.of(beatMs) : OptionalInt.empty();
        }
    }

    private final GroupMachine<Integer> machine = new GroupMachine<>(SETTINGS);
    private long nowMs = 1_000_000;

    private Outcome<?> beat(int epoch, Times times) {
        Consumer member = new Consumer(new Coordinator(Times.TOPICS), "g", "a", Optional.empty(), "orders");
        ConsumerHeartbeat request = member.request(epoch, 0);
        return machine.decide(1, request, new ClockReading(nowMs, nowMs), times)
                .replies()
                .getFirst()
                .outcome();
    }

    private int toldMs(Times times) {
        machine.elapsed(new ClockReading(nowMs, nowMs), times);
        return beat(1, times) instanceof Outcome.Ok<?>(GroupResponse.ConsumerHeartbeatResult beat)
                ? beat.heartbeatMs()
                : -1;
    }

    @Test
    void quietMembersComeAsOftenAsIsSetAndBusyOnesAtOnce() {
        machine.start(new ClockReading(nowMs, nowMs), new Times(0, 0));
        beat(ConsumerHeartbeat.JOIN, new Times(0, 3_000));
        assertThat("others may join right now", toldMs(new Times(0, 3_000)), is(SETTINGS.busyHeartbeatMs()));
        nowMs += 2_000;
        assertThat(toldMs(new Times(0, 0)), is(SETTINGS.quietHeartbeatMs()));
        assertThat(toldMs(new Times(0, 3_000)), is(3_000));
        assertThat("a member must not miss its session", toldMs(new Times(6_000, 3_000)), is(2_000));
    }

    @Test
    void aMemberThatAsksForTheDefaultTimeoutGetsItWhateverItsGroupSets() {
        int defaultMs = SETTINGS.consumerSessionTimeoutMs();
        Times shorter = new Times(defaultMs / 2, 0);
        machine.start(new ClockReading(nowMs, nowMs), shorter);
        ConsumerHeartbeat join = new ConsumerHeartbeat(
                "g",
                "a",
                ConsumerHeartbeat.JOIN,
                Optional.empty(),
                Optional.empty(),
                OptionalInt.empty(),
                OptionalInt.of(defaultMs),
                Optional.of(List.of("orders")),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                0,
                new GroupRequest.Client("rest", "/127.0.0.1"));
        machine.decide(1, join, new ClockReading(nowMs, nowMs), shorter);
        nowMs += defaultMs - 1;
        assertThat(toldMs(shorter), is(SETTINGS.quietHeartbeatMs()));
    }

    @Test
    void aSessionLastsAsLongAsIsSet() {
        machine.start(new ClockReading(nowMs, nowMs), new Times(0, 0));
        beat(ConsumerHeartbeat.JOIN, new Times(0, 0));
        Times longer = new Times(30_000, 0);
        toldMs(longer);
        nowMs += 29_000;
        assertThat(toldMs(longer), is(SETTINGS.quietHeartbeatMs()));
        toldMs(new Times(0, 0));
        nowMs += SETTINGS.consumerSessionTimeoutMs();
        machine.elapsed(new ClockReading(nowMs, nowMs), longer);
        assertThat(
                beat(1, longer) instanceof Outcome.Rejected<?>(Fault fault, String _, String _)
                        && fault == Fault.UNKNOWN_MEMBER_ID,
                is(true));
    }
}
