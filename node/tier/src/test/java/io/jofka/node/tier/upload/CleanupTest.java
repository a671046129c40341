package io.jofka.node.tier.upload;

import static io.jofka.node.tier.upload.UploadFixture.BATCH_BYTES;
import static io.jofka.node.tier.upload.UploadFixture.DAY;
import static io.jofka.node.tier.upload.UploadFixture.HOUR;
import static io.jofka.node.tier.upload.UploadFixture.MINUTE;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.anEmptyMap;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasKey;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.RemoteCommit;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.storage.log.LogKit;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.format.TestObjects;
import io.jofka.node.tier.store.SimulatedStore.Operation;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class CleanupTest {
    private final UploadFixture tier = new UploadFixture();

    @Test
    void deletionsThatWerePendingAtARestartAreFoundAgain() {
        tier.uploadSegments(3);
        tier.deleteRecords(8);
        tier.pass(MINUTE);
        String foreign = tier.pointer().directory() + "notes.txt";
        tier.store.objects().put(foreign, new byte[1]);
        tier.restart();
        tier.pass(20 * MINUTE);
        assertThat(tier.unnamed(), contains(foreign));
    }

    @Test
    void aPutThatLandsLongAfterItFailedIsDeleted() {
        tier.pass(3 * DAY);
        tier.store.fail(_ -> true);
        tier.uploadSegments(1);
        String late = tier.store.calls().stream()
                .filter(call -> call.operation() == Operation.PUT)
                .findFirst()
                .orElseThrow()
                .key();
        tier.store.heal();
        tier.pass(30 * MINUTE);
        tier.store.objects().put(late, new byte[1]);
        tier.pass(2 * HOUR);
        assertThat(tier.unnamed(), empty());
    }

    @Test
    void theObjectsOfALaterLeaderAreNotOrphans() {
        tier.uploadSegments(1);
        String later = new ObjectKey(tier.pointer().directory(), 2, tier.epoch() + 1, 5, false).toString();
        tier.store.objects().put(later, new byte[1]);
        tier.pass(50 * MINUTE);
        assertThat(tier.unnamed(), contains(later));
    }

    @Test
    void anUncommittedUploadIsDeletedEvenIfNoOtherFollows() {
        tier.controllerResponses = false;
        tier.uploadSegments(1);
        tier.configure("remote.log.copy.disable=true");
        tier.controllerResponses = true;
        tier.restart();
        tier.pass(HOUR);
        assertThat(
                tier.store.objects().keySet(),
                contains(tier.pointer().manifest().key()));
    }

    @Test
    void theFolderOfADeletedTopicIsEmptiedTwice() {
        tier.uploadSegments(9);
        String late = tier.key(0);
        tier.cluster.run(new MetadataCommand.DeleteTopics(
                List.of(new MetadataCommand.TopicKey(Optional.of("t"), Optional.empty(), Optional.empty()))));
        tier.pass(4 * MINUTE);
        assertThat(tier.store.objects(), hasKey(late));
        tier.pass(2 * MINUTE);
        assertThat(tier.store.objects(), anEmptyMap());
        tier.store.objects().put(late, new byte[1]);
        tier.store.fail(call -> call.operation() == Operation.DELETE);
        tier.pass(2 * HOUR);
        assertThat(TierTables.keys(tier.cluster.image, TierTables.RETIRED), hasSize(1));
        tier.store.heal();
        tier.pass(MINUTE);
        assertThat(tier.store.objects(), anEmptyMap());
        assertThat(TierTables.keys(tier.cluster.image, TierTables.RETIRED), empty());
    }

    @Test
    void objectsOfAnEarlierGenerationAreContinuedButNeverDeleted() {
        TestObjects old = new TestObjects("old/t/0/");
        ByteBuffer batch = LogKit.batch(0, 0, tier.clock.wallMs(), "a");
        RemoteLog restored = old.append(List.of(batch), List.of());
        tier.append(batch);
        tier.log.advanceStart(1);
        tier.store.objects().putAll(old.objects);
        tier.commit(new RemoteCommit(
                tier.partition, 0, new RemoteLog(tier.pointer().directory(), 0, 1, restored.manifest())));
        tier.produce(1);
        tier.pass(2 * HOUR);
        assertThat(tier.ranges(), is("0-1 1-2"));
        tier.deleteRecords(1);
        tier.pass(2 * DAY);
        assertThat(tier.unnamed(), is(old.objects.keySet()));
    }

    @Test
    void theWeeklyScrubUploadsADamagedObjectAgain() {
        tier.uploadSegments(2);
        tier.pass(DAY);
        Arrays.fill(tier.object(tier.key(0)), 0, 4 * BATCH_BYTES, (byte) 0);
        tier.pass(9 * DAY);
        assertThat(tier.events, contains("tier.object.damaged"));
        assertThat(tier.ranges(), is("0-4 4-8 8-9"));
        assertThat(tier.uploader.status().damagedObjects(), is(0));
    }

    @Test
    void aMissingObjectWithoutALocalCopyIsReportedUntilItIsBackAndStopsNoUpload() {
        tier.uploadSegments(1);
        tier.log.advanceStart(4);
        String key = tier.key(0);
        byte[] bytes = tier.object(key);
        tier.store.objects().remove(key);
        tier.uploadSegments(1);
        tier.pass(DAY);
        assertThat(tier.pointer().remoteEnd(), is(9L));
        assertThat(tier.uploader.status().damagedObjects(), is(1));
        assertThat(tier.problem(), containsString("offsets 0 to 3 of t-0"));
        tier.store.objects().put(key, bytes);
        tier.pass(2 * DAY);
        assertThat(tier.uploader.status().damagedObjects(), is(0));
    }

    @Test
    void anOutageIsNotDamage() {
        tier.uploadSegments(2);
        tier.store.fail(call -> call.key().endsWith(".data"));
        tier.pass(9 * DAY);
        assertThat(tier.events, empty());
        assertThat(tier.uploader.status().errors(), greaterThan(0L));
    }

    @Test
    void aLostManifestDeletesNothingAndStopsUploadsUntilItsRecordsAreDeleted() {
        tier.uploadSegments(1);
        String key = tier.key(0);
        tier.store.objects().remove(tier.pointer().manifest().key());
        tier.uploadSegments(1);
        tier.pass(DAY);
        assertThat(tier.problem(), containsString(".manifest is missing"));
        assertThat(tier.store.objects(), hasKey(key));
        tier.deleteRecords(4);
        tier.pass(HOUR);
        assertThat(tier.ranges(), is("4-9"));
        assertThat(tier.unnamed(), empty());
    }

    @Test
    void aLostOrDamagedManifestIsWrittenAgainFromTheCache() {
        tier.uploadSegments(1);
        tier.cached.put(tier.pointer(), tier.manifest());
        tier.store.objects().remove(tier.pointer().manifest().key());
        tier.pass(20 * MINUTE);
        assertThat(tier.ranges(), is("0-4"));

        tier.cached.put(tier.pointer(), tier.manifest());
        tier.object(tier.pointer().manifest().key())[9]++;
        tier.restart();
        tier.pass(20 * MINUTE);
        assertThat(tier.ranges(), is("0-4"));
        assertThat(tier.events, contains("tier.object.damaged", "tier.object.damaged"));
    }

    @Test
    void aLeaderThatMayHaveBeenReplacedReportsNoLoss() {
        tier.uploadSegments(1);
        tier.cached.put(tier.pointer(), tier.manifest());
        tier.isCurrent = false;
        tier.store.objects().remove(tier.pointer().manifest().key());
        tier.pass(20 * MINUTE);
        assertThat(tier.events, is(List.of()));
        tier.isCurrent = true;
        tier.pass(20 * MINUTE);
        assertThat(tier.events, contains("tier.object.damaged"));
    }

    @Test
    void aTruncatedObjectIsUploadedAgainAfterTheNextListing() {
        tier.uploadSegments(3);
        tier.store.objects().put(tier.key(0), new byte[0]);
        tier.store.objects().put(tier.key(1), Arrays.copyOf(tier.object(tier.key(1)), 100));
        tier.pass(20 * MINUTE);
        assertThat(tier.ranges(), is("0-4 4-8 8-12"));
    }
}
