package io.jofka.node.tier.restore;

import com.google.protobuf.ByteString;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.tier.backup.BackupContext;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import io.jofka.node.tier.proto.SavedLog;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** One topic of a restore, and the metadata that creates and finishes it. Pure. */
record TopicPlan(
        TopicImage saved,
        String name,
        UUID id,
        String origin,
        Map<String, String> configs,
        List<SavedLog> logs,
        boolean isTiered) {
    /** Until all records are restored, none may be rejected, expire, be compacted or be stored with another timestamp. */
    private static final Map<String, String> INTERIM = Map.of(
            "cleanup.policy", "delete",
            "retention.ms", "-1",
            "retention.bytes", "-1",
            "compression.type", "producer",
            "segment.bytes", Integer.toString(128 << 20),
            "message.timestamp.type", "CreateTime",
            "max.message.bytes", Integer.toString(Integer.MAX_VALUE),
            "message.timestamp.after.max.ms", Long.toString(Long.MAX_VALUE),
            "message.timestamp.before.max.ms", Long.toString(Long.MAX_VALUE));

    /**
     * To be committed together, so that no leader ever sees a partition without its pointer.
     *
     * @param manifests takes the objects to store before, by key
     */
    List<MetadataRecord> creation(RestorePlan plan, BiConsumer<String, byte[]> manifests) {
        Map<String, Optional<String>> interim = new HashMap<>();
        Stream.of(configs, INTERIM).forEach(some -> some.forEach((key, value) -> interim.put(key, Optional.of(value))));
        interim.keySet().removeIf(key -> key.startsWith("schema."));
        List<MetadataRecord> records = new ArrayList<>(List.of(
                new MetadataRecord.Topic(name, id, false, -1, -1),
                new MetadataRecord.TopicConfig(id, interim),
                row(TierTables.RESTORE, RestorePlan.ORIGIN + id, BackupContext.rowValue(origin))));
        if (isTiered) {
            records.add(row(TierTables.STATE, TierTables.TOPIC + id, BackupContext.rowValue(activation())));
        }
        for (SavedLog log : logs) {
            int epoch = CopyEpochs.asWritable(RecoveryMargins.EPOCHS
                    + log.getTiered().getObjectsList().stream()
                            .mapToInt(DataObject::getLeaderEpoch)
                            .reduce(
                                    saved.partition(log.getPartition())
                                            .map(PartitionImage::leaderEpoch)
                                            .orElse(0),
                                    Math::max));
            if (isTiered) {
                records.addAll(pointer(plan, log, epoch, manifests));
            }
            gaps(plan, log).forEach(gap -> records.add(new MetadataRecord.TableChange(OffsetGaps.TABLE, 0, gap.row())));
            records.add(new MetadataRecord.Partition(
                    id,
                    new PartitionImage(
                            log.getPartition(),
                            saved.partitions().getFirst().target(),
                            List.of(),
                            List.of(),
                            -1,
                            epoch,
                            0)));
        }
        return records;
    }

    /** The offset gaps of the saved partition, and the gap that this restore adds. */
    private Stream<OffsetGaps.Gap> gaps(RestorePlan plan, SavedLog log) {
        TopicPartition partition = new TopicPartition(id, log.getPartition());
        return Stream.concat(
                        OffsetGaps.of(plan.sourceImage, new TopicPartition(saved.id(), log.getPartition())).stream()
                                .map(old -> new OffsetGaps.Gap(
                                        partition, old.start(), Math.min(old.end(), log.getEndOffset()))),
                        Stream.of(new OffsetGaps.Gap(partition, log.getEndOffset(), plan.nextOffset(this, log))))
                .filter(gap -> gap.start() < gap.end());
    }

    /** The id of the tiering activation. Its leading zero prevents collisions with ids that this cluster assigns. */
    private String activation() {
        return "0" + Long.toUnsignedString(id.getLeastSignificantBits());
    }

    /** Names the tiered objects in this cluster's folder, to which {@link SourceCopies} copies them. */
    private List<MetadataRecord> pointer(
            RestorePlan plan, SavedLog log, int epoch, BiConsumer<String, byte[]> manifests) {
        Manifest old = log.getTiered();
        List<DataObject> objects = old.getObjectsList().stream()
                .takeWhile(object -> !plan.missingKeys.contains(ObjectKey.of(old, object)))
                .map(object -> object.toBuilder().clearFolder().build())
                .toList();
        if (objects.isEmpty()) {
            return List.of();
        }
        String directory = TierTables.generation(plan.targetImage).orElseThrow() + "/" + id + "." + activation() + "/"
                + log.getPartition() + "/";
        Manifest manifest = Manifest.newBuilder()
                .setTopic(name)
                .setLogStart(log.getStartOffset())
                .setMaxProducerId(old.getMaxProducerId())
                .addFolders(directory)
                .addAllObjects(objects)
                .addAllEpochs(old.getEpochsList().stream()
                        .filter(start -> start.getOffset() < objects.getLast().getEndOffset())
                        .toList())
                .build();
        long version = objects.stream().mapToLong(DataObject::getVersion).max().orElseThrow() + 1;
        String key = new ObjectKey(directory, version, epoch - 1, id.getMostSignificantBits(), true).toString();
        byte[] framed = Frame.MANIFEST.encode(manifest);
        manifests.accept(key, framed);
        return List.of(
                row(
                        TierTables.POINTERS,
                        activation() + "/" + log.getPartition(),
                        Optional.of(Manifests.pointer(directory, version, key, manifest, framed)
                                .encode())),
                row(
                        BackupContext.SOURCES,
                        directory,
                        BackupContext.rowValue(plan.source.url() + "\n" + String.join("\n", old.getFoldersList()))));
    }

    /** Keeps clients and earlier attempts from writing. */
    MetadataRecord reservation(long producer) {
        return row(TierTables.RESTORING, id.toString(), BackupContext.rowValue(Long.toString(producer)));
    }

    List<MetadataRecord> completion() {
        Map<String, Optional<String>> changes = new HashMap<>();
        Stream.of(INTERIM, configs)
                .flatMap(some -> some.keySet().stream())
                .forEach(key -> changes.put(key, Optional.ofNullable(configs.get(key))));
        return List.of(
                new MetadataRecord.TopicConfig(id, changes),
                row(TierTables.RESTORING, id.toString(), Optional.empty()));
    }

    static MetadataRecord row(String table, String key, Optional<ByteString> value) {
        return new MetadataRecord.TableChange(table, 0, Map.of(key, value));
    }
}
