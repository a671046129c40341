package io.jofka.node.backup.folder;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.ByteString;
import io.jofka.api.model.BackupContent;
import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.save.BackupContents;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.backup.save.BackupStore;
import io.jofka.node.backup.save.SavedImages;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataLevel;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.records.idempotency.IdempotencyConfig;
import io.jofka.node.tier.store.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.IntStream;

/** Converts a folder of the formats 1 to 5 to a manifest, which names its files of batches. Blocks, and throws problems; single use. */
final class OldFolder {
    static final String MANIFEST = "backup.json";

    private static final int LAST_FORMAT = 5;
    private static final ObjectMapper JSON = new ObjectMapper();

    private final ClientFolder folder;
    private final Backup.Builder backup = Backup.newBuilder().setIsPartial(true).setCopiesTieredRecords(true);
    private final List<MetadataRecord> records = new ArrayList<>();
    private final Map<String, UUID> ids = new HashMap<>();
    private final JsonNode manifest;
    private final JsonNode details;
    private final UUID generation;

    private OldFolder(ClientFolder folder) {
        this.folder = folder;
        if (!folder.files().containsKey("SHA256SUMS")) {
            throw BackupContext.rejection("The folder has no finished backup: SHA256SUMS is missing.");
        }
        this.manifest = read(MANIFEST);
        this.details = read("details.json");
        this.generation = UUID.nameUUIDFromBytes((manifest.toString() + details).getBytes(StandardCharsets.UTF_8));
        int format = manifest.path("format").asInt();
        if (format < 1 || format > LAST_FORMAT) {
            throw BackupContext.rejection(
                    format > LAST_FORMAT && format <= BackupContent.FORMAT
                            ? "The manifest in the directory 'backups' of the folder is missing."
                            : "The folder has the backup format " + format + ", which needs a later version of Jofka.");
        }
    }

    /** The folder with the manifest added. */
    static ObjectStore asStore(ClientFolder folder, Function<JsonNode, FeatureTable> registry) {
        OldFolder old = new OldFolder(folder);
        ObjectStore store = new OverlayStore(folder);
        var _ = new BackupStore(store, old.generation.toString())
                .write(Instant.parse(old.manifest.path("createdAt").asText()).toEpochMilli(), old.convert(registry));
        return store;
    }

    private JsonNode read(String file) {
        if (folder.isDamaged(file)) {
            throw BackupContext.rejection(
                    "The file " + file + " is missing or damaged, so the backup cannot be restored.");
        }
        try {
            return folder.files().containsKey(file)
                    ? JSON.readTree(
                            folder.get(file, 0, BackupStore.MAX_OBJECT_BYTES).join())
                    : JSON.missingNode();
        } catch (IOException e) {
            throw BackupContext.rejection("The file " + file + " is not JSON.");
        }
    }

    private Backup convert(Function<JsonNode, FeatureTable> registry) {
        JsonNode schemas = read("schemas.json");

        records.add(new MetadataRecord.Feature(MetadataRecord.Feature.METADATA, MetadataLevel.MINIMUM));
        if (details.path("nextProducerId").asLong() > 0) {
            records.add(new MetadataRecord.ProducerIdBlock(
                    -1, 0, details.path("nextProducerId").asLong()));
        }
        manifest.path("topics").forEach(this::addTopic);
        addKeys();
        for (JsonNode gap : details.at("/details/gaps")) {
            TopicPartition partition = new TopicPartition(
                    id(gap.path("topic").asText()), gap.path("partition").asInt());
            addRows(
                    OffsetGaps.TABLE,
                    new OffsetGaps.Gap(
                                    partition,
                                    gap.path("startOffset").asLong(),
                                    gap.path("endOffset").asLong())
                            .row());
        }
        OldReaders readers = new OldReaders(backup, records);
        readers.addGroups(manifest.path("groups"), details.path("details"));
        manifest.path("queues").forEach(readers::addQueue);
        registry.apply(schemas)
                .rows()
                .forEach((key, row) -> addRows(FeatureTable.SCHEMAS, Map.of(key, Optional.of(row))));
        JsonNode access = read("access.json");
        records.addAll(OldAccess.records(access));
        if (manifest.path("format").asInt() == 1) {
            backup.addNotes(
                    "The backup is from an earlier version, which did not save the cluster's defaults, such as retention: those of this cluster apply.");
        }
        backup.setLacksAccess(access.isMissingNode())
                .setLacksIds(details.isMissingNode())
                .getMetadataBuilder()
                .setTopics(manifest.path("topics").size())
                .setRecords(SavedImages.packForDeltas(records));
        return BackupContents.indexed(backup.build(), ImageRecords.image(records, 0, 0));
    }

