package io.jofka.node.groups.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;

import io.jofka.node.groups.machine.GroupWorld.Planted;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** How long it takes until everybody has its share: 12 partitions, members that wait for nothing but the protocol. */
final class RebalanceTimeTest {
    private static final int LIMIT_MS = 1_000;

    private final List<SimMember> members = new ArrayList<>();

    private GroupWorld world(long seed) {
        GroupWorld world = new GroupWorld(seed, Planted.NOTHING, FakeTopics.NONE.with("t", 12), new GroupChecks());
        world.calm = true;
        members.clear();
        return world;
    }

    private SimMember modern(GroupWorld world, int waitMs) {
        return new SimConsumerMember(
                world, new GroupChecks(), "m" + members.size(), Optional.empty(), List.of("t"), waitMs);
    }

    private long settledAfterMs(GroupWorld world) {
        long start = world.nowMs;
        while (members.stream().anyMatch(member -> member.owned().size() != 12 / members.size())) {
            world.run(5);
            assertThat("settles", world.nowMs - start, is(lessThanOrEqualTo(60_000L)));
        }
        return world.nowMs - start;
    }

    @Test
    void threeMembersHaveTheirSharesWithinASecondAlsoWhenOneComesLater() {
        for (long seed = 1; seed <= 40; seed++) {
            for (int waitMs : List.of(0, 5_000)) {
                GroupWorld world = world(seed);
                for (int i = 0; i < 3; i++) {
                    members.add(modern(world, waitMs));
                }
                assertThat("start", settledAfterMs(world), is(lessThanOrEqualTo((long) LIMIT_MS)));
                world.run(20_000 + seed * 37);
                members.add(modern(world, waitMs));
                assertThat("one more", settledAfterMs(world), is(lessThanOrEqualTo((long) LIMIT_MS)));
                members.removeLast().leave();
                assertThat("one less", settledAfterMs(world), is(lessThanOrEqualTo((long) LIMIT_MS)));
            }
        }
    }

    @Test
    void classicMembersThatStartTogetherHaveTheirSharesWithinASecond() {
        for (long seed = 1; seed <= 40; seed++) {
            GroupWorld world = world(seed);
            for (int i = 0; i < 3; i++) {
                members.add(new SimClassicMember(
                        world, new GroupChecks(), "m" + i, Optional.empty(), List.of("t"), seed % 2 == 0));
            }
            assertThat(settledAfterMs(world), is(lessThanOrEqualTo((long) LIMIT_MS)));
        }
    }
}
