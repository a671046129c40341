package io.jofka.node.backup.restore;

import com.google.common.collect.Maps;
import io.jofka.node.backup.proto.OwnConfigs;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.tier.format.Frame;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.DataObject;
import io.jofka.node.tier.proto.Manifest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * One topic of a restore, and the metadata that begins and finishes it. Pure.
 *
 * @param configs those that it has in the end
 */
record TopicPlan(
        TopicImage saved,
        Target target,
        Map<String, String> configs,
        List<SavedLog> logs,
        int replicas,
        boolean isTiered,
        long gap) {
    /** Prefix of the rows of {@link TierTables#RESTORE}, by the id of a topic that is being filled, with its {@link OwnConfigs}. */
    static final String OWN_CONFIGS = "configs/";

    /** What becomes of the topic. */
    enum Action {
        CREATE,
        /** An earlier attempt has begun it. */
        CONTINUE,
        /** It exists, and has none of the saved records or only the first ones. */
        FILL,
        /** It stays as it is. */
        KEEP
    }

    /** @param ownConfigs those that it had before the restore */
    record Target(String name, UUID id, Action action, Map<String, String> ownConfigs) {}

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

    String name() {
        return target.name();
    }

    UUID id() {
        return target.id();
    }

    boolean isWritten() {
        return target.action() != Action.KEEP;
    }

    /** The offset of the first new record. */
    long nextOffset(SavedLog log) {
        return log.getEndOffset() + gap;
    }

    /**
     * To be committed together, so that no leader ever sees a partition without its pointer.
     *
     * @param producer the only one that may write; that keeps out clients and earlier attempts
     * @param manifests takes the objects to store before, by key
     */
    List<MetadataRecord> beginning(RestorePlan plan, long producer, BiConsumer<String, byte[]> manifests) {
        Map<String, Optional<String>> interim = new HashMap<>();
        Stream.of(configs, INTERIM).forEach(some -> some.forEach((key, value) -> interim.put(key, Optional.of(value))));
        interim.replaceAll((key, value) -> value.filter(_ -> !isAboutSchemas(key)));
        List<MetadataRecord> records = new ArrayList<>();
        if (target.action() == Action.CREATE) {
            records.add(new MetadataRecord.Topic(name(), id(), false, -1, -1));
        }
        records.addAll(List.of(
                new MetadataRecord.TopicConfig(id(), interim),
                RestoreInput.row(
                        TierTables.RESTORING, id().toString(), BackupContext.rowValue(Long.toString(producer))),
                RestoreInput.row(
                        TierTables.RESTORE,
                        BackupContext.ORIGIN + id(),
                        BackupContext.rowValue(plan.input().source().listed().key() + " " + saved.name())),
                RestoreInput.row(
                        TierTables.RESTORE,
                        OWN_CONFIGS + id(),
                        Optional.of(OwnConfigs.newBuilder()
                                        .putAllConfigs(target.ownConfigs())
                                        .build()
                                        .toByteString())
                                .filter(bytes -> !bytes.isEmpty()))));
        if (target.action() == Action.CREATE && isTiered) {
            records.add(
                    RestoreInput.row(TierTables.STATE, TierTables.TOPIC + id(), BackupContext.rowValue(activation())));
        }
        for (SavedLog log : logs) {
            gaps(plan.input(), log)
                    .forEach(one -> records.add(new MetadataRecord.TableChange(OffsetGaps.TABLE, 0, one.row())));
            if (target.action() == Action.CREATE) {
                records.addAll(partition(plan, log, manifests));
            }
        }
        return records;
    }

    private List<MetadataRecord> partition(RestorePlan plan, SavedLog log, BiConsumer<String, byte[]> manifests) {
        int epoch = CopyEpochs.asWritable(RecoveryMargins.EPOCHS
                + log.getTiered().getObjectsList().stream()
                        .mapToInt(DataObject::getLeaderEpoch)
                        .reduce(
                                saved.partition(log.getPartition())
                                        .map(PartitionImage::leaderEpoch)
                                        .orElse(0),
                                Math::max));
        // the nodes cannot read a folder later
        List<MetadataRecord> records = new ArrayList<>(
                isTiered && !plan.input().isFolder() ? pointer(plan, log, epoch, manifests) : List.of());
        // the controller chooses the nodes
        List<Integer> anyNodes = IntStream.range(0, replicas).boxed().toList();
        records.add(new MetadataRecord.Partition(
                id(), new PartitionImage(log.getPartition(), anyNodes, List.of(), List.of(), -1, epoch, 0)));
        return records;
    }

    /** The offset gaps of the saved partition, and the gap that this restore adds. */
    private Stream<OffsetGaps.Gap> gaps(RestoreInput input, SavedLog log) {
        TopicPartition partition = new TopicPartition(id(), log.getPartition());
        return Stream.concat(
                        OffsetGaps.of(input.savedImage(), new TopicPartition(saved.id(), log.getPartition())).stream()
                                .map(old -> new OffsetGaps.Gap(
                                        partition, old.start(), Math.min(old.end(), log.getEndOffset()))),
                        Stream.of(new OffsetGaps.Gap(partition, log.getEndOffset(), nextOffset(log))))
                .filter(one -> one.start() < one.end());
    }

    /** The id of the tiering activation. Its leading zero prevents collisions with ids that this cluster assigns. */
    private String activation() {
        return "0" + Long.toUnsignedString(id().getLeastSignificantBits());
    }

    /** Names the tiered objects in this cluster's folder, to which {@link SourceCopies} copies them. Their retention starts again. */
    private List<MetadataRecord> pointer(
            RestorePlan plan, SavedLog log, int epoch, BiConsumer<String, byte[]> manifests) {
        Manifest old = log.getTiered();
        long nowMs = plan.input().cluster().wallMs();
        List<DataObject> objects = old.getObjectsList().stream()
                .takeWhile(object -> !plan.findings().missingKeys().contains(ObjectKey.of(old, object)))
                .map(object ->
                        object.toBuilder().clearFolder().setWrittenMs(nowMs).build())
                .toList();
        if (objects.isEmpty()) {
            return List.of();
        }
        String directory = TierTables.generation(plan.input().ownImage()).orElseThrow() + "/" + id() + "."
                + activation() + "/" + log.getPartition() + "/";
        Manifest manifest = Manifest.newBuilder()
                .setTopic(name())
                .setLogStart(log.getStartOffset())
                .setMaxProducerId(old.getMaxProducerId())
                .addFolders(directory)
                .addAllObjects(objects)
                .addAllEpochs(old.getEpochsList().stream()
                        .filter(start -> start.getOffset() < objects.getLast().getEndOffset())
                        .toList())
                .build();
        long version = objects.stream().mapToLong(DataObject::getVersion).max().orElseThrow() + 1;
        // the manifest of an earlier attempt has another time, and its pointer may still be committed
        String key =
                new ObjectKey(directory, version, epoch - 1, id().getMostSignificantBits() ^ nowMs, true).toString();
        byte[] framed = Frame.MANIFEST.encode(manifest);
        manifests.accept(key, framed);
        return List.of(
                RestoreInput.row(
                        TierTables.POINTERS,
                        activation() + "/" + log.getPartition(),
                        Optional.of(Manifests.pointer(directory, version, key, manifest, framed)
                                .encode())),
                RestoreInput.row(
                        BackupContext.SOURCES,
                        directory,
                        BackupContext.rowValue(plan.input().source().source().url() + "\n"
                                + String.join("\n", old.getFoldersList()))));
    }

    private static boolean isAboutSchemas(String key) {
        return key.startsWith("schema.");
    }

    /** A typed topic may have records from before it was typed, so this comes after them. */
    MetadataRecord types() {
        return new MetadataRecord.TopicConfig(
                id(), Maps.transformValues(Maps.filterKeys(configs, TopicPlan::isAboutSchemas), Optional::of));
    }

    List<MetadataRecord> completion() {
        Map<String, Optional<String>> changes = new HashMap<>();
        INTERIM.keySet().forEach(key -> changes.put(key, Optional.ofNullable(configs.get(key))));
        return List.of(
                new MetadataRecord.TopicConfig(id(), changes),
                RestoreInput.row(TierTables.RESTORE, OWN_CONFIGS + id(), Optional.empty()),
                RestoreInput.row(TierTables.RESTORING, id().toString(), Optional.empty()));
    }
}
