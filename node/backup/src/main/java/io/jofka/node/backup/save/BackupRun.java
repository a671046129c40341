package io.jofka.node.backup.save;

import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.Chunk;
import io.jofka.node.backup.proto.Pack;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.common.Invariant;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicSettings;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Copies the records of one backup, and builds its manifest. What it cannot read keeps its state from the previous backup, and
 * is named. Blocks; single use.
 *
 * <p>Invariant: a topic is saved with all of its partitions or with none, because a restore finds them by their numbers.
 *
 * <p>A partition is <em>overtaken</em> if retention is faster than the copy:
 * <ol>
 *   <li>The cut ends at offset 1,000, and the copy has reached 200.
 *   <li>Retention moves the log start to 1,200, so the backup would have no record of the partition.
 *   <li>The run takes a later cut of all partitions, and keeps the chunks that still belong to it.
 * </ol>
 */
final class BackupRun {
    private static final int THREADS = 2;
    private static final int ATTEMPTS = 10;

    /** @param backup without its metadata */
    record Result(long timeMs, MetadataImage image, Backup backup) {}

    private final BackupContext cluster;
    private final Cuts cuts;
    private final BackupTarget target;
    private final PreviousBackup previous;
    private final ChunkWriter writer;
    private final EarlierChunks earlierChunks;
    private final TieredObjects tiered;
    private final Map<TopicPartition, SavedLog> ofEarlierCut = new ConcurrentHashMap<>();
    private final Set<TopicPartition> overtaken = ConcurrentHashMap.newKeySet();

    BackupRun(Cuts cuts, BackupTarget target, PreviousBackup previous) {
        this.cluster = cuts.cluster();
        this.cuts = cuts;
        this.target = target;
        this.previous = previous;
        this.writer = new ChunkWriter(cluster, target);
        this.earlierChunks = previous.chunks(target.damaged());
        this.tiered = new TieredObjects(cluster, target);
    }

    /** @param exclusion why a topic is saved without chunks */
    Result save(Predicate<TopicImage> selection, Function<TopicImage, Optional<String>> exclusion) {
        for (int attempt = 1; ; attempt++) {
            Cuts.Cut cut = cuts.takeWhatIsReadable(
                    topic ->
                            selection.test(topic) && !BackupContext.isBeingRestored(cluster.currentImage(), topic.id()),
                    previous.hasOmissions() ? 0 : BackupTarget.PATIENCE_MS);
            if (SavedImages.isHalfRestored(cut.image())) {
                throw BackupContext.rejection("The restore of this cluster is unfinished.");
            }
            overtaken.clear();
            Map<TopicPartition, SavedLog> logs = new ConcurrentHashMap<>();
            forEachPart(
                    cut,
                    part -> copy(cut, part, exclusion.apply(part.topic()).isEmpty())
                            .ifPresent(log -> logs.put(part.id(), log)));
            repack(cut, logs);
            if (attempt == ATTEMPTS) {
                overtaken.forEach(id -> cut.omissions()
                        .partitions
                        .put(id, "Its records are deleted faster than they can be saved. Raise its retention."));
            }
            if (attempt == ATTEMPTS || overtaken.isEmpty()) {
                return new Result(cut.timeMs(), cut.image(), manifest(cut, logs, selection, exclusion));
            } else if (attempt > 1) {
                // a leader rejects reads of deleted records a moment before it reports its new start
                boolean _ = cluster.pause();
            }
        }
    }

    private void forEachPart(Cuts.Cut cut, Consumer<Cuts.Part> work) {
        var _ = cluster.inParallel(THREADS, cut.parts(), part -> {
            work.accept(part);
            return part;
        });
    }

    /** Moves the chunks out of packs that also hold records which the backup no longer has, so that these can leave the store. */
    private void repack(Cuts.Cut cut, Map<TopicPartition, SavedLog> logs) {
        EarlierChunks due = earlierChunks.replacing(
                BackupRules.partlyUsed(earlierChunks.packs().values(), logs.values())
                        .filter(pack -> Math.abs(cluster.wallMs() - pack.getWrittenMs()) >= target.lingerMs())
                        .map(Pack::getRandom)
                        .collect(Collectors.toSet()));
        forEachPart(cut, part -> {
            SavedLog log = logs.get(part.id());
            if (log != null && log.getChunksList().stream().anyMatch(due::isReplaced)) {
                try {
                    logs.put(part.id(), copy(part, due, log, false));
                } catch (LogCopy.Unreadable e) {
                    // its chunks stay where they are, and the next backup tries again
                }
            }
        });
    }

