package io.jofka.node.tier.backup;

import com.google.common.base.Throwables;
import com.google.protobuf.ByteString;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupInfo;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Makes backups in the cluster's store, on request and on schedule. Thread-safe; blocks, and throws problems. */
public final class Backups {
    /** The table with the time of the last backup, and why a later one has failed. */
    public static final String TABLE = "backup";
    /** The row with the end of the last backup. Without it, a backup is due. */
    public static final String FINISHED = "finished";

    private static final System.Logger LOG = System.getLogger(Backups.class.getName());
    private static final String LAST = "last";
    private static final String PROBLEM = "problem";
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);

    /**
     * @param intervalMs 0 for no schedule
     * @param isIntervalSet whether the operator has chosen it
     * @param excluded patterns of topics
     */
    public record Schedule(long intervalMs, boolean isIntervalSet, long keepMs, List<String> excluded) {}

    private final BackupContext cluster;
    private final Cuts cuts;
    private final LeasedStore store;
    private final Function<RemoteLog, CompletableFuture<Manifest>> manifests;
    private final Schedule schedule;
    private final long startedMs;
    private volatile boolean isStopping;

    public Backups(
            Cuts cuts,
            LeasedStore store,
            Function<RemoteLog, CompletableFuture<Manifest>> manifests,
            Schedule schedule) {
        this.cluster = cuts.cluster();
        this.cuts = cuts;
        this.store = store;
        this.manifests = manifests;
        this.schedule = schedule;
        this.startedMs = cluster.wallMs();
    }

    public long intervalMs() {
        return schedule.intervalMs();
    }

    public Optional<Instant> last() {
        return time(LAST).map(Instant::ofEpochMilli);
    }

    /** The age of the last backup, or the uptime of this node if there is none. */
    public long ageMs() {
        return Math.max(0, cluster.wallMs() - time(LAST).orElse(startedMs));
    }

    public Optional<String> problem() {
        return BackupContext.rowText(cluster.currentImage(), TABLE, PROBLEM);
    }

    private Optional<Long> time(String row) {
        return BackupContext.rowText(cluster.currentImage(), TABLE, row).map(Long::valueOf);
    }

    public BackupInfo create(boolean isScheduled) {
        store.problem().ifPresent(why -> {
            throw new ProblemException(Fault.REMOTE_UNAVAILABLE, "This node cannot use the store: " + why);
        });
        BackupStore target = new BackupStore(store, cluster.generation());
        boolean onlyTiered = isScheduled && !schedule.isIntervalSet() && isFromEarlierVersion();
        try (StorePin pin = new StorePin(cluster, () -> isStopping)) {
            BackupRun run = new BackupRun(cuts, target, pin, manifests);
            BackupInfo backup = run.save(isScheduled, topic -> exclusion(topic, onlyTiered));
            long timeMs = backup.createdAt().toEpochMilli();
            Map<String, Optional<ByteString>> rows = new HashMap<>(Map.of(
                    FINISHED, BackupContext.rowValue(Long.toString(cluster.wallMs())),
                    PROBLEM, backup.damage().stream().findFirst().flatMap(BackupContext::rowValue)));
            if (backup.damage().isEmpty()) {
                rows.put(LAST, BackupContext.rowValue(Long.toString(timeMs)));
            }
            cluster.updateTable(TABLE, _ -> rows);
            // a running restore may need any backup
            if (backup.damage().isEmpty()) {
                run.deleteExpired(timeMs, schedule.keepMs());
            }
            return backup;
        }
    }

    /** Whether the store has snapshots of an earlier version. By default, only tiered topics are then backed up. */
    private boolean isFromEarlierVersion() {
        return new VerifiedReads(store)
                .sizes(cluster.generation() + "/cluster/").keySet().stream().anyMatch(key -> key.endsWith(".metadata"));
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
        long sinceMs = cluster.wallMs() - time(FINISHED).orElse(0L);
        if (!isScheduled() || Math.abs(sinceMs) < schedule.intervalMs()) {
            return;
        }
        try {
            var _ = create(true);
        } catch (RuntimeException e) {
            String why = String.valueOf(Throwables.getRootCause(e).getMessage());
            if (!isStopping && !problem().equals(Optional.of(why))) {
                cluster.updateTable(TABLE, _ -> Map.of(PROBLEM, BackupContext.rowValue(why)));
            }
            throw e;
        }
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
