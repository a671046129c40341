package io.jofka.node.backup.save;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupInfo;
import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.BackupSummary;
import io.jofka.node.common.Wildcards;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.store.LeasedStore;
import io.jofka.node.tier.store.VerifiedReads;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes and deletes the backups in the cluster's store, on request and on schedule. Thread-safe; blocks, and throws problems. */
public final class Backups {
    /** The table with the times of the last backups, and their problems. */
    public static final String TABLE = "backup";

    /** The row with the end of the last backup. Without it, a backup is due. */
    public static final String FINISHED = "finished";

    private static final System.Logger LOG = System.getLogger(Backups.class.getName());

    /** The last backup, and the last one without damage. */
    private static final String NEWEST = "newest";

    private static final String LAST_COMPLETE = "last";

    /** The key of the manifest that a backup has last begun to write. */
    private static final String MANIFEST = "manifest";

    private static final String PROBLEM = "problem";
    private static final String CLEANUP_PROBLEM = "cleanup-problem";
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);
    private static final long MAX_CLEANUP_PERIOD_MS = 3_600_000;

    /**
     * @param intervalMs 0 for no schedule
     * @param isIntervalSet whether the operator has chosen it
     * @param excluded patterns of topics
     */
    public record Schedule(long intervalMs, boolean isIntervalSet, long keepMs, List<String> excluded) {}

    private final BackupContext cluster;
    private final Cuts cuts;
    private final LeasedStore store;
    private final Optional<Function<RemoteLog, CompletableFuture<Manifest>>> tiered;
    private final Schedule schedule;
    private final long startedMs;
    private final Map<LeasedStore, Long> cleanedMs = new ConcurrentHashMap<>();
    private final Map<LeasedStore, UsedObjects> usedObjects = new ConcurrentHashMap<>();

    private volatile boolean isStopping;

    /** @param tiered reads the manifests of tiered partitions; empty if their objects are in another store */
    public Backups(
            Cuts cuts,
            LeasedStore store,
            Optional<Function<RemoteLog, CompletableFuture<Manifest>>> tiered,
            Schedule schedule) {
        this.cluster = cuts.cluster();
        this.cuts = cuts;
        this.store = store;
        this.tiered = tiered;
        this.schedule = schedule;
        this.startedMs = cluster.wallMs();
    }

    public long intervalMs() {
        return schedule.intervalMs();
    }

    public Optional<Instant> last() {
        return time(NEWEST).or(() -> time(LAST_COMPLETE)).map(Instant::ofEpochMilli);
    }

    /** The age of the last complete backup, or the uptime of this node if there is none. */
    public long ageMs() {
        return Math.max(0, cluster.wallMs() - time(LAST_COMPLETE).orElse(startedMs));
    }

    /** The hour lets a large backup finish, and keeps a short interval from raising an alert for one slow run. */
    public boolean isOverdue() {
        return intervalMs() > 0 && ageMs() > 2 * intervalMs() + TimeUnit.HOURS.toMillis(1);
    }

    public Optional<String> problem() {
        return store.problem().or(() -> row(PROBLEM)).or(() -> row(CLEANUP_PROBLEM));
    }

    private Optional<String> row(String key) {
        return BackupContext.rowText(cluster.currentImage(), TABLE, key);
    }

    private Optional<Long> time(String key) {
        return row(key).map(Long::valueOf);
    }

    private static BackupStore backupsIn(LeasedStore store) {
        return new BackupStore(
                store,
                store.generation()
                        .orElseThrow(
                                () -> BackupContext.rejection(
                                        "The cluster has no store. Start its nodes with jofka.backup.url, or back up to a folder.")));
    }

    public BackupInfo create(boolean isScheduled) {
        store.problem().ifPresent(why -> {
            throw new ProblemException(Fault.REMOTE_UNAVAILABLE, "This node cannot use the store: " + why);
        });
        BackupStore target = backupsIn(store);
        try {
            boolean onlyTiered = isScheduled && !schedule.isIntervalSet() && isFromEarlierVersion(target);
            Set<Long> damaged = DamageMarkers.of(target).list();
            // whoever asks for a backup may want to delete the earlier ones, to be rid of deleted records
            long lingerMs = isScheduled ? schedule.keepMs() / 7 : 0;
            try (StorePin pin = StorePin.ofStore(cluster, () -> isStopping)) {
                BackupInfo backup = save(
                        new BackupTarget(target, pin, tiered, lingerMs, damaged, _ -> {}), isScheduled, onlyTiered);
                reportSuccess(backup);
                return backup;
            }
        } catch (ProblemException | CompletionException e) {
            report(
                    PROBLEM,
                    Optional.of(String.valueOf(Throwables.getRootCause(e).getMessage())));
            throw e;
        }
    }

    private void reportSuccess(BackupInfo backup) {
        Optional<ByteString> time =
                BackupContext.rowValue(Long.toString(backup.createdAt().toEpochMilli()));
        Map<String, Optional<ByteString>> rows = new HashMap<>(Map.of(
                FINISHED, BackupContext.rowValue(Long.toString(cluster.wallMs())),
                NEWEST, time,
                PROBLEM, backup.damage().stream().findFirst().flatMap(BackupContext::rowValue)));
        if (backup.damage().isEmpty()) {
            rows.put(LAST_COMPLETE, time);
        }
        cluster.updateTable(TABLE, _ -> rows);
    }

    private void report(String key, Optional<String> problem) {
        if (!isStopping && !row(key).equals(problem)) {
            cluster.updateTable(TABLE, _ -> Map.of(key, problem.flatMap(BackupContext::rowValue)));
        }
    }

    private BackupInfo save(BackupTarget into, boolean isScheduled, boolean onlyTiered) {
        BackupStore target = into.store();
        StorePin pin = into.pin();
        Optional<String> begun = BackupContext.rowText(cluster.latestImage(), TABLE, MANIFEST);
        PreviousBackup previous = PreviousBackup.in(target, begun);
        BackupRun.Result saved;
        try {
            saved = new BackupRun(cuts, into, previous).save(_ -> true, topic -> exclusion(topic, onlyTiered));
        } catch (RuntimeException e) {
            // the cleanup is due at once, but not after a failed write of the manifest, which may still take effect
            cleanedMs.remove(store);
            throw e;
        }
        Backup backup = BackupContents.indexed(
                saved.backup().toBuilder()
                        .setMetadata(SavedImages.of(cluster, saved.image()))
                        .build(),
                saved.image());
        // it becomes the newest even if the clock has gone back, and no key is written twice
        long begunMs =
                begun.flatMap(target::named).map(BackupStore.Listed::timeMs).orElse(0L);
        long timeMs = Math.max(saved.timeMs(), Math.max(previous.timeMs(), begunMs) + 1);
        cluster.updateTable(
                TABLE, _ -> Map.of(MANIFEST, BackupContext.rowValue(target.manifestKey(timeMs, isScheduled))));
        pin.confirm();
        BackupStore.Listed written = target.write(
                timeMs,
                isScheduled,
                backup,
                previous.head(),
                cluster.platform().node().random().nextLong());
        try {
            pin.confirm();
        } catch (ProblemException e) {
            target.delete(written);
            throw e;
        }
        return target.info(written, BackupContents.summary(backup), List.of());
    }

    /** Whether the store has snapshots of an earlier version. By default, only tiered topics are then backed up. */
    private boolean isFromEarlierVersion(BackupStore target) {
        return new VerifiedReads(store)
                .sizes(target.generation() + "/cluster/").keySet().stream().anyMatch(key -> key.endsWith(".metadata"));
    }

    private Optional<String> exclusion(TopicImage topic, boolean onlyTiered) {
        if (Wildcards.matches(schedule.excluded(), topic.name())) {
            return Optional.of("as jofka.backup.exclude says");
        }
        return onlyTiered
                        && TierTables.activation(cluster.currentImage(), topic.id())
                                .isEmpty()
                ? Optional.of("because it is not tiered and jofka.backup.interval is not set")
                : Optional.empty();
    }

    private boolean isScheduled() {
        return schedule.intervalMs() > 0 && !SavedImages.isHalfRestored(cluster.currentImage());
    }

    public void createIfDue() {
        if (isScheduled() && Math.abs(cluster.wallMs() - time(FINISHED).orElse(0L)) >= schedule.intervalMs()) {
            var _ = create(true);
        }
    }

    /**
     * Deletes the expired backups in a store of this cluster, and the chunks that a failed backup or cleanup has left, if that is due.
     *
     * @param of the store of the backups, or one that had them earlier
     */
    public void cleanUpIfDue(LeasedStore of) {
        boolean isCurrent = of.equals(store);
        long nowMs = cluster.wallMs();
        if (Math.abs(nowMs - cleanedMs.getOrDefault(of, 0L))
                < Math.min(MAX_CLEANUP_PERIOD_MS, schedule.keepMs() / 100)) {
            return;
        }
        BackupCleanup cleanup = cleanup(of);
        try {
            Optional<String> problem = cleanup.delete(expired(cleanup.store(), isCurrent));
            if (isCurrent && of.isReady()) {
                Optional<String> loss = findLosses(cleanup);
                problem = problem.or(() -> loss);
            }
            if (isCurrent || problem.isPresent()) {
                report(CLEANUP_PROBLEM, problem);
            }
            cleanedMs.put(of, nowMs);
        } catch (CompletionException e) {
            report(
                    CLEANUP_PROBLEM,
                    Optional.of("Expired backups cannot be deleted: "
                            + Throwables.getRootCause(e).getMessage()));
            throw e;
        }
    }

    private BackupCleanup cleanup(LeasedStore of) {
        return new BackupCleanup(
                cluster, backupsIn(of), usedObjects.computeIfAbsent(of, _ -> new UsedObjects()), () -> isStopping);
    }

    /** Not those that a restore needs in order to continue. */
    private List<BackupStore.Listed> expired(BackupStore backups, boolean isCurrent) {
        Set<String> inUse = BackupContext.unfinishedRestores(cluster.currentImage())
                .map(BackupContext.Origin::backup)
                .collect(Collectors.toSet());
        long oldestMs = cluster.wallMs() - schedule.keepMs();
        List<BackupStore.Listed> all = backups.list();
        Stream<BackupStore.Listed> expired = isCurrent
                ? BackupRules.expired(
                        all,
                        oldestMs,
                        one -> !one.state().equals("damaged")
                                && backups.summary(one).isPresent())
                : all.stream().filter(one -> one.timeMs() < oldestMs);
        return expired.filter(backup -> !inUse.contains(backup.key())).toList();
    }

    /** Deletes backups of this cluster with the records that only they have, and returns them. */
    public List<BackupInfo> delete(LongPredicate byTime, boolean isDryRun) {
        BackupStore backups = backupsIn(store);
        List<BackupStore.Listed> selected =
                backups.list().stream().filter(one -> byTime.test(one.timeMs())).toList();
        if (selected.isEmpty()) {
            throw new ProblemException(
                    Fault.NOT_FOUND, "This cluster has no such backup. 'jofka backup list' shows their times.");
        }
        List<BackupInfo> deleted = cluster.inParallel(
                BackupContext.STORE_THREADS,
                selected,
                one -> backups.info(one, backups.summary(one).orElse(BackupSummary.getDefaultInstance()), List.of()));
        if (!isDryRun) {
            forgetNewest(byTime);
            report(CLEANUP_PROBLEM, cleanup(store).delete(selected));
        }
        return deleted;
    }

    /** If the newest backup is gone, the status no longer names it, and the next one is due at once. */
    private void forgetNewest(LongPredicate isGone) {
        if (last().filter(time -> isGone.test(time.toEpochMilli())).isPresent()) {
            cluster.updateTable(
                    TABLE,
                    _ -> Map.of(FINISHED, Optional.empty(), NEWEST, Optional.empty(), LAST_COMPLETE, Optional.empty()));
        }
    }

    /** Logs what the store has lost since the last check, and returns a message if backups need it. */
    private Optional<String> findLosses(BackupCleanup cleanup) {
        Optional<Instant> lostBackup = last().filter(time ->
                cleanup.store().list().stream().noneMatch(one -> one.time().equals(time)));
        lostBackup.ifPresent(time -> {
            LOG.log(System.Logger.Level.WARNING, "The store no longer has the last backup, from " + time + ".");
            forgetNewest(timeMs -> timeMs == time.toEpochMilli());
        });
        Optional<String> loss = new LostObjects(cluster, cleanup.store(), cleanup.used()).mark();
        loss.ifPresent(text -> LOG.log(System.Logger.Level.WARNING, text));
        return loss;
    }

    /** A single node makes a last backup, if that is quick. */
    public void stop() {
        try {
            if (isScheduled() && store.isReady() && cluster.platform().nodeIds().size() == 1) {
                var _ = CompletableFuture.supplyAsync(() -> create(true), Thread::startVirtualThread)
                        .orTimeout(STOP_TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)
                        .join();
            }
        } catch (CompletionException e) {
            LOG.log(System.Logger.Level.WARNING, "The node stops without a last backup: " + Throwables.getRootCause(e));
        }
        isStopping = true;
    }
}