    private Optional<SavedLog> copy(Cuts.Cut cut, Cuts.Part part, boolean withChunks) {
        target.pin().renew();
        if (!withChunks) {
            return Optional.of(tiered.checked(
                    new LogCopy(cluster, target, writer, earlierChunks, part).withoutChunks(tiered.of(part))));
        }
        SavedLog ofThisRun = ofEarlierCut.get(part.id());
        SavedLog last = ofThisRun != null ? ofThisRun : previous.log(part.id()).orElse(SavedLog.getDefaultInstance());
        try {
            return Optional.of(copyOrKeep(part, last, ofThisRun == null && mayHaveLostRecords(part, last)));
        } catch (LogCopy.Unreadable e) {
            cut.omissions().partitions.put(part.id(), String.valueOf(e.getMessage()));
            return Optional.empty();
        }
    }

    /** If the log is damaged where chunks are to be merged, they are the better copy. */
    private SavedLog copyOrKeep(Cuts.Part part, SavedLog last, boolean mayHaveLostRecords) {
        try {
            return copy(part, earlierChunks, last, mayHaveLostRecords);
        } catch (LogCopy.Unreadable e) {
            if (!e.isDamage() || last.getChunksList().stream().noneMatch(earlierChunks::isReplaced)) {
                throw e;
            }
            return copy(part, earlierChunks.replacing(target.damaged()), last, mayHaveLostRecords);
        }
    }

    private SavedLog copy(Cuts.Part part, EarlierChunks chunks, SavedLog last, boolean mayHaveLostRecords) {
        LogCopy copy = new LogCopy(cluster, target, writer, chunks, part);
        SavedLog saved = copy.run(tiered.of(part), last, mayHaveLostRecords);
        ofEarlierCut.put(part.id(), saved);
        if (copy.hasMissedRecords()) {
            overtaken.add(part.id());
        }
        return tiered.checked(saved);
    }

    /** Compaction may have erased a value, removed a tombstone that no backup has seen, or replaced most of the saved records. */
    private boolean mayHaveLostRecords(Cuts.Part part, SavedLog last) {
        TopicSettings topic = cluster.settings(part.topic());
        long nowMs = cluster.wallMs();
        return (last.getComparedMs() != 0 && Math.abs(nowMs - last.getComparedMs()) >= target.lingerMs())
                || (topic.compact()
                        && (last.getComparedMs() == 0
                                || !last.getProblem().isEmpty()
                                || nowMs - previous.timeMs() >= topic.deleteRetentionMs() / 2
                                || BackupContents.bytes(last) > 2 * part.localBytes()));
    }

    private Backup manifest(
            Cuts.Cut cut,
            Map<TopicPartition, SavedLog> copied,
            Predicate<TopicImage> selection,
            Function<TopicImage, Optional<String>> exclusion) {
        Backup.Builder backup =
                Backup.newBuilder().setCopiesTieredRecords(target.tiered().isEmpty());
        for (TopicImage topic : cut.image().topics()) {
            List<SavedLog> logs = topic.partitions().stream()
                    .map(one -> new TopicPartition(topic.id(), one.partition()))
                    .flatMap(id -> Optional.ofNullable(
                            cut.omissions().partitions.get(id))
                            .map(why -> previous.substitute(
                                    topic, id, why, exclusion.apply(topic).isPresent()))
                            .or(() -> Optional.ofNullable(copied.get(id)))
                            .stream())
                    .toList();
            Invariant.check(
                    logs.isEmpty() || logs.size() == topic.partitions().size(),
                    "only some partitions of %s are saved",
                    topic.name());
            if (topic.internal()) {
                backup.addAllKeys(logs);
            } else if (!logs.isEmpty()) {
                backup.addAllLogs(logs);
                exclusion
                        .apply(topic)
                        .ifPresent(why -> backup.addNotes("Topic " + topic.name() + " is saved "
                                + (logs.stream().anyMatch(SavedLog::hasTiered)
                                        ? "with only its tiered records, "
                                        : "without its records, ")
                                + why + "."));
            } else if (selection.test(topic)) {
                backup.addMissingTopics(topic.name());
            }
        }
        previous.addProgress(backup, cut);
        Set<Long> named = BackupContents.allLogs(backup)
                .flatMap(log -> log.getChunksList().stream())
                .map(Chunk::getRandom)
                .collect(Collectors.toSet());
        return backup.addAllNotes(tiered.notes(cut))
                .setNumber(earlierChunks.number())
                .addAllPacks(Stream.concat(earlierChunks.packs().values().stream(), writer.finish().stream())
                        .filter(pack -> named.contains(pack.getRandom()))
                        .toList())
                .setAddedBytes(copied.values().stream()
                        .flatMap(log -> log.getChunksList().stream())
                        .filter(writer::hasWritten)
                        .mapToLong(Chunk::getBytes)
                        .sum())
                .build();
    }
}
