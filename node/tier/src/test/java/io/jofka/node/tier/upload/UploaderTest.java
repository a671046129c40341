package io.jofka.node.tier.upload;

import static io.jofka.node.tier.upload.UploadFixture.BATCH_BYTES;
import static io.jofka.node.tier.upload.UploadFixture.DAY;
import static io.jofka.node.tier.upload.UploadFixture.HOUR;
import static io.jofka.node.tier.upload.UploadFixture.MINUTE;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anEmptyMap;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.batch.ControlRecord;
import io.jofka.node.partition.ProducerSnapshot;
import io.jofka.node.partition.ProducerState;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.LogConfig;
import io.jofka.node.storage.log.LogKit;
import io.jofka.node.tier.store.SimulatedStore.Operation;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class UploaderTest {
    private final UploadFixture tier = new UploadFixture();

    @Test
    void closedSegmentsAreUploadedAtOnceAndOtherRecordsAfterTheInterval() {
        tier.produce(6);
        tier.pass(50 * MINUTE);
        assertThat(tier.ranges(), is("0-4"));
        assertThat(tier.uploader.status().pendingBytes(), is(2L * BATCH_BYTES));
        assertThat(tier.uploader.status().remoteBytes(), is(4L * BATCH_BYTES));
        assertThat(tier.uploader.status().oldestPendingMs() / MINUTE, is(49L));
        tier.pass(11 * MINUTE);
        assertThat(tier.ranges(), is("0-4 4-6"));
        assertThat(tier.uploader.status().oldestPendingMs(), is(0L));
    }

    @Test
    void aSmallLastObjectIsNotUploadedAgain() {
        for (int i = 0; i < 2; i++) {
            tier.produce(1);
            tier.pass(2 * HOUR);
        }
        assertThat(tier.ranges(), is("0-1 1-2"));
        tier.log.advanceStart(2);
        tier.produce(1);
        tier.pass(2 * HOUR);
        assertThat(tier.ranges(), is("0-1 1-2 2-3"));
        assertThat(tier.unnamed(), empty());
    }

    @Test
    void objectsHaveALimitedSizeButAtLeastOneBatch() {
        tier.produce(45);
        tier.append(LogKit.batch(45, 0, tier.clock.wallMs(), "x".repeat(50_000)));
        tier.pass(MINUTE);
        assertThat(tier.ranges(), is("0-40 40-45 45-46"));
    }

    @Test
    void anIdlePartitionNeedsNoRequestAfterARestart() {
        tier.configure("retention.ms=86400000 retention.bytes=100000");
        tier.uploadSegments(2);
        int calls = tier.store.calls().size();
        tier.restart();
        tier.pass(4 * MINUTE);
        assertThat(tier.store.calls(), hasSize(calls));
    }

    @Test
    void theActiveSegmentIsUploadedWhenItsLocalRetentionEnds() {
        tier.configure("local.retention.ms=120000");
        tier.produce(2);
        tier.pass(119_000);
        assertThat(tier.pointer().remoteEnd(), is(0L));
        tier.pass(2_000);
        assertThat(tier.ranges(), is("0-2"));
    }

    @Test
    void timestampsNeitherHastenNorPreventAnUpload() {
        tier.pass(MINUTE);
        tier.produce(1, 5);
        tier.pass(30 * MINUTE);
        assertThat(tier.pointer().remoteEnd(), is(0L));
        tier.pass(HOUR);
        tier.produce(1, Long.MAX_VALUE / 2);
        tier.pass(2 * HOUR);
        assertThat(tier.pointer().remoteEnd(), is(2L));
    }

    @Test
    void aCopyLagEndsWithItsTimeOrItsBytes() {
        tier.configure("remote.copy.lag.ms=10800000 remote.copy.lag.bytes=6000");
        tier.produce(9);
        tier.pass(2 * HOUR);
        assertThat(tier.pointer().remoteEnd(), is(0L));
        tier.produce(1);
        tier.pass(MINUTE);
        assertThat(tier.ranges(), is("0-4"));
        tier.pass(2 * HOUR);
        assertThat(tier.ranges(), is("0-4 4-8"));
    }

    @Test
    void disabledCopyingStopsUploadsButNotRetention() {
        tier.uploadSegments(1);
        tier.configure("remote.log.copy.disable=true retention.ms=86400000");
        tier.produce(8);
        tier.pass(2 * HOUR);
        assertThat(tier.ranges(), is("0-4"));
        assertThat(tier.uploader.status().pendingBytes(), is(0L));
        tier.pass(DAY);
        assertThat(tier.manifest().getLogStart(), is(13L));
    }

    @Test
    void uploadsKeepToTheirRate() {
        tier.settings = UploadSettings.of(HOUR, MINUTE, 1_000, 100, DAY).withSizes(4_000, 2_000, 100);
        tier.restart();
        tier.produce(100);
        tier.pass(39_000);
        assertThat(tier.pointer().remoteEnd(), is(40L));
        assertThat(tier.pausedNanos, greaterThan(0L));
    }

    @Test
    void theLimitOfObjectsStopsUploadsUntilSomeAreDeleted() {
        tier.settings = tier.settings.withSizes(4_000, 2_000, 2);
        tier.restart();
        tier.uploadSegments(3);
        assertThat(tier.problem(), containsString("limit of 2 objects"));
        tier.deleteRecords(4);
        tier.pass(MINUTE);
        assertThat(tier.ranges(), is("4-8 8-12"));
        assertThat(tier.problem(), is(""));
    }

    @Test
    void aTrailerHasTheTransactionsThatAreAbortedInLaterObjects() {
        tier.settings = tier.settings.withSizes(1_000, 1_000, 100);
        tier.restart();
        BatchBuilder open =
                new BatchBuilder(Compression.NONE, -1).producer(7, (short) 0, 0).transactional();
        open.append(tier.clock.wallMs(), null, ByteBuffer.allocate(1), List.of());
        tier.append(open.build(0, 0));
        tier.produce(1);
        tier.stable = 0;
        tier.pass(2 * HOUR);
        assertThat(tier.store.objects(), anEmptyMap());
        tier.append(new ControlRecord(ControlRecord.Outcome.ABORT, 0).toBatch(2, 0, 7, (short) 0, tier.clock.wallMs()));
        tier.log.addAborted(new AbortedTransaction(7, 0, 2, 3));
        tier.stable = 3;
        tier.pass(2 * HOUR);
        assertThat(tier.ranges(), is("0-1 1-2 2-3"));
        assertThat(tier.manifest().getMaxProducerId(), is(7L));
        for (int i = 0; i < 3; i++) {
            ProducerState state = ProducerSnapshot.decode(
                            tier.trailer(i).getProducers().toByteArray(), i + 1, 100)
                    .orElseThrow();
            assertThat(state.firstOpenTransaction(), is(i < 2 ? 0 : Long.MAX_VALUE));
            assertThat(tier.trailer(i).getAborted(0).getLastOffset(), is(2L));
        }
    }

    @Test
    void aLogMayStartInsideABatch() {
        tier.append(LogKit.batch(0, 0, tier.clock.wallMs(), "a", "b", "c"));
        tier.log.advanceStart(1);
        tier.pass(2 * HOUR);
        assertThat(tier.ranges(), is("1-3"));
        assertThat(tier.pointer().logStart(), is(1L));
    }

    @Test
    void objectsCoverGapsInTheOffsets() {
        tier.log.configure(new LogConfig(
                4096, HOUR, 256, -1, -1, false, true, DAY, 0, Long.MAX_VALUE, 0.5, DAY, Optional.empty()));
        tier.produce(4);
        tier.append(LogKit.batch(10, 0, tier.clock.wallMs(), "x".repeat(500)));
        tier.pass(2 * HOUR);
        assertThat(tier.ranges(), is("0-4 4-11"));
    }

    @Test
    void aLeaderWhoseLogStartsAfterTheRemoteEndContinuesThere() {
        tier.uploadSegments(1);
        tier.produce(8);
        tier.log.advanceStart(8);
        tier.elect();
        tier.pass(MINUTE);
        assertThat(tier.ranges(), is("8-12"));
    }

    @Test
    void aCommitWithoutAnAnswerIsRepeatedAndNothingIsDeleted() {
        tier.uploadSegments(1);
        tier.controllerResponses = false;
        tier.uploadSegments(2);
        tier.pass(2 * DAY);
        assertThat(Set.copyOf(tier.unanswered), hasSize(1));
        assertThat(tier.ranges(), is("0-4"));
        assertThat(tier.problem(), containsString("no answer"));
        tier.commit(tier.unanswered.getFirst());
        assertThat(tier.ranges(), is("0-4 4-8"));
    }

    @Test
    void aCommitMayLandAfterARestartInTheSameEpoch() {
        tier.controllerResponses = false;
        tier.uploadSegments(1);
        tier.restart();
        tier.pass(30 * MINUTE);
        tier.commit(tier.unanswered.getFirst());
        tier.controllerResponses = true;
        tier.pass(2 * HOUR);
        assertThat(tier.ranges(), is("0-4 4-5"));
        assertThat(tier.unnamed(), empty());
    }

    @Test
    void anImageThatLagsBehindACommitCausesNoUploadOrDeletion() {
        tier.uploadSegments(1);
        tier.staleImage = Optional.of(tier.cluster.image);
        tier.uploadSegments(2);
        tier.pass(2 * DAY);
        assertThat(tier.ranges(), is("0-4 4-8"));
        assertThat(tier.unnamed(), hasSize(1));
    }

    @Test
    void aLeaderChangeAtAnyStepOfAnUploadLeavesNoOrphan() {
        atEveryStep(UploadFixture::elect, "0-4 4-5");
    }

    @Test
    void aRestartAtAnyStepOfAnUploadLeavesNoOrphan() {
        atEveryStep(UploadFixture::restart, "0-4 4-5");
    }

    @Test
    void aSegmentMayVanishAtAnyStepOfItsUpload() {
        atEveryStep(
                other -> {
                    other.deleteRecords(4);
                    other.log.applyRetention(0, 5);
                },
                "4-5");
    }

    private static void atEveryStep(Consumer<UploadFixture> event, String ranges) {
        boolean unfinished = true;
        for (int step = 0; unfinished; step++) {
            UploadFixture other = new UploadFixture();
            other.produce(5);
            other.uploader.tick();
            unfinished = other.run(step);
            event.accept(other);
            other.pass(2 * HOUR);
            assertThat("step " + step, other.ranges(), is(ranges));
            assertThat("step " + step, other.unnamed(), empty());
            assertThat("step " + step, other.uploader.status().errors(), is(0L));
        }
    }

    @Test
    void anUploadThatFailsForDaysIsReportedAndThenSucceeds() {
        tier.store.failAfterEffect(call -> call.operation() == Operation.PUT);
        tier.produce(5);
        tier.pass(2 * DAY);
        assertThat(tier.problem(), containsString("Cannot upload t-0"));
        assertThat(tier.store.objects().size(), lessThan(3));
        tier.store.heal();
        tier.pass(HOUR);
        assertThat(tier.ranges(), is("0-5"));
        assertThat(tier.problem(), is(""));
    }
}
