package io.jofka.node.tier.restore;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import com.google.common.base.Throwables;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.RestoreReport;
import io.jofka.api.model.RestoredPartition;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.tier.backup.BackupContext;
import io.jofka.node.tier.backup.BackupStore;
import io.jofka.node.tier.backup.Backups;
import io.jofka.node.tier.backup.SavedImages;
import io.jofka.node.tier.proto.Lineage;
import io.jofka.node.tier.proto.Lineage.Stage;
import io.jofka.node.tier.store.ObjectStore;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.stream.Collectors;

/** One attempt to carry out a plan. It continues where an earlier one has stopped. Blocks, and throws problems. */
final class RestoreRun {
    /** The row with the restored share of the records. */
    static final String PERCENT = "percent";

    private static final int STEP_BYTES = 1 << 20;
    private static final int THREADS = 4;
    private static final int MAX_LISTED_DAMAGE = 5;

    private final BackupContext cluster;
    private final ObjectStore store;
    private final RestorePlan plan;
    private final Stage stage;
    private long revision;
    private long restoredBytes;
    private long percent;

    /** @param store of this cluster */
    RestoreRun(BackupContext cluster, ObjectStore store, RestorePlan plan) {
        this.cluster = cluster;
        this.store = store;
        this.plan = plan;
        this.stage = SavedImages.lineage(plan.targetImage).getStage();
        this.revision = plan.targetImage.table(TierTables.RESTORE).revision();
    }

    RestoreReport run(boolean isDryRun) {
        RestoreChecks checks = new RestoreChecks(plan, PeerSettings.collect(cluster));
        checks.requireProtection();
        boolean wasRestored = plan.isFullRestore() && stage == Stage.RESTORED;
        if (plan.isFullRestore() && !wasRestored) {
            checks.requireUnused(stage);
        }
        plan.findTopics(checks.nodes());
        ProgressRestore progress = new ProgressRestore(cluster, plan);
        if (wasRestored && !plan.unfinishedTopics().isEmpty()) {
            throw BackupContext.rejection("This cluster was restored before. To restore a topic again, add --topic.");
        } else if (!plan.isFullRestore() && plan.unfinishedTopics().isEmpty()) {
            throw BackupContext.rejection(
                    "These topics were restored from this backup before. To restore one again, delete it, or add --as.");
        } else if (wasRestored) {
            plan.notes.add("This backup was restored before; nothing has changed now.");
            return report(progress);
        }
        progress.check();
        List<List<MetadataRecord>> settings = plan.isFullRestore() ? settings(checks) : List.of(plan.schemas());
        if (plan.unfinishedTopics().stream().anyMatch(TopicPlan::isTiered)) {
            plan.notes.add(
                    "Tiered records are copied in the background. Keep the source until 'jofka tier adopt' says that it is not needed.");
        }
        if (!isDryRun && !plan.damage.isEmpty() && !Boolean.TRUE.equals(plan.spec.acceptLoss())) {
            throw BackupContext.rejection("The backup is damaged. "
                    + plan.damage.stream().limit(MAX_LISTED_DAMAGE).collect(Collectors.joining(" "))
                    + " A dry run lists everything. Choose another with --at, or restore the rest with --accept-loss.");
        }
        if (!isDryRun) {
            apply(settings, progress);
        }
        return report(progress);
    }

    private List<List<MetadataRecord>> settings(RestoreChecks checks) {
        RestoredAccess access = new RestoredAccess(
                plan.sourceImage.access(),
                plan.targetImage.access(),
                RestoreChecks.wasEnforced(plan.source.backup().getMetadata(), plan.sourceImage.nodeConfigs("")),
                CallerAccess.current().caller().login().principal().toString());
        plan.notes.addAll(access.notes(stage != Stage.TOPICS));
        checks.reportAccess();
        List<MetadataRecord> settings = plan.settings();
        List<List<MetadataRecord>> steps = new ArrayList<>();
        if (stage == Stage.NONE) {
            steps.add(List.of(plan.producerIds(), lineage(Stage.SETTINGS)));
        }
        if (stage != Stage.TOPICS) {
            steps.addAll(access.stepsWithSettings(settings));
            steps.add(List.of(lineage(Stage.TOPICS)));
        }
        return steps;
    }

    private MetadataRecord lineage(Stage next) {
        String generation = plan.source.directory().generation();
        Lineage lineage = SavedImages.lineage(plan.sourceImage).toBuilder()
                .setStage(next)
                .setSource(generation)
                .putAncestors(generation, plan.source.listed().timeMs())
                .setFingerprint(plan.source.listed().key())
                .build();
        return TopicPlan.row(TierTables.RESTORE, "lineage", Optional.of(lineage.toByteString()));
    }

