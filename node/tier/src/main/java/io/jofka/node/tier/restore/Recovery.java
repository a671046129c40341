package io.jofka.node.tier.restore;

import com.google.common.base.Throwables;
import io.jofka.api.model.RestoreReport;
import io.jofka.api.model.TierGeneration;
import io.jofka.node.common.Meters;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.server.Platform;
import io.jofka.node.tier.proto.Lease;
import io.jofka.node.tier.proto.Lineage;
import io.jofka.node.tier.proto.Lineage.Stage;
import io.jofka.node.tier.proto.SavedMetadata;
import io.jofka.node.tier.store.ObjectStore;
import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Restores and adopts generations. The online broker with the lowest id also uploads snapshots and cleans up. Thread-safe. */
public final class Recovery implements AutoCloseable {
    private static final System.Logger LOG = System.getLogger(Recovery.class.getName());
    private static final long TICK_MS = 1_000;
    private static final long SNAPSHOT_PERIOD_MS = 60_000;
    private static final long RETRY_MS = 10_000;
    private static final int LEASE_PERIODS = 3;
    private static final int REPORTED_FAILURES = 3;
    private static final Pattern GENERATION = Pattern.compile("[\\p{XDigit}-]{36}");

    /** Delete delays between two listings of old generations while there is nothing to delete. */
    private static final int IDLE_ROUNDS = 12;

    private final OwnCluster cluster;
    private final SnapshotUploads uploads;
    private final long deleteDelayMs;
    private final LongAdder failures;
    /** By job. */
    private final Map<String, String> storeProblems = new ConcurrentSkipListMap<>();

    private final CountDownLatch closed = new CountDownLatch(1);

    public Recovery(Platform platform, ConsumerGroups groups, ObjectStore store, long deleteDelayMs) {
        this.cluster = new OwnCluster(platform, groups, store);
        this.uploads = new SnapshotUploads(cluster);
        this.deleteDelayMs = deleteDelayMs;
        this.failures = Meters.counter(
                platform.node().metrics(),
                "jofka.tier.snapshot.failures",
                "Failed uploads of snapshots and cleanups of adopted generations");
        PeerSettings.serve(cluster);
    }

    /** The other generations whose objects the cluster may use. */
    public static Set<String> ancestors(ClusterImage image) {
        return OwnCluster.lineage(image).getAncestorsMap().keySet();
    }

    /** Why the cluster uploads no snapshots, although its topics may work. */
    public Optional<String> problem() {
        return OwnCluster.isHalfRestored(cluster.platform().images().current())
                ? Optional.of(
                        "The restore is unfinished, so no snapshots are uploaded. If it was interrupted, repeat it")
                : storeProblems.values().stream().findFirst();
    }

    /** A revision of {@link TierTables#POINTERS} that the generation has committed; zero if none is known. Blocks. */
    public static long storedRevision(ObjectStore store, String generation) {
        return new SnapshotFolder(store, generation)
                .lease(_ -> {})
                .map(Lease::getRevision)
                .orElse(0L);
    }

    public void start() {
        long periodMs = Math.min(SNAPSHOT_PERIOD_MS, deleteDelayMs);
        long renewalMs = Math.max(periodMs, TICK_MS);
        repeat("lease", OwnCluster::lineage, () -> {
            cluster.snapshots(cluster.generation())
                    .renewLease(
                            cluster.platform().clock().wallMs() + LEASE_PERIODS * renewalMs,
                            cluster.platform()
                                    .images()
                                    .current()
                                    .table(TierTables.POINTERS)
                                    .revision());
            return renewalMs;
        });
        repeat("metadata", SnapshotUploads::essentials, () -> {
            uploads.saveMetadata();
            return periodMs;
        });
        repeat("offsets", OwnCluster::lineage, () -> {
            uploads.saveOffsets();
            return periodMs;
        });
        AncestorCleanup cleanup =
                new AncestorCleanup(cluster.store(), cluster.platform().images()::current);
        repeat("cleanup", OwnCluster::lineage, () -> deleteDelayMs * (cleanup.round() ? 1 : IDLE_ROUNDS));
    }

    /** Runs a job when the pause that it has returned is over, and when a part of the metadata changes. */
    private void repeat(String name, Function<ClusterImage, Object> trigger, LongSupplier job) {
        Thread.ofVirtual().name("jofka-tier-" + name).start(() -> {
            long tickMs = Math.clamp(deleteDelayMs, TICK_MS / 10, TICK_MS);
            Object seen = null;
            long pauseMs = 0;
            int failed = 0;
            while (isOpenAfter(tickMs)) {
                ClusterImage image = cluster.platform().images().current();
                pauseMs -= tickMs;
                if (!isInCharge(image)) {
                    uploads.forget();
                    storeProblems.remove(name);
                } else if (pauseMs <= 0 || !trigger.apply(image).equals(seen)) {
                    seen = trigger.apply(image);
                    try {
                        pauseMs = job.getAsLong();
                        storeProblems.remove(name);
                        failed = 0;
                    } catch (RuntimeException e) {
                        failures.increment();
                        pauseMs = Math.min(RETRY_MS, tickMs * ++failed);
                        if (failed >= REPORTED_FAILURES && Throwables.getRootCause(e) instanceof IOException cause) {
                            storeProblems.put(
                                    name,
                                    "The " + name + " job keeps failing, so a restore may be outdated or impossible: "
                                            + cause.getMessage());
                        }
                        // a single failure is normal while the cluster starts
                        LOG.log(
                                failed == REPORTED_FAILURES ? System.Logger.Level.WARNING : System.Logger.Level.DEBUG,
                                "The " + name + " job of the tier store keeps failing: " + e.getMessage());
                    }
                }
            }
        });
    }

