package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.sim.Seeds;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.partition.LeaderEvent;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Pauses of a leader overlap, and end late, repeatedly or never, between appends, flushes, disk failures and the end of the leadership. */
class PausedAppendsSim {
    @Test
    void aPausedLeaderWritesNothingAndAnswersEveryAppendInOrder() {
        Seeds.of(200).forEach(PausedAppendsSim::run);
    }

    private static void run(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        SimPartition partition = new SimPartition(random.split(), random.nextBoolean(), SimPartition.Planted.NOTHING);
        partition.start();
        LeaderReplica leader = partition.leader();
        Map<Integer, Long> endsByPause = new HashMap<>();
        List<CompletableFuture<ProduceOutcome>> appends = new ArrayList<>();
        for (int step = 0; step < 60 && !partition.hasFailed(); step++) {
            Integer pause = random.nextInt(2);
            if (step == 40 && seed % 4 == 0) {
                partition.failRandomOperation();
            }
            switch (random.nextInt(8)) {
                case 0 ->
                    endsByPause.computeIfAbsent(
                            pause,
                            _ -> leader.query(owner -> owner.pauseAppends(pause))
                                    .exceptionally(_ -> leader.offsets().logEndOffset())
                                    .resultNow());
                case 1, 2 -> {
                    endsByPause.remove(pause);
                    leader.run(owner -> owner.resumeAppends(pause));
                }
                case 3 -> partition.runFlush();
                default -> {
                    ByteBuffer batch = Batches.of(partition.clock.wallMs(), "at " + step);
                    appends.add(leader.append(
                            batch,
                            List.of(BatchHeader.read(batch, 0)),
                            random.nextBoolean() ? LeaderEvent.Ack.ALL : LeaderEvent.Ack.LEADER,
                            Long.MAX_VALUE));
                }
            }
            assertThat(
                    "the end during a pause",
                    endsByPause.values(),
                    everyItem(is(leader.offsets().logEndOffset())));
        }
        partition.stop();
        assertThat(
                "appends without an answer",
                appends.stream().filter(one -> !one.isDone()).count(),
                is(0L));
        if (seed % 4 != 0) {
            long end = endsByPause.isEmpty() ? appends.size() : Collections.min(endsByPause.values());
            assertThat(leader.offsets().logEndOffset(), is(end));
            for (int i = 0; i < appends.size(); i++) {
                ProduceOutcome outcome = appends.get(i).resultNow();
                if (i < end) {
                    assertThat(((ProduceOutcome.Appended) outcome).baseOffset(), is((long) i));
                } else {
                    assertThat(outcome, instanceOf(ProduceOutcome.Rejected.class));
                }
            }
        }
    }
}
