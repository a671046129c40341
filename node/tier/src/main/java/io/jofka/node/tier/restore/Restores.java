package io.jofka.node.tier.restore;

import io.jofka.api.batch.BatchHeader;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupInfo;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.api.model.BackupStatus;
import io.jofka.api.model.RestoreReport;
import io.jofka.api.model.TierGeneration;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.Wildcards;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.tier.backup.BackupContext;
import io.jofka.node.tier.backup.BackupStore;
import io.jofka.node.tier.backup.Backups;
import io.jofka.node.tier.backup.SavedImages;
import io.jofka.node.tier.proto.Backup;
import io.jofka.node.tier.proto.Lineage;
import io.jofka.node.tier.proto.SavedLog;
import io.jofka.node.tier.proto.SavedMetadata;
import io.jofka.node.tier.store.LeasedStore;
import io.jofka.node.tier.store.ObjectStore;
import io.jofka.node.tier.store.VerifiedReads;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Lists, verifies and restores the backups in the stores of this node. Thread-safe; blocks, and throws problems. */
public final class Restores {
    private static final int THREADS = 4;
    private static final int MAX_PATTERNS = 1_000;
    private static final int ADOPT_MS = 25_000;

    private final BackupContext cluster;
    private final LeasedStore store;
    private final RestoreSources sources;

