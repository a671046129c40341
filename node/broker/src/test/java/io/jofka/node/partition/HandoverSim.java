package io.jofka.node.partition;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasKey;
import static org.hamcrest.Matchers.lessThan;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.api.sim.Seeds;
import io.jofka.node.partition.LeaderEvent.Ack;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Announcements of a planned handover arrive late, repeatedly and out of order, between appends, flushes and stale fetches. */
class HandoverSim {
    private record Announcement(long untilNanos, long offset) {}

    @Test
    void everyFollowerHasAllAcknowledgedRecordsOnceAHandoverIsPrepared() {
        Seeds.of(300).forEach(seed -> run(seed, true));
    }

    @Test
    void waitingForTheFollowersAloneLosesRecords() {
        AssertionError lost =
                assertThrows(AssertionError.class, () -> Seeds.fixed(10).forEach(seed -> run(seed, false)));
        assertThat(lost.getMessage(), containsString("acknowledged records"));
    }

    private static void run(long seed, boolean announces) {
        Random random = new Random(seed);
        Leader leader = new Leader(new LeaderRules(seed % 2 == 0, 2, false), Set.of(1, 2, 3), 3, 0);
        LeaderMachine<String> machine = leader.machine;
        List<Announcement> announcements = new ArrayList<>();
        long[] followerEnds = new long[2];
        for (int now = 0; now < 300; now++) {
            int follower = random.nextInt(2);
            switch (random.nextInt(12)) {
                case 0, 1 ->
                    leader.propose("at " + now, Headers.plain(2), random.nextInt(4) == 0 ? Ack.ALL : Ack.LEADER);
                case 2, 3 -> leader.written();
                case 4 -> leader.forcedTo(machine.logEndOffset());
                case 5, 6 -> followerEnds[follower] = machine.logEndOffset();
                case 7, 8, 9 ->
                    leader.step(new LeaderEvent.FollowerFetched<>(
                            2 + follower,
                            Leader.LIFE,
                            machine.epoch(),
                            Math.max(0, followerEnds[follower] - 2L * random.nextInt(2)),
                            now));
                case 10 -> leader.step(new LeaderEvent.TimePassed<>(now));
                default -> {
                    long untilNanos = now + random.nextLong(-40, 60);
                    if (announces) {
                        leader.step(new LeaderEvent.HandoverPlanned<>(untilNanos));
                    }
                    announcements.add(new Announcement(untilNanos, machine.handoverOffset()));
                }
            }
            long nowNanos = now;
            if (announcements.stream()
                    .anyMatch(one -> nowNanos < one.untilNanos && machine.highWatermark() >= one.offset)) {
                long last = leader.order.stream()
                        .mapToLong(ticket -> leader.done(ticket).lastOffset())
                        .max()
                        .orElse(-1);
                assertThat("acknowledged records", last, lessThan(Math.min(followerEnds[0], followerEnds[1])));
            }
        }
        leader.step(new LeaderEvent.TimePassed<>(400));
        leader.append("after no change came", Headers.plain(1), Ack.LEADER);
        assertThat(leader.responses, hasKey("after no change came"));
    }
}
