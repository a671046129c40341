package io.jofka.node.backup.sim;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.oneOf;

import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.node.backup.restore.RestoreRequest;
import io.jofka.node.backup.restore.RestoreSources;
import io.jofka.node.backup.restore.Restores;
import io.jofka.node.backup.save.BackupStore;
import io.jofka.node.backup.save.Backups;
import io.jofka.node.backup.save.Cuts;
import io.jofka.node.metadata.BackupPins;
import io.jofka.node.metadata.decide.MachineFixture;
import io.jofka.node.rest.OpenAccess;
import io.jofka.node.tier.store.SimulatedStore;
import io.jofka.node.tier.store.SimulatedStore.Call;
import io.jofka.node.tier.store.SimulatedStore.Operation;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** What backups and their cleanup cost over days, and what they leave in the store. Nothing fails here. */
class BackupUpkeepSim {
    private static final int INTERVAL_MS = 300_000;
    private static final int BACKUPS_A_DAY = 288;
    private static final long WEEK_MS = 7L * BACKUPS_A_DAY * INTERVAL_MS;
    private static final String BUSY = "busy";
    private static final int PARTITIONS = 30;

    private final BackupWorld world = new BackupWorld(1, BackupBug.NONE);
    private final BackupSite site = new BackupSite(world, world.store);
    private final BackupWorkload workload;

    BackupUpkeepSim() {
        site.metadata.nodes(2);
        site.connectToStore();
        workload = new BackupWorkload(world, site);
        world.actors.clear();
        world.store.setPage(SimulatedStore.S3_PAGE);
        MachineFixture.accepted(site.metadata.create(site.metadata.topic(BUSY, PARTITIONS, 1)));
    }

    private Backups start(long keepMs) {
        return new Backups(
                new Cuts(site.cluster, workload.gate.holds),
                site.store,
                Optional.of(site::manifest),
                new Backups.Schedule(INTERVAL_MS, true, keepMs, List.of()));
    }

    private void writeToAll(String value) {
        IntStream.range(0, PARTITIONS).forEach(i -> site.log(site.id(BUSY, i)).write("key", value + " " + i, -1));
    }

    /** Without those of the lease, which go on all the time. */
    private List<Call> callsOf(Runnable work) {
        List<Call> calls = new ArrayList<>();
        world.store.fail(call -> !call.key().contains("/cluster/") && !calls.add(call));
        work.run();
        world.store.heal();
        return calls;
    }

    private void backUpOnSchedule(Backups backups) {
        world.pause(INTERVAL_MS);
        backups.createIfDue();
    }