    private boolean isOpenAfter(long ms) {
        try {
            return !closed.await(ms, TimeUnit.MILLISECONDS);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private boolean isInCharge(ClusterImage image) {
        return TierTables.generation(image).isPresent()
                && image.nodes().stream()
                        .filter(node -> node.broker() && !node.fenced())
                        .limit(1)
                        .anyMatch(node -> node.id() == cluster.platform().nodeId());
    }

    /** Those that have snapshots, newest first. */
    List<TierGeneration> generations() {
        Lineage lineage = OwnCluster.lineage(cluster.image());
        List<TierGeneration> found = new ArrayList<>();
        for (String name : cluster.store().folders("").join().stream()
                .filter(GENERATION.asMatchPredicate())
                .toList()) {
            long timeMs = cluster.snapshots(name).lastTimeMs();
            Optional<SavedMetadata> saved = cluster.snapshots(name)
                    .read(SnapshotFolder.METADATA, _ -> {})
                    .map(SnapshotFolder.Saved::content);
            String role = name.equals(cluster.generation())
                    ? "own"
                    : lineage.containsAncestors(name) ? role(lineage.getStage()) : "other";
            if (timeMs > 0) {
                found.add(new TierGeneration(
                        name,
                        role,
                        Instant.ofEpochMilli(timeMs),
                        saved.map(SavedMetadata::getCluster).orElse(null),
                        saved.map(SavedMetadata::getTopics).orElse(null),
                        saved.map(one -> List.copyOf(one.getAncestorsList())).orElse(List.of())));
            }
        }
        found.sort(Comparator.comparing(TierGeneration::savedAt).reversed());
        return found;
    }

    private static String role(Stage stage) {
        return stage == Stage.ADOPTED ? "adopted" : stage == Stage.RESTORED ? "restored" : "restoring";
    }

    synchronized RestoreReport restore(Optional<String> wanted, boolean dryRun, boolean acceptLoss) {
        MetadataImage own = cluster.image();
        Lineage lineage = OwnCluster.lineage(own);
        String source = lineage.getStage() == Stage.NONE ? choose(wanted) : lineage.getSource();
        // a repeated report would describe what has not been restored
        boolean outdated = lineage.getStage() == Stage.RESTORED
                && cluster.snapshots(source).lastTimeMs() > lineage.getAncestorsOrThrow(source);
        if (outdated
                || lineage.getStage() == Stage.ADOPTED
                || !wanted.orElse(source).equals(source)) {
            throw OwnCluster.refusal(
                    "A restore needs a new cluster, but this one comes from generation " + source + ".");
        }
        List<TierGeneration> descendants = generations().stream()
                .filter(other ->
                        other.role().equals("other") && other.ancestors().contains(source))
                .toList();
        RestoreReport report = new RestoreRun(cluster, own, source, descendants).run(dryRun, acceptLoss);
        if (!dryRun) {
            saveNow();
        }
        return report;
    }

    /** Never guesses: the newest generation may be that of a rehearsal. */
    private String choose(Optional<String> wanted) {
        List<TierGeneration> others = generations().stream()
                .filter(one -> !one.id().equals(cluster.generation()))
                .toList();
        List<String> matching = others.stream()
                .filter(one ->
                        wanted.map(one.id()::equals).orElse(others.size() == 1 || !Objects.equals(one.topics(), 0)))
                .map(TierGeneration::id)
                .toList();
        if (matching.size() == 1) {
            return matching.getFirst();
        }
        throw OwnCluster.refusal(
                others.isEmpty()
                        ? "The store has no snapshot of another cluster."
                        : "Choose one of these with --generation: "
                                + others.stream()
                                        .map(one -> one.id() + " (saved at " + one.savedAt() + ")")
                                        .collect(Collectors.joining(", "))
                                + ". 'jofka tier status' describes them.");
    }

    synchronized void adopt(boolean force) {
        MetadataImage own = cluster.image();
        Lineage lineage = OwnCluster.lineage(own);
        if (lineage.getStage() == Stage.RESTORED) {
            if (!force) {
                generations().forEach(other -> requireUnharmed(lineage, other));
            }
            saveNow();
            var _ = cluster.commit(
                    own.table(TierTables.RESTORE).revision(), List.of(OwnCluster.record(lineage, Stage.ADOPTED)));
        } else if (lineage.getStage() != Stage.ADOPTED) {
            throw OwnCluster.refusal(
                    "There is nothing to adopt: this cluster has not finished a restore from its store.");
        }
        lineage.getAncestorsMap().keySet().forEach(old -> cluster.snapshots(old).retire());
    }

    private void requireUnharmed(Lineage lineage, TierGeneration other) {
        List<String> reasons = new ArrayList<>();
        if (lineage.containsAncestors(other.id())
                && cluster.snapshots(other.id())
                        .isLeased(cluster.platform().clock().wallMs())) {
            reasons.add("has been running in the last three minutes");
        }
        if (other.savedAt().toEpochMilli() > lineage.getAncestorsOrDefault(other.id(), Long.MAX_VALUE)) {
            reasons.add("has written to the store since it was restored");
        }
        if (other.role().equals("other") && other.ancestors().stream().anyMatch(lineage::containsAncestors)) {
            reasons.add("was restored from the same objects");
        }
        if (!reasons.isEmpty()) {
            throw OwnCluster.refusal("The cluster of generation " + other.id() + " " + String.join(", ", reasons)
                    + ", and would lose records. If it is gone for good, add --force.");
        }
    }

    /** Makes this cluster restorable. */
    private void saveNow() {
        uploads.forget();
        uploads.saveOffsets();
        uploads.saveMetadata();
    }

    @Override
    public void close() {
        closed.countDown();
    }
}
