package io.jofka.node.tier.backup;

import io.jofka.api.model.BackupInfo;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.records.idempotency.IdempotencyConfig;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.Backup;
import io.jofka.node.tier.proto.Chunk;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.proto.SavedLog;
import io.jofka.node.tier.store.VerifiedReads;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Makes one backup in the cluster's store, and deletes what has expired. Blocks; single use. */
final class BackupRun {
    private static final int THREADS = 2;
    private static final int ATTEMPTS = 10;

    private final BackupContext cluster;
    private final Cuts cuts;
    private final BackupStore target;
    private final StorePin pin;
    private final Function<RemoteLog, CompletableFuture<Manifest>> manifests;
    private final List<BackupStore.Listed> earlier;
    private final Map<String, Long> chunkSizes;
    private final Map<TopicPartition, SavedLog> ofEarlierBackup = new HashMap<>();
    private final Map<TopicPartition, SavedLog> ofEarlierCut = new ConcurrentHashMap<>();
    private final Set<String> incompletePartitions = new ConcurrentSkipListSet<>();

    BackupRun(Cuts cuts, BackupStore target, StorePin pin, Function<RemoteLog, CompletableFuture<Manifest>> manifests) {
        this.cluster = cuts.cluster();
        this.cuts = cuts;
        this.target = target;
        this.pin = pin;
        this.manifests = manifests;
        this.earlier = target.list();
        this.chunkSizes = new VerifiedReads(target.store()).sizes(target.chunkDirectory());
        earlier.stream().limit(1).flatMap(last -> target.read(last).stream()).forEach(last -> {
            MetadataImage image = SavedImages.unpack(last.getMetadata().getRecords());
            BackupStore.allLogs(last)
                    .forEach(log -> ofEarlierBackup.put(
                            new TopicPartition(
                                    image.topic(log.getTopic()).orElseThrow().id(), log.getPartition()),
                            log));
        });
    }