    /** @param store of this cluster */
    public Restores(BackupContext cluster, LeasedStore store, RestoreSources sources) {
        this.cluster = cluster;
        this.store = store;
        this.sources = sources;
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
                store.problem().or(backups::problem).orElse(null),
                (int) unfinishedOrigins(image).count(),
                BackupContext.rowText(image, TierTables.RESTORE, RestoreRun.PERCENT)
                        .map(Integer::valueOf)
                        .orElse(0),
                image.table(BackupContext.SOURCES).rows().size());
    }

    /** For each topic whose restore is unfinished, the key of its backup and its name there. */
    private static Stream<String[]> unfinishedOrigins(ClusterImage image) {
        return image.table(TierTables.RESTORING).rows().keySet().stream()
                .filter(id -> image.topic(UUID.fromString(id)).isPresent())
                .flatMap(id -> BackupContext.rowText(image, TierTables.RESTORE, RestorePlan.ORIGIN + id).stream())
                .map(origin -> origin.split(" ", 2));
    }

    public boolean hasStore() {
        return !sources.stores().isEmpty();
    }

    private String ownGeneration() {
        return TierTables.generation(cluster.currentImage()).orElse("");
    }

    public List<BackupInfo> list(@Nullable String url) {
        return sources.generations(sources.url(url)).stream()
                .flatMap(directory -> cluster
                        .inParallel(
                                THREADS,
                                RestoreSources.backups(directory),
                                listed -> RestoreSources.read(directory, listed)
                                        .map(backup -> directory.info(listed, backup, List.of()))
                                        .orElseGet(() -> directory.info(
                                                listed,
                                                Backup.getDefaultInstance(),
                                                List.of(RestoreSources.damagedManifest(listed)))))
                        .stream())
                .sorted(Comparator.comparing(BackupInfo::createdAt).reversed())
                .toList();
    }

    public List<TierGeneration> generations() {
        ClusterImage image = cluster.currentImage();
        String ofAncestors = SavedImages.isHalfRestored(image)
                ? "restoring"
                : image.table(BackupContext.SOURCES).rows().isEmpty() ? "adopted" : "restored";
        return sources.stores().keySet().stream()
                .limit(1)
                .flatMap(url -> sources.generations(url).stream()
                        .flatMap(directory -> RestoreSources.newest(url, directory, _ -> true, _ -> true).stream()))
                .map(found -> {
                    String name = found.directory().generation();
                    SavedMetadata saved = found.backup().getMetadata();
                    String role = name.equals(ownGeneration())
                            ? "own"
                            : SavedImages.lineage(image).containsAncestors(name) ? ofAncestors : "other";
                    return new TierGeneration(
                            name,
                            role,
                            Instant.ofEpochMilli(found.listed().timeMs()),
                            saved.getCluster(),
                            saved.getTopics(),
                            List.copyOf(saved.getAncestorsList()));
                })
                .sorted(Comparator.comparing(TierGeneration::savedAt).reversed())
                .toList();
    }

    /** For the cluster's own backups, it stores the result. The next backup then saves damaged records anew. */
    public BackupInfo verify(BackupChoice choice) {
        SourceBackup source = sources.choose(choice, ownGeneration(), true, _ -> true);
        List<SourceBackup.BackupObject> pieces = BackupStore.allLogs(source.backup())
                .flatMap(log -> source.pieces(log).stream())
                .toList();
        List<SourceBackup.BackupObject> damaged = cluster
                .inParallel(THREADS, pieces, piece -> Optional.of(piece).filter(_ -> !source.read(piece, _ -> {})))
                .stream()
                .flatMap(Optional::stream)
                .toList();
        BackupStore.Listed listed = source.listed();
        if (source.directory().generation().equals(ownGeneration())
                && source.url().equals(sources.url(null))
                && store.isReady()) {
            Set<String> marked = new VerifiedReads(store)
                    .sizes(source.directory().chunkDirectory())
                    .keySet();
            damaged.forEach(piece -> mark(source.damageMarker(piece)));
            pieces.stream()
                    .filter(piece -> marked.contains(source.damageMarker(piece)) && !damaged.contains(piece))
                    .forEach(repaired ->
                            store.delete(source.damageMarker(repaired)).join());
            mark(listed.key() + (damaged.isEmpty() ? BackupStore.VERIFIED : BackupStore.DAMAGED));
            store.delete(listed.key() + (damaged.isEmpty() ? BackupStore.DAMAGED : BackupStore.VERIFIED))
                    .join();
        }
        var verified =
                new BackupStore.Listed(listed.key(), listed.timeMs(), listed.isScheduled(), listed.bytes(), "verified");
        return source.directory()
                .info(
                        verified,
                        source.backup(),
                        damaged.stream().map(SourceBackup.BackupObject::damage).toList());
    }

    private void mark(String key) {
        store.put(
                        key,
                        ObjectStore.Content.of(Instant.ofEpochMilli(cluster.wallMs())
                                .toString()
                                .getBytes(StandardCharsets.UTF_8)))
                .join();
    }

    public synchronized RestoreReport restore(BackupRestoreSpec spec, boolean isDryRun) {
        MetadataImage own = cluster.latestImage();
        SourceBackup source = source(
                own,
                Objects.requireNonNullElse(spec.backup(), new BackupChoice(null, null, null)),
                BodyFields.list("topics", spec.topics(), MAX_PATTERNS));
        RestorePlan plan = new RestorePlan(
                cluster,
                own,
                source,
                spec,
                Objects.requireNonNullElseGet(
                        spec.offsetGap(), () -> spec.newName() == null ? defaultGap(source, spec) : 0L));
        generations().stream()
                .filter(other -> other.role().equals("other")
                        && other.ancestors().contains(source.directory().generation()))
                .forEach(other ->
                        plan.notes.add("Generation " + other.id() + " was restored from this one, and last saved at "
                                + other.savedAt() + ". Its records and changes are not included."));
        return new RestoreRun(cluster, store, plan).run(isDryRun);
    }

    /** The configured offset gap, enlarged to skip offsets that other restores and recoveries have used since. */
    private long defaultGap(SourceBackup source, BackupRestoreSpec spec) {
        long size = Long.parseLong(
                cluster.platform().metadata().configs().nodeValue(cluster.currentImage(), NodeConfigKeys.RECOVERY_GAP));
        List<String> patterns = Objects.requireNonNullElse(spec.topics(), List.of());
        Function<SavedLog, String> name = log -> log.getTopic() + "-" + log.getPartition();
        Map<String, Long> ends = source.backup().getLogsList().stream()
                .filter(log -> patterns.isEmpty() || Wildcards.matches(patterns, log.getTopic()))
                .collect(Collectors.toMap(name, SavedLog::getEndOffset));
        String generation = source.directory().generation();
        long ahead = sources.generations(source.url()).stream()
                .flatMap(directory -> RestoreSources.newest(
                        source.url(),
                        directory,
                        listed -> listed.timeMs() > source.listed().timeMs(),
                        backup -> backup.getLogsList().stream().map(name).anyMatch(ends::containsKey))
                        .stream())
                .filter(later -> later.directory().generation().equals(generation)
                        || later.backup().getMetadata().getAncestorsList().contains(generation))
                .flatMap(later -> later.backup().getLogsList().stream())
                .mapToLong(log -> log.getEndOffset() - ends.getOrDefault(name.apply(log), log.getEndOffset()))
                .reduce(aheadInDeletedTopics(source, ends), Math::max);
        return size == 0 ? 0 : size * (1 + (ahead + size / 2) / size);
    }

    private long aheadInDeletedTopics(SourceBackup source, Map<String, Long> ends) {
        MetadataImage lost = SavedImages.unpack(source.backup().getMetadata().getRecords());
        Map<String, Long> used = TierTables.endsOfDeletedGaps(cluster.currentImage());
        return lost.topics().stream()
                .mapToLong(topic -> used.getOrDefault(TierTables.firstId(lost, topic.id()), 0L)
                        - ends.getOrDefault(topic.name() + "-0", Long.MAX_VALUE))
                .reduce(0, Math::max);
    }

    /** A repeated restore continues with the backup of its first attempt. */
    private SourceBackup source(MetadataImage own, BackupChoice choice, List<String> patterns) {
        Lineage lineage = SavedImages.lineage(own);
        if (!patterns.isEmpty() && SavedImages.isHalfRestored(own)) {
            throw BackupContext.rejection("The restore of the whole cluster is unfinished. Repeat it without --topic.");
        }
        Optional<String> begun = patterns.isEmpty()
                ? Optional.of(lineage.getFingerprint()).filter(_ -> lineage.getStage() != Lineage.Stage.NONE)
                : unfinishedOrigins(own)
                        .filter(origin -> Wildcards.matches(patterns, origin[1]))
                        .map(origin -> origin[0])
                        .findFirst();
        Predicate<Backup> hasTopics = backup -> patterns.stream()
                .allMatch(pattern -> backup.getLogsList().stream()
                        .anyMatch(log -> Wildcards.matches(List.of(pattern), log.getTopic())));
        if (begun.isEmpty()) {
            SourceBackup chosen = sources.choose(choice, ownGeneration(), !patterns.isEmpty(), hasTopics);
            return patterns.isEmpty() ? chosen : new TopicBackupChoice(chosen, patterns).checked(choice.at() != null);
        }
        String key = begun.get();
        String url = sources.url(choice.url());
        String generation = key.split("/", 2)[0];
        return RestoreSources.newest(
                        url,
                        new BackupStore(sources.store(url), generation),
                        listed -> listed.key().equals(key),
                        hasTopics)
                .filter(_ -> choice.generation() == null || generation.equals(choice.generation()))
                .filter(_ -> choice.at() == null
                        || sources.choose(new BackupChoice(url, generation, choice.at()), "", true, hasTopics)
                                .listed()
                                .key()
                                .equals(key))
                .orElseThrow(() -> BackupContext.rejection(
                        "An earlier restore has used the backup " + key + ", which is gone or is not the chosen one. "
                                + (patterns.isEmpty()
                                        ? "Another backup needs a new cluster."
                                        : "To use another, delete the unfinished topics.")));
    }

    /** Waits a while for the tiered objects to be copied. */
    public boolean requireSourceUnneeded() {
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
