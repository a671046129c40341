package io.jofka.node.tier.upload;

import static io.jofka.node.tier.upload.UploadFixture.DAY;
import static io.jofka.node.tier.upload.UploadFixture.HOUR;
import static io.jofka.node.tier.upload.UploadFixture.MINUTE;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.node.tier.store.SimulatedStore.Operation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RemoteRetentionTest {
    private final UploadFixture tier = new UploadFixture();

    @Test
    void objectsAreDeletedOnlyAfterTheLogStartAndAManifestWithoutThemAreCommitted() {
        tier.uploadSegments(3);
        tier.controllerResponses = false;
        tier.configure("retention.bytes=5000");
        tier.pass(10 * MINUTE);
        assertThat(tier.ranges(), is("0-4 4-8 8-12"));
        tier.controllerResponses = true;
        tier.store.fail(call -> call.operation() == Operation.PUT);
        tier.pass(10 * MINUTE);
        assertThat(tier.pointer().logStart(), is(8L));
        assertThat(tier.ranges(), is("0-4 4-8 8-12"));
        String expired = tier.key(0);
        tier.store.heal();
        tier.pass(4 * MINUTE);
        assertThat(tier.ranges(), is("8-12"));
        assertThat(tier.unnamed(), hasItem(expired));
        tier.pass(2 * MINUTE);
        assertThat(tier.unnamed(), empty());
    }

    @Test
    void theLogStartDoesNotJumpToTheLocalStartAfterARestart() {
        tier.uploadSegments(2);
        tier.log.advanceStart(8);
        tier.elect();
        tier.restart();
        tier.pass(DAY);
        assertThat(tier.pointer().logStart(), is(0L));
    }

    @Test
    void retentionCountsEachOffsetOnceAndNoUnfinishedCopy() {
        tier.produce(6);
        tier.pass(2 * HOUR);
        tier.store.failAfterEffect(call -> call.operation() == Operation.PUT);
        tier.produce(3);
        tier.configure("retention.bytes=5001");
        tier.pass(HOUR);
        assertThat(tier.pointer().logStart(), is(0L));
        tier.configure("retention.bytes=5000");
        tier.pass(MINUTE);
        assertThat(tier.pointer().logStart(), is(4L));
    }

    @Test
    void recordsExpireWhileTheStoreIsDownEvenAfterARestart() {
        tier.configure("retention.ms=3600000");
        tier.uploadSegments(2);
        tier.store.fail(_ -> true);
        tier.produce(8);
        tier.restart();
        tier.pass(2 * HOUR);
        assertThat(tier.pointer().logStart(), is(17L));
        tier.store.heal();
        tier.pass(HOUR);
        assertThat(tier.manifest().getLogStart(), is(17L));
        assertThat(tier.store.objects().keySet(), hasSize(1));
    }

    @Test
    void oldLocalRecordsDoNotTakeNewerRemoteOnesWithThem() {
        tier.configure("retention.ms=86400000");
        tier.produce(4);
        tier.pass(2 * HOUR);
        tier.store.fail(_ -> true);
        tier.produce(8, 5);
        tier.restart();
        tier.pass(HOUR);
        assertThat(tier.pointer().logStart(), is(0L));
    }

    @ParameterizedTest
    @ValueSource(longs = {-1, 5, Long.MAX_VALUE / 2})
    void recordsExpireByTheirWriteWhateverTheirTimestamps(long timestampMs) {
        tier.configure("retention.ms=86400000");
        tier.produce(5, timestampMs);
        tier.pass(23 * HOUR);
        assertThat(tier.pointer().logStart(), is(0L));
        tier.pass(4 * HOUR);
        assertThat(tier.pointer().logStart(), is(5L));
    }

    @Test
    void aBacklogIsSplitSoThatItExpiresInTime() {
        tier.configure("retention.ms=86400000");
        tier.produce(4);
        tier.clock.advanceMs(23 * HOUR);
        tier.produce(5);
        tier.pass(2 * HOUR);
        assertThat(tier.pointer().logStart(), is(4L));
    }

    @Test
    void theNewestManifestReflectsDeleteRecordsEvenAfterARestart() {
        tier.uploadSegments(2);
        tier.deleteRecords(6);
        tier.restart();
        tier.pass(MINUTE);
        assertThat(tier.manifest().getLogStart(), is(6L));
        assertThat(tier.ranges(), is("4-8"));
    }
}
