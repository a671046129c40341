package io.jofka.node.backup.restore;

import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.proto.SavedMetadata;
import io.jofka.node.backup.proto.SavedPosition;
import io.jofka.node.backup.proto.SavedPositions;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.backup.save.BackupContents;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.Cuts;
import io.jofka.node.backup.save.SavedImages;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.tier.read.ManifestChoice;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.stream.IntStream;

/** Reads the snapshots and tiered objects of an earlier version as a backup. Blocks; single use. */
final class SnapshotReader {
    private static final int THREADS = 8;

    private final SnapshotDirectory directory;
    private final List<String> damage = Collections.synchronizedList(new ArrayList<>());

    SnapshotReader(SnapshotDirectory directory) {
        this.directory = directory;
    }

    Optional<Backup> read() {
        return directory.read(SnapshotDirectory.METADATA, damage::add).map(this::backup);
    }

    private Backup backup(SavedMetadata metadata) {
        MetadataImage image = SavedImages.unpack(metadata.getRecords());
        Backup.Builder backup = Backup.newBuilder()
                .setMetadata(metadata)
                .addNotes(
                        "An earlier version has written this store. It has only the uploaded records of tiered topics, so transactions and the state of applications may be incomplete. Queues repeat all jobs from their first unfinished one.");
        Set<String> known = new HashSet<>(TierTables.keys(image, TierTables.RETIRED));
        for (TopicImage topic : BackupContext.topics(image)) {
            TierTables.directory(image, topic.id()).ifPresent(known::add);
            backup.addAllLogs(BackupContext.mapConcurrently(
                    THREADS,
                    IntStream.range(0, partitionCount(image, topic)).boxed().toList(),
                    number -> log(image, topic, number)));
        }
        String root = directory.generation() + "/";
        directory.store().directories(root).join().stream()
                .filter(name -> name.contains(".") && !known.contains(root + name + "/"))
                .forEach(name -> damage.add("The snapshot has no topic for the folder " + root + name + "."));
        directory
                .read(SnapshotDirectory.OFFSETS, damage::add)
                .ifPresentOrElse(
                        offsets -> {
                            offsets.getGroupsMap()
                                    .forEach((group, saved) -> backup.addAllGroups(progress(image, group, saved)));
                            QueueBackups.in(image)
                                    .forEach(queue -> backup.addAllQueues(progress(
                                            image,
                                            queue.name(),
                                            offsets.getQueuesOrDefault(
                                                    queue.definition().getId(), SavedPositions.getDefaultInstance()))));
                        },
                        () -> damage.add("The offsets of groups and queues are missing."));
        return BackupContents.indexed(backup.addAllDamage(damage).build(), image);
    }

    /** Partitions may have been added after the snapshot. */
    private int partitionCount(MetadataImage image, TopicImage topic) {
        return TierTables.directory(image, topic.id()).stream()
                .flatMap(ofTopic -> directory.store().directories(ofTopic).join().stream())
                .filter(name -> name.matches("\\d{1,4}"))
                .mapToInt(name -> Integer.parseInt(name) + 1)
                .reduce(topic.partitions().size(), Math::max);
    }

    private SavedLog log(MetadataImage image, TopicImage topic, int number) {
        SavedLog.Builder log = SavedLog.newBuilder().setTopic(topic.name()).setPartition(number);
        TierTables.log(image, new TopicPartition(topic.id(), number)).ifPresent(pointer -> {
            ManifestChoice.Choice choice =
                    ManifestChoice.of(directory.store(), pointer).join();
            choice.damage().forEach(message -> damage.add(topic.name() + "-" + number + ": " + message));
            log.setStartOffset(choice.log().logStart())
                    .setEndOffset(choice.log().remoteEnd())
                    .setTiered(choice.manifest());
        });
        return log.build();
    }

    /** Only in tiered topics: the others may come from a folder, with its offsets. */
    private static List<SavedProgress> progress(MetadataImage image, String name, SavedPositions saved) {
        List<SavedProgress> all = new ArrayList<>();
        for (SavedPosition one : saved.getPositionsList()) {
            TopicPartition id = new TopicPartition(new UUID(one.getTopicHigh(), one.getTopicLow()), one.getPartition());
            image.topic(id.topicId())
                    .filter(topic -> TierTables.activation(image, topic.id()).isPresent())
                    .ifPresent(topic -> all.add(Cuts.progress(name, topic, id, one.getOffset())
                            .setMetadata(one.getMetadata())
                            .build()));
        }
        return all;
    }
}
