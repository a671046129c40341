package io.jofka.node.backup.restore;

import io.jofka.api.ParsedTime;
import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupStatus;
import io.jofka.api.model.Finding;
import io.jofka.api.model.RestoreReport;
import io.jofka.node.backup.proto.Lineage;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.BackupStore;
import io.jofka.node.backup.save.Backups;
import io.jofka.node.backup.save.SavedImages;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.tier.store.ObjectStore;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Restores backups from the stores of this node and from folders of clients. Thread-safe; blocks, and throws problems. */
public final class Restores {
    private static final int MAX_LISTED_DAMAGE = 5;
    private static final int ADOPT_MS = 25_000;

    private final BackupContext cluster;
    private final BackupCatalog catalog;
    private final ObjectStore tierStore;
    private final BiConsumer<String, Schedule> schedules;

    /** @param schedules adds schedules to a queue with the rights of the caller */
    public Restores(BackupCatalog catalog, ObjectStore tierStore, BiConsumer<String, Schedule> schedules) {
        this.cluster = catalog.cluster();
        this.catalog = catalog;
        this.tierStore = tierStore;
        this.schedules = schedules;
        PeerSettings.serve(cluster);
    }

    /** Rejects writes of clients to a topic until its restore has finished. */
    public Optional<ProduceOutcome.Rejected> rejection(TopicPartition partition, ByteBuffer batches) {
        ClusterImage image = cluster.currentImage();
        if (image.table(TierTables.RESTORING).rows().isEmpty()) {
            return Optional.empty();
        }
        return BackupContext.rowText(
                        image, TierTables.RESTORING, partition.topicId().toString())
                .filter(producer -> Long.parseLong(producer)
                        != BatchHeader.read(batches, batches.position()).producerId())
                .map(_ -> new ProduceOutcome.Rejected(
                        Fault.NOT_ENOUGH_REPLICAS,
                        "The topic is being restored. If that was interrupted, repeat the restore."));
    }

    public BackupStatus status(Backups backups) {
        ClusterImage image = cluster.currentImage();
        return new BackupStatus(
                backups.last().orElse(null),
                backups.intervalMs(),
                backups.problem().orElse(null),
                (int) BackupContext.unfinishedRestores(image).count(),
                BackupContext.rowText(image, TierTables.RESTORE, RestoreRun.PERCENT)
                        .map(Integer::valueOf)
                        .orElse(0),
                image.table(BackupContext.SOURCES).rows().size(),
                backups.isOverdue());
    }

    /** From a store. */
    public RestoreReport restore(RestoreRequest request) {
        return restore(catalog.sources().at(request.choice().url()), request);
    }

    public synchronized RestoreReport restore(BackupSource source, RestoreRequest request) {
        if (!source.isFolder() || request.isCluster()) {
            requireSuperUser();
        }
        MetadataImage own = cluster.latestImage();
        SourceBackup chosen = choose(source, request, own);
        RestoreInput input = new RestoreInput(
                cluster,
                request,
                chosen,
                SavedImages.unpack(chosen.backup().getMetadata().getRecords()),
                own);
        RestorePlan plan = RestorePlan.of(input);
        List<String> damage = Finding.texts(plan.findings().damage(), true);
        if (request.isDryRun() || (request.isCluster() && input.stage() == Lineage.Stage.RESTORED)) {
            return plan.report(List.of(), List.of());
        } else if (!damage.isEmpty() && !request.acceptsLoss()) {
            throw BackupContext.rejection(
                    "The backup is damaged. "
                            + damage.stream().limit(MAX_LISTED_DAMAGE).collect(Collectors.joining(" "))
                            + " A dry run lists everything. Choose another backup or other topics, or accept the loss to restore the rest.",
                    "acceptLoss");
        }
        return new RestoreRun(plan, tierStore, schedules).run();
    }

    /** A store has password hashes, and may have the records of another cluster. */
    public static void requireSuperUser() {
        CallerAccess caller = CallerAccess.current();
        if (caller.enforcement() != AccessPolicy.Enforcement.NONE && !caller.isSuperUser()) {
            throw new ProblemException(
                    Fault.FORBIDDEN, "Only a super user can restore from a store, or restore a whole cluster.");
        }
    }

    /** A repeated restore continues with the backup of its first attempt. */
    private SourceBackup choose(BackupSource source, RestoreRequest request, MetadataImage own) {
        BackupChoice choice = request.choice();
        BackupChooser chooser = catalog.chooser(source, choice);
        Supplier<SourceBackup> chosen = () -> request.isCluster() ? chooser.ofCluster(false) : chooser.of(request);
        Lineage lineage = SavedImages.lineage(own);
        Optional<String> begun = request.isCluster()
                ? Optional.of(lineage.getFingerprint()).filter(_ -> lineage.getStage() != Lineage.Stage.NONE)
                : BackupContext.unfinishedRestores(own)
                        .filter(origin -> request.restoresTopics()
                                && request.matches(origin.savedName())
                                && request.topicName(origin.savedName()).equals(origin.name()))
                        .map(BackupContext.Origin::backup)
                        .findFirst();
        if (begun.isEmpty()) {
            return chosen.get();
        }
        String key = begun.get();
        String generation = key.split("/", 2)[0];
        String at = choice.at();
        return source.newest(
                        new BackupStore(source.store(), generation),
                        listed -> listed.key().equals(key),
                        _ -> true)
                .filter(_ -> choice.generation() == null || generation.equals(choice.generation()))
                .filter(_ -> at == null
                        || ParsedTime.isAgo(at)
                        || chosen.get().listed().key().equals(key))
                .orElseThrow(() -> BackupContext.rejection(
                        "An earlier restore has used the backup " + key + ", which is gone or is not the chosen one. "
                                + (request.isCluster()
                                        ? "Another backup needs a new cluster."
                                        : "To use another, delete the unfinished topics.")));
    }

    /** Waits a while for the tiered objects to be copied. */
    public boolean requireSourceUnneeded() {
        if (!catalog.sources().stores().isEmpty()) {
            requireSuperUser();
        }
        if (SavedImages.isHalfRestored(cluster.latestImage())
                || cluster.currentImage().table(TierTables.RESTORE).revision() == 0) {
            throw BackupContext.rejection("This cluster has not finished a restore from a store.");
        } else if (SavedImages.lineage(cluster.currentImage()).getFingerprint().matches("[^/]+")) {
            throw BackupContext.rejection(
                    "An earlier version has restored this cluster, which needs the folders of its source until their records have expired.");
        }
        try {
            return awaitCopies();
        } catch (ProblemException e) {
            // clients would repeat a transient problem until their timeout hides it
            throw BackupContext.rejection(
                    e.problem().detail() + " If that number does not fall, 'jofka tier status' says why.");
        }
    }

    private boolean awaitCopies() {
        return cluster.withRetries(ADOPT_MS, () -> {
            int left =
                    cluster.currentImage().table(BackupContext.SOURCES).rows().size();
            if (left > 0) {
                throw new ProblemException(
                        Fault.REMOTE_UNAVAILABLE,
                        "The source is still needed. Partitions that are not copied yet: " + left + ".");
            }
            return true;
        });
    }
}