    /** Of a topic that was restored before, the folder has only the first id. */
    private UUID id(String topic) {
        return ids.computeIfAbsent(
                topic,
                _ -> details.path("topicIds").has(topic)
                        ? UUID.fromString(
                                details.path("topicIds").path(topic).asText().split(" ", 2)[0])
                        : UUID.nameUUIDFromBytes((generation + topic).getBytes(StandardCharsets.UTF_8)));
    }

    private void addTopic(JsonNode topic) {
        String name = topic.path("name").asText();
        List<Integer> replicas = IntStream.rangeClosed(
                        1, Math.clamp(topic.path("replicationFactor").asInt(), 1, 100))
                .boxed()
                .toList();
        records.add(new MetadataRecord.Topic(name, id(name), false, records.size(), records.size()));
        records.add(new MetadataRecord.TopicConfig(id(name), OldReaders.entries(topic.path("configs"))));
        topic.path("inherited")
                .forEachEntry((key, value) -> backup.getMetadataBuilder().putTopicDefaults(key, value.asText()));
        if (topic.at("/configs/remote.storage.enable").asBoolean()) {
            addRows(TierTables.STATE, Map.of(TierTables.TOPIC + id(name), BackupContext.rowValue("0")));
        }
        if (details.path("topicIds").has(name)) {
            addRows(
                    TierTables.RESTORE,
                    Map.of(
                            TierTables.FIRST_ID + id(name),
                            BackupContext.rowValue(
                                    details.path("topicIds").path(name).asText())));
        }
        for (int number = 0; number < topic.path("partitions").size(); number++) {
            records.add(new MetadataRecord.Partition(
                    id(name), new PartitionImage(number, replicas, replicas, List.of(), 1, 0, 0)));
            JsonNode partition = topic.path("partitions").get(number);
            backup.addLogs(
                    log(name, number, partition, partition.path("records").asLong()));
        }
    }

    private void addKeys() {
        String topic = IdempotencyConfig.TOPIC;
        records.add(new MetadataRecord.Topic(topic, id(topic), true, 0, 0));
        details.path("keys")
                .forEach(partition ->
                        backup.addKeys(log(topic, partition.path("partition").asInt(), partition, 0)));
        backup.setLacksKeys(details.isMissingNode()
                || (backup.getKeysCount() == 0 && details.path("topicIds").has(topic)));
    }

    /** A partition without records has no file. */
    private SavedLog log(String topic, int number, JsonNode partition, long records) {
        String file = "topics/" + topic + "/" + number + ".batches";
        return SavedLog.newBuilder()
                .setTopic(topic)
                .setPartition(number)
                .setStartOffset(partition.path("startOffset").asLong())
                .setStableOffset(partition
                        .path("stableOffset")
                        .asLong(partition.path("endOffset").asLong()))
                .setEndOffset(partition.path("endOffset").asLong())
                .setRecords(records)
                .setFile(records > 0 || folder.files().containsKey(file) ? file : "")
                .setFileSize(folder.files().getOrDefault(file, 0L))
                .build();
    }

    private void addRows(String table, Map<String, Optional<ByteString>> rows) {
        records.add(new MetadataRecord.TableChange(table, 1, rows));
    }
}
