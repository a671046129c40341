package io.jofka.node.broker.replica;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.partition.AppendResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class OrphanedAppendsTest {
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private final OrphanedAppends appends = new OrphanedAppends();
    private final CompletableFuture<ProduceOutcome> first = handedOver(5);
    private final CompletableFuture<ProduceOutcome> second = handedOver(8);

    private CompletableFuture<ProduceOutcome> handedOver(long offset) {
        CompletableFuture<ProduceOutcome> future = new CompletableFuture<>();
        appends.add(List.of(new OrphanedAppend(
                future, new AppendResponse.Done(offset, offset + 2, -1, false), 30 * SECOND, Runnable::run)));
        return future;
    }

    private static Fault unknown(CompletableFuture<ProduceOutcome> answered) {
        return ((ProduceOutcome.Unknown) answered.resultNow()).fault();
    }

    @Test
    void whatIsBelowTheHighWatermarkIsAcknowledged() {
        appends.committed(8, 0);
        assertThat(((ProduceOutcome.Appended) first.resultNow()).baseOffset(), is(5L));
        assertThat(second.isDone(), is(false));
        assertThat(appends.hasTruncated(), is(false));
    }

    @Test
    void whatWasCutIsRefusedWhenNobodyHasIt() {
        appends.onTruncation(8, 0);
        appends.rejectTruncated();
        assertThat(((ProduceOutcome.Rejected) second.resultNow()).fault(), is(Fault.NOT_LEADER));
        assertThat(first.isDone(), is(false));
        assertThat(appends.hasPending(), is(true));
    }

    @Test
    void whatWasCutWaitsLongerWhileAllReplicasFollow() {
        appends.onTruncation(8, 0);
        appends.expire(4 * SECOND, true);
        assertThat(second.isDone(), is(false));
        appends.expire(6 * SECOND, true);
        assertThat(unknown(second), is(Fault.NOT_LEADER));
    }

    @Test
    void aMoveWaitsUntilTheLeavingReplicaHasHeardFromTheNewLeader() {
        var moving = new PartitionImage(0, List.of(2, 3, 1), List.of(2, 1), List.of(), 2, 1, 1, List.of(3), List.of(1));
        FollowerPositions followers = new FollowerPositions();
        for (boolean settled : List.of(true, false, true, true)) {
            assertThat(followers.leavingKnowOutcomes(moving), is(false));
            followers.fetched(1, 8, 0, 0);
            followers.countSettledFetch(1, settled);
        }
        assertThat(followers.leavingKnowOutcomes(moving), is(true));
    }

    @Test
    void whatWasCutIsUnknownWhenThatIsNotHeardInTime() {
        appends.onTruncation(8, 2 * SECOND);
        appends.expire(3 * SECOND, false);
        assertThat(second.isDone(), is(false));
        appends.expire(3 * SECOND + 1, false);
        assertThat(unknown(second), is(Fault.NOT_LEADER));
        assertThat(first.isDone(), is(false));
    }

    @Test
    void nobodyWaitsLongerThanTheRequestSaid() {
        appends.expire(30 * SECOND - 1, false);
        assertThat(first.isDone(), is(false));
        appends.expire(30 * SECOND, false);
        assertThat(unknown(first), is(Fault.OUTCOME_UNKNOWN));
        assertThat(appends.hasPending(), is(false));
    }
}