    private void apply(List<List<MetadataRecord>> settings, ProgressRestore progress) {
        var _ = valueOrThrow(cluster.platform()
                .metadata()
                .cluster()
                .raiseLevel(plan.sourceImage.metadataLevel(), BackupContext.TIMEOUT_MS)
                .join()
                .outcomes()
                .getFirst());
        try {
            commit(settings);
            if (!plan.isFullRestore() && plan.spec.newName() == null) {
                commit(List.of(cluster.producerIdReservation(plan.sourceImage.nextProducerId())));
            }
            commit(progress.pauses());
            long producer = valueOrThrow(cluster.platform().producerIds().next().join());
            commit(plan.unfinishedTopics().stream()
                    .map(topic -> begin(topic, producer))
                    .toList());
            List<LogRestore> logs = plan.unfinishedTopics().stream()
                    .flatMap(topic -> topic.logs().stream().map(log -> new LogRestore(cluster, plan, topic, log)))
                    .toList();
            long totalBytes =
                    logs.stream().mapToLong(one -> BackupStore.bytes(one.log())).sum();
            var _ = cluster.inParallel(THREADS, logs, one -> one.run(producer, bytes -> advance(bytes, totalBytes)));
            commit(progress.restoreKeys(revision));
            progress.run();
            commit(plan.unfinishedTopics().stream().map(TopicPlan::completion).toList());
            commit(progress.resumptions());
            MetadataRecord backupIsDue = TopicPlan.row(Backups.TABLE, Backups.FINISHED, Optional.empty());
            commit(List.of(
                    plan.isFullRestore() ? List.of(lineage(Stage.RESTORED), backupIsDue) : List.of(backupIsDue)));
        } catch (ProblemException | CompletionException e) {
            // the next attempt cannot tell which users and ACLs were replaced
            String why = e instanceof ProblemException known
                    ? known.problem().detail()
                    : "The store failed: " + Throwables.getRootCause(e).getMessage() + ".";
            throw new ProblemException(
                    Fault.OUTCOME_UNKNOWN,
                    why + " The restore is unfinished; repeat it to continue. " + String.join(" ", plan.notes));
        }
    }

    private List<MetadataRecord> begin(TopicPlan topic, long producer) {
        List<MetadataRecord> records = new ArrayList<>(List.of(topic.reservation(producer), percent()));
        if (plan.targetImage.topic(topic.id()).isEmpty()) {
            records.addAll(topic.creation(
                    plan,
                    (key, bytes) ->
                            store.put(key, ObjectStore.Content.of(bytes)).join()));
        }
        return records;
    }

    private synchronized void advance(long bytes, long totalBytes) {
        restoredBytes += bytes;
        long now = Math.min(100, 100 * restoredBytes / totalBytes);
        if (now > percent) {
            percent = now;
            commit(List.of(List.of(percent())));
        }
    }

    private MetadataRecord percent() {
        return TopicPlan.row(TierTables.RESTORE, PERCENT, BackupContext.rowValue(Long.toString(percent)));
    }

    private RestoreReport report(ProgressRestore progress) {
        Instant time = Instant.ofEpochMilli(plan.source.listed().timeMs());
        return new RestoreReport(
                plan.source.directory().generation(),
                time,
                time,
                plan.isFullRestore() ? plan.sourceImage.users().names().size() : 0,
                progress.groupCount(),
                plan.topics.values().stream()
                        .flatMap(topic -> topic.logs().stream()
                                .map(log -> new RestoredPartition(
                                        topic.name(),
                                        log.getPartition(),
                                        topic.isTiered(),
                                        log.getStartOffset(),
                                        log.getEndOffset(),
                                        log.getEndOffset(),
                                        0)))
                        .toList(),
                plan.damage.stream().distinct().sorted().toList(),
                plan.notes);
    }

    /** Commits the records in steps of limited size, without splitting an inner list. */
    private void commit(List<List<MetadataRecord>> units) {
        Iterator<List<MetadataRecord>> rest = units.iterator();
        while (rest.hasNext()) {
            List<MetadataRecord> step = new ArrayList<>();
            long bytes = 0;
            while (bytes < STEP_BYTES && rest.hasNext()) {
                List<MetadataRecord> unit = rest.next();
                step.addAll(unit);
                bytes += unit.stream()
                        .mapToLong(record -> RecordCodec.bytes(record).length)
                        .sum();
            }
            revision = valueOrThrow(cluster.platform()
                    .metadata()
                    .restoreSteps()
                    .restore(revision, step, BackupContext.TIMEOUT_MS)
                    .join()
                    .outcomes()
                    .getFirst());
        }
    }
}