    private boolean storeHas(String text) {
        return world.store.objects().values().stream()
                .anyMatch(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).contains(text));
    }

    private BackupSite restore() {
        BackupSite restored = new BackupSite(world, world.store);
        restored.metadata.nodes(1);
        restored.connectToStore();
        RestoreSources sources = new RestoreSources(new LinkedHashMap<>(Map.of("s3://bucket", world.store)));
        var spec = new BackupRestoreSpec(
                new BackupChoice(null, site.generation(), null),
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null,
                null);
        OpenAccess.run(() -> new Restores(restored.catalog(sources), restored.store, (_, _) -> {})
                .restore(RestoreRequest.of(spec, false)));
        return restored;
    }

    private static List<ModelLog.Row> rows(ModelLog log) {
        return ModelLog.Row.in(log.bytes(log.start, log.end), _ -> true).toList();
    }

    private void assertRestores() {
        BackupSite restored = restore();
        for (int i = 0; i < PARTITIONS; i++) {
            assertThat(rows(restored.log(restored.id(BUSY, i))), is(rows(site.log(site.id(BUSY, i)))));
        }
    }

    @Test
    void aBackupMakesTheSameFewCallsHoweverManyAreKept() {
        Backups backups = start(WEEK_MS);
        List<Integer> counts = new ArrayList<>();
        for (int i = 0; i < 300; i++) {
            writeToAll("value " + i);
            List<Call> calls = callsOf(() -> backUpOnSchedule(backups));
            if (i > 0) {
                counts.add(calls.size());
                assertThat(
                        calls.stream()
                                .filter(call -> call.operation() == Operation.LIST)
                                .map(Call::key)
                                .toList(),
                        contains(site.generation() + "/damaged/"));
            }
        }

        // the markers, the last manifest and its base, a pack, perhaps a base, and the manifest
        assertThat(counts, everyItem(is(oneOf(4, 5, 6))));
        assertThat("reads of a restore", callsOf(this::assertRestores).size(), lessThan(20 * PARTITIONS));
    }

    @Test
    void aCleanupReadsOnlyNewManifestsAndCallsNothingUnderThePin() {
        Backups backups = start(100L * INTERVAL_MS);
        for (int i = 0; i < 132; i++) {
            writeToAll("value " + i);
            backUpOnSchedule(backups);
            if (i == 119) {
                backups.cleanUpIfDue(site.store);
            }
        }
        List<Boolean> wasPinned = new ArrayList<>();
        List<Call> calls = new ArrayList<>();
        world.store.fail(call -> !call.key().contains("/cluster/")
                && wasPinned.add(
                        !BackupPins.live(site.current(), world.clock.wallMs()).isEmpty())
                && !calls.add(call));

        backups.cleanUpIfDue(site.store);

        assertThat(wasPinned, not(hasItem(true)));
        assertThat(Collections.frequency(ofManifests(calls), Operation.DELETE), is(oneOf(12, 13)));
        assertThat(Collections.frequency(ofManifests(calls), Operation.GET), lessThanOrEqualTo(15));
        assertRestores();
    }

    private static List<Operation> ofManifests(List<Call> calls) {
        return calls.stream()
                .filter(call -> call.key().endsWith(".metadata"))
                .map(Call::operation)
                .toList();
    }

    @Test
    void aDeletedRecordLeavesItsPackWithinASeventhOfThePeriod() {
        int kept = 14;
        Backups backups = start((long) kept * INTERVAL_MS);
        // the next merge that includes this record is that of backup 256
        IntStream.range(0, 15).forEach(_ -> backUpOnSchedule(backups));
        writeToAll("value");
        site.log(BackupWorkload.EVENTS).write("key", "secret", -1);
        backUpOnSchedule(backups);
        site.log(BackupWorkload.EVENTS).start = 1;

        IntStream.range(0, kept + kept / 7 + 1).forEach(_ -> backUpOnSchedule(backups));
        assertThat(storeHas("secret"), is(true));
        backups.cleanUpIfDue(site.store);

        assertThat(storeHas("secret"), is(false));
        assertRestores();
    }

    @Test
    void aRequestedBackupHoldsNoDeletedRecordAndStillPacksTheOthers() {
        Backups backups = start(WEEK_MS);
        writeToAll("first");
        site.log(BackupWorkload.EVENTS).write("key", "secret", -1);
        backUpOnSchedule(backups);
        site.log(BackupWorkload.EVENTS).start = 1;
        writeToAll("second");
        long beforeMs = world.clock.wallMs();

        assertThat(callsOf(() -> backups.create(false)).size(), lessThan(10));
        backups.delete(timeMs -> timeMs < beforeMs, false);

        assertThat(storeHas("secret"), is(false));
        assertRestores();
    }

    @Test
    void theCleanupFindsALostPackAndTheNextBackupSavesItsRecordsAnew() {
        Backups backups = start(WEEK_MS);
        writeToAll("first");
        backUpOnSchedule(backups);
        writeToAll("second");
        backUpOnSchedule(backups);
        world.store
                .objects()
                .values()
                .removeIf(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).contains("first 7"));

        backups.cleanUpIfDue(site.store);

        assertThat(backups.problem().orElseThrow(), containsString("That damages 2 of the backups"));
        assertThat(backups.create(true).damage(), empty());
        assertThat(states(), contains("complete", "damaged", "damaged"));
        assertRestores();
    }

    @Test
    void theStatusForgetsALostBackupAndTheNextIsDueAtOnce() {
        Backups backups = start(WEEK_MS);
        writeToAll("value");
        backUpOnSchedule(backups);
        world.store.objects().keySet().removeIf(BackupStore::isManifest);

        backups.cleanUpIfDue(site.store);

        assertThat(backups.last(), is(Optional.empty()));
        backups.createIfDue();
        assertRestores();
    }

    @Test
    void aBackupIsOverdueAfterTwoIntervalsAndAnHour() {
        Backups backups = start(WEEK_MS);
        writeToAll("value");
        backUpOnSchedule(backups);

        world.pause(13 * INTERVAL_MS);
        assertThat(backups.isOverdue(), is(false));
        world.pause(2 * INTERVAL_MS);
        assertThat(backups.isOverdue(), is(true));
        backUpOnSchedule(backups);
        assertThat(backups.isOverdue(), is(false));
    }

    private List<String> states() {
        return new BackupStore(world.store, site.generation())
                .list().stream().map(BackupStore.Listed::state).toList();
    }

    @Test
    void aLostBaseOfEarlierManifestsIsNoticedAndNamed() {
        Backups backups = start(WEEK_MS);
        for (int i = 0; i < 12; i++) {
            writeToAll("value " + i);
            backUpOnSchedule(backups);
        }
        String base = world.store.objects().entrySet().stream()
                // the header of zlib
                .filter(object -> object.getKey().contains("/chunks/") && object.getValue()[0] == 0x78)
                .findFirst()
                .orElseThrow()
                .getKey();
        backups.cleanUpIfDue(site.store);
        world.store.objects().remove(base);
        world.pause(3_600_000);

        backups.cleanUpIfDue(site.store);

        assertThat(backups.problem().orElseThrow(), containsString(base));
        assertThat(states(), hasItem("damaged"));
        Backups restarted = start(WEEK_MS);
        restarted.cleanUpIfDue(site.store);
        assertThat(restarted.problem().orElseThrow(), containsString("Put " + base + " back"));
    }

    @Test
    void aRequestedBackupHoldsNoValueThatCompactionHasRemoved() {
        Backups backups = start(WEEK_MS);
        ModelLog totals = site.log(BackupWorkload.TOTALS);
        totals.write("gone", "secret", -1);
        IntStream.range(0, 100).forEach(i -> totals.write("other " + i, "value", -1));
        backups.create(true);
        totals.write("gone", "", -1);
        totals.compact(world.clock.wallMs(), BackupWorkload.TOMBSTONE_MS);

        long timeMs = backups.create(false).createdAt().toEpochMilli();
        backups.delete(earlierMs -> earlierMs < timeMs, false);

        assertThat(storeHas("secret"), is(false));
    }

    @Test
    void aMergeDoesNotLoseTheTombstoneOfAValueInAnOlderChunk() {
        Backups backups = start(WEEK_MS);
        ModelLog totals = site.log(BackupWorkload.TOTALS);
        IntStream.range(0, 100).forEach(i -> totals.write("other " + i, "value", -1));
        totals.write("gone", "value", -1);
        for (int number = 1; number <= 32; number++) {
            if (number == 17) {
                totals.write("gone", "", -1);
            }
            totals.write("key " + number, "value", -1);
            // backups are too frequent to miss a tombstone
            world.pause(30_000);
            backups.create(true);
            totals.compact(world.clock.wallMs(), BackupWorkload.TOMBSTONE_MS);
        }

        assertThat(
                rows(restore().log(BackupWorkload.TOTALS)).stream()
                        .map(ModelLog.Row::key)
                        .toList(),
                not(hasItem("gone")));
    }
}