    /** @param exclusion why a topic is saved without its records */
    BackupInfo save(boolean isScheduled, Function<TopicImage, Optional<String>> exclusion) {
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            Cuts.Cut cut = cuts.take(topic -> !isBeingRestored(topic), BackupContext.TIMEOUT_MS);
            if (SavedImages.isHalfRestored(cut.image())) {
                throw BackupContext.rejection("The restore of this cluster is unfinished.");
            }
            incompletePartitions.clear();
            List<SavedLog> logs = cluster.inParallel(
                    THREADS,
                    cut.parts(),
                    part -> copy(part, exclusion.apply(part.topic()).isEmpty()));
            if (incompletePartitions.isEmpty()) {
                Backup backup = manifest(cut, logs, exclusion);
                pin.confirm();
                // it becomes the newest even if the clock has gone back
                BackupStore.Listed written = target.write(
                        Math.max(
                                cut.timeMs(),
                                earlier.isEmpty() ? 0 : earlier.getFirst().timeMs() + 1),
                        isScheduled,
                        backup);
                confirmOrDelete(written);
                return target.info(written, backup, List.of());
            }
        }
        throw BackupContext.rejection(
                "The records of " + incompletePartitions
                        + " are deleted faster than they can be saved. Raise their retention, or list their topics in jofka.backup.exclude.");
    }

    private void confirmOrDelete(BackupStore.Listed written) {
        try {
            pin.confirm();
        } catch (ProblemException e) {
            target.delete(written);
            throw e;
        }
    }

    private boolean isBeingRestored(TopicImage topic) {
        return cluster.currentImage()
                .table(TierTables.RESTORING)
                .rows()
                .containsKey(topic.id().toString());
    }

    /** The folders in the source of a restore that have objects of this partition which are not copied yet. */
    private List<String> sourceDirectories(Cuts.Part part) {
        return part
                .remote()
                .flatMap(log -> BackupContext.rowText(cluster.currentImage(), BackupContext.SOURCES, log.directory()))
                .stream()
                .flatMap(String::lines)
                .skip(1)
                .toList();
    }

    private Backup manifest(Cuts.Cut cut, List<SavedLog> logs, Function<TopicImage, Optional<String>> exclusion) {
        Backup.Builder backup = Backup.newBuilder()
                .setMetadata(SavedImages.of(cluster, cut.image()))
                .addAllLogs(logs.stream().filter(log -> !hasKeys(log)).toList())
                .addAllKeys(logs.stream().filter(BackupRun::hasKeys).toList())
                .addAllGroups(cut.groups())
                .addAllQueues(cut.queues())
                .setAddedBytes(logs.stream()
                        .flatMap(log -> log.getChunksList().stream())
                        .filter(chunk -> !isIntact(chunk))
                        .mapToLong(Chunk::getBytes)
                        .sum());
        logs.forEach(log -> log.getTiered().getObjectsList().stream()
                .filter(this::isDamaged)
                .forEach(object -> backup.addDamage("The tiered object " + ObjectKey.of(log.getTiered(), object)
                        + " of topic " + log.getTopic() + " was found damaged. Put it back, and verify again.")));
        cut.parts().stream()
                .filter(part -> !sourceDirectories(part).isEmpty())
                .map(part -> part.topic().name())
                .distinct()
                .forEach(topic ->
                        backup.addNotes("This backup may need the source from which the tiered records of topic "
                                + topic + " were still being copied."));
        Set<String> saved = logs.stream().map(SavedLog::getTopic).collect(Collectors.toSet());
        for (TopicImage topic : BackupContext.topics(cut.image())) {
            if (!saved.contains(topic.name())) {
                backup.addDamage("Topic " + topic.name() + " is missing, because it was being restored.");
            }
            exclusion
                    .apply(topic)
                    .ifPresent(why ->
                            backup.addNotes("Topic " + topic.name() + " is saved without its records, " + why + "."));
        }
        return backup.build();
    }

    private static boolean hasKeys(SavedLog log) {
        return log.getTopic().equals(IdempotencyConfig.TOPIC);
    }

    private SavedLog copy(Cuts.Part part, boolean withRecords) {
        pin.renew();
        LogCopy copy = new LogCopy(cluster, target, pin, part);
        if (!withRecords) {
            return copy.withoutRecords();
        }
        SavedLog ofThisRun = ofEarlierCut.get(part.id());
        SavedLog saved = ofThisRun != null
                ? copy.run(remote(part), ofThisRun, _ -> true)
                : copy.run(remote(part), incrementalBase(part), this::isIntact);
        ofEarlierCut.put(part.id(), saved);
        if (copy.hasMissedRecords()) {
            incompletePartitions.add(part.name());
        }
        return saved;
    }

    /** Ends before a damaged object whose records are still on disk, so that they are saved as chunks. */
    private Manifest remote(Cuts.Part part) {
        Manifest all = part.remote()
                .filter(RemoteLog::hasRecords)
                .map(log -> manifests.apply(log).join())
                .orElse(Manifest.getDefaultInstance());
        return all.toBuilder()
                .addAllFolders(sourceDirectories(part))
                .clearObjects()
                .addAllObjects(all.getObjectsList().stream()
                        .takeWhile(object -> !isDamaged(object)
                                || Math.max(
                                                object.getBaseOffset(),
                                                part.offsets().logStartOffset())
                                        < part.localStart())
                        .toList())
                .build();
    }

    private boolean isDamaged(DataObject object) {
        return chunkSizes.containsKey(target.damageMarker(object.getRandom()));
    }

    /** A compacted log is saved anew if a tombstone may have come and gone, or if most of the saved records are replaced. */
    private SavedLog incrementalBase(Cuts.Part part) {
        SavedLog last = ofEarlierBackup.get(part.id());
        TopicSettings topic = cluster.settings(part.topic());
        return last == null
                        || (topic.compact()
                                && (cluster.wallMs() - earlier.getFirst().timeMs() >= topic.deleteRetentionMs() / 2
                                        || BackupStore.bytes(last) > 2 * part.localBytes()))
                ? SavedLog.getDefaultInstance()
                : last;
    }

    private boolean isIntact(Chunk chunk) {
        String key = target.key(chunk);
        return chunkSizes.getOrDefault(key, -1L) == chunk.getBytes()
                && !chunkSizes.containsKey(key + BackupStore.DAMAGED);
    }

    /** Also deletes the chunks of failed backups. Only chunks that were listed under this pin can be among them. */
    void deleteExpired(long newestMs, long keepMs) {
        List<BackupStore.Listed> kept = target.list();
        List<BackupStore.Listed> expired = BackupRules.expired(kept, cluster.wallMs(), keepMs);
        if (expired.isEmpty() || kept.getFirst().timeMs() != newestMs) {
            return;
        }
        kept.removeAll(expired);
        expired.forEach(target::delete);
        for (BackupStore.Listed listed : kept) {
            pin.renew();
            Optional<Backup> backup = target.read(listed);
            if (backup.isEmpty()) {
                // its chunks are unknown until it has expired
                return;
            }
            BackupStore.allLogs(backup.get())
                    .flatMap(log -> log.getChunksList().stream())
                    .map(target::key)
                    .forEach(chunkSizes::remove);
        }
        chunkSizes.keySet().removeIf(key -> key.endsWith(BackupStore.DAMAGED));
        for (String key : chunkSizes.keySet()) {
            pin.renew();
            target.store().delete(key).join();
        }
    }
}
