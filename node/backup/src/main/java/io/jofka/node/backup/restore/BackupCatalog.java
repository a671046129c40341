package io.jofka.node.backup.restore;

import com.google.common.collect.Sets;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupChoice;
import io.jofka.api.model.BackupContent;
import io.jofka.api.model.BackupInfo;
import io.jofka.api.model.TierGeneration;
import io.jofka.node.access.AclOperation;
import io.jofka.node.backup.proto.SavedMetadata;
import io.jofka.node.backup.save.BackupContents;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.BackupStore;
import io.jofka.node.backup.save.DamageMarkers;
import io.jofka.node.backup.save.SavedImages;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.tier.store.LeasedStore;
import io.jofka.node.tier.store.OwnStore;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.LongPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Lists and verifies the backups in the stores of this node. Thread-safe; blocks, and throws problems.
 *
 * @param own the store of this cluster's backups
 */
public record BackupCatalog(BackupContext cluster, OwnStore own, RestoreSources sources) {
    private String ownGeneration() {
        return own.leased().generation().orElse("");
    }

    BackupChooser chooser(BackupSource source, BackupChoice choice) {
        return new BackupChooser(source, choice, ownGeneration(), cluster.wallMs());
    }

    private SourceBackup choose(BackupChoice choice) {
        return chooser(sources.at(choice.url()), choice).ofCluster(true);
    }

    /** Newest first. */
    public List<BackupInfo> list(@Nullable String url) {
        return sources.at(url).generations().stream()
                .flatMap(directory -> cluster
                        .inParallel(
                                BackupContext.STORE_THREADS,
                                BackupSource.backups(directory),
                                listed -> BackupSource.info(directory, listed))
                        .stream())
                .sorted(Comparator.comparing(BackupInfo::createdAt).reversed())
                .toList();
    }

    /** What the caller may describe of a backup. */
    public BackupContent content(BackupChoice choice) {
        SourceBackup chosen = choose(choice);
        CallerAccess caller = CallerAccess.current();
        return BackupContents.content(
                chosen.backup(),
                SavedImages.unpack(chosen.backup().getMetadata().getRecords()),
                chosen.listed().time(),
                (type, name) -> caller.isVisible(AclOperation.DESCRIBE_CONFIGS, type, name));
    }

    /** Selects the backup of exactly one time, or all before a time. */
    public LongPredicate times(@Nullable String at, @Nullable String before) {
        if (at != null && before == null) {
            long atMs = BackupChooser.timeMs("/at", at, cluster.wallMs());
            return timeMs -> timeMs == atMs;
        } else if (before != null && at == null) {
            long beforeMs = BackupChooser.timeMs("/before", before, cluster.wallMs());
            return timeMs -> timeMs < beforeMs;
        }
        throw new ProblemException(Fault.INVALID_PARAMETER, "Give either 'at' or 'before'.");
    }

    public List<TierGeneration> generations() {
        ClusterImage image = cluster.currentImage();
        String ofAncestors = SavedImages.isHalfRestored(image)
                ? "restoring"
                : image.table(BackupContext.SOURCES).rows().isEmpty() ? "adopted" : "restored";
        return sources.stores().keySet().stream()
                .limit(1)
                .map(sources::at)
                .flatMap(source -> source.generations().stream()
                        .flatMap(directory -> source.newest(directory, _ -> true, _ -> true).stream()))
                .map(found -> {
                    String name = found.directory().generation();
                    SavedMetadata saved = found.backup().getMetadata();
                    String role = name.equals(ownGeneration())
                            ? "own"
                            : SavedImages.lineage(image).containsAncestors(name) ? ofAncestors : "other";
                    return new TierGeneration(
                            name,
                            role,
                            found.listed().time(),
                            saved.getCluster(),
                            saved.getTopics(),
                            List.copyOf(saved.getAncestorsList()));
                })
                .sorted(Comparator.comparing(TierGeneration::savedAt).reversed())
                .toList();
    }

    /** For the cluster's own backups, it stores the result. The next backup then saves damaged records anew. */
    public BackupInfo verify(BackupChoice choice) {
        SourceBackup source = choose(choice);
        List<SourceBackup.BackupObject> pieces = BackupContents.allLogs(source.backup())
                .flatMap(log -> source.pieces(log).stream())
                .toList();
        List<SourceBackup.BackupObject> damaged = source.readAll(cluster, pieces, _ -> {});
        BackupStore.Listed listed = source.listed();
        LeasedStore store = own.leased();
        if (source.directory().generation().equals(ownGeneration())
                && source.source().url().equals(own.url())
                && store.isReady()) {
            DamageMarkers markers = new DamageMarkers(store, ownGeneration());
            Set<Long> found =
                    damaged.stream().map(SourceBackup.BackupObject::random).collect(Collectors.toSet());
            found.forEach(markers::add);
            pieces.stream()
                    .map(SourceBackup.BackupObject::random)
                    .filter(Sets.difference(markers.list(), found)::contains)
                    .distinct()
                    .forEach(markers::remove);
            new BackupStore(store, ownGeneration())
                    .mark(listed, damaged.isEmpty(), Instant.ofEpochMilli(cluster.wallMs()));
        }
        var verified =
                new BackupStore.Listed(listed.key(), listed.timeMs(), listed.isScheduled(), listed.bytes(), "verified");
        return source.directory()
                .info(
                        verified,
                        BackupContents.summary(source.backup()),
                        damaged.stream().map(SourceBackup.BackupObject::damage).toList());
    }
}
