package io.jofka.node.backup.save;

import com.google.common.collect.Maps;
import com.google.common.hash.Hasher;
import com.google.common.hash.Hashing;
import com.google.common.primitives.Ints;
import io.jofka.api.model.BackupContent;
import io.jofka.api.model.BackupGroup;
import io.jofka.api.model.BackupPartition;
import io.jofka.api.model.BackupTopic;
import io.jofka.api.model.Finding;
import io.jofka.api.model.RecordAddress;
import io.jofka.node.access.AccessTables;
import io.jofka.node.access.AclFilter;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.ResourceType;
import io.jofka.node.backup.proto.Backup;
import io.jofka.node.backup.proto.BackupOrBuilder;
import io.jofka.node.backup.proto.BackupSummary;
import io.jofka.node.backup.proto.Chunk;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.registry.machine.RegistryState;
import io.jofka.node.tier.proto.DataObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.LongBinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Counts and describes what a backup has. Pure. */
public final class BackupContents {
    /** A list of backups has the summary of each. */
    private static final int MAX_SUMMARY_SENTENCES = 10;

    private BackupContents() {}

    /** The saved logs of topics and of idempotency keys. */
    public static Stream<SavedLog> allLogs(BackupOrBuilder backup) {
        return Stream.concat(backup.getLogsList().stream(), backup.getKeysList().stream());
    }

    public static long bytes(SavedLog log) {
        return log.getFileSize()
                + log.getChunksList().stream().mapToLong(Chunk::getBytes).sum()
                + log.getTiered().getObjectsList().stream()
                        .mapToLong(DataObject::getBatchBytes)
                        .sum();
    }

    /** Adds what the choice among backups needs of their metadata, so that it need not unpack that. */
    public static Backup indexed(Backup backup, MetadataImage image) {
        Backup.Builder indexed = backup.toBuilder();
        Stream.concat(indexed.getLogsBuilderList().stream(), indexed.getKeysBuilderList().stream())
                .forEach(log -> index(log, image));
        Map<String, QueueRef> queues = Maps.uniqueIndex(QueueBackups.in(image), QueueRef::name);
        indexed.getQueuesBuilderList()
                .forEach(one -> one.setQueueId(Objects.requireNonNull(queues.get(one.getName()))
                        .definition()
                        .getId()));
        Hasher access = Hashing.farmHashFingerprint64().newHasher();
        accessRecords(image).forEach(record -> access.putBytes(RecordCodec.bytes(record)));
        return indexed.setAccessHash(access.hash().asLong())
                .setAccessItems(image.users().names().size()
                        + acls(image.access()).size()
                        + image.access().quotas().entities().size())
                .build();
    }

    /** Tiered objects, and the chunks of format 1, do not count their records, so their offsets stand for them. */
    private static void index(SavedLog.Builder log, MetadataImage image) {
        UUID topic = image.topic(log.getTopic()).orElseThrow().id();
        LongBinaryOperator offsets = (from, to) -> OffsetGaps.used(
                image, new TopicPartition(topic, log.getPartition()), Math.max(from, log.getStartOffset()), to);
        log.getChunksBuilderList().stream()
                .filter(chunk -> chunk.getRecords() == 0)
                .forEach(chunk -> chunk.setRecords(
                        Ints.saturatedCast(offsets.applyAsLong(chunk.getBaseOffset(), chunk.getEndOffset()))));
        log.setFirstId(TierTables.firstId(image, topic));
        if (log.getFile().isEmpty()) {
            log.setRecords(
                    log.getChunksList().stream().mapToLong(Chunk::getRecords).sum()
                            + log.getTiered().getObjectsList().stream()
                                    .mapToLong(object ->
                                            offsets.applyAsLong(object.getBaseOffset(), object.getEndOffset()))
                                    .sum());
        }
    }

    /** The users, ACLs and quotas of an image. */
    public static Stream<MetadataRecord> accessRecords(MetadataImage image) {
        return ImageRecords.of(image).stream()
                .filter(record -> record instanceof MetadataRecord.UserCredential
                        || record instanceof MetadataRecord.Acl
                        || record instanceof MetadataRecord.Quota);
    }

    public static List<AclRule> acls(AccessTables access) {
        return access.acls().find(AclFilter.ALL);
    }

    /** Everything that it lacks, and what it leaves out on purpose. */
    private static List<Finding> findings(Backup backup) {
        return Stream.of(
                        incomplete(allLogs(backup)),
                        backup.getDamageList().stream().map(BackupContents::damaged),
                        backup.getMissingTopicsList().stream().map(BackupContents::missingTopic),
                        backup.getNotesList().stream().map(BackupContents::leftOut))
                .flatMap(Function.identity())
                .toList();
    }

    public static Stream<Finding> incomplete(Stream<SavedLog> logs) {
        return logs.filter(log -> !log.getProblem().isEmpty())
                .map(log -> Finding.error(
                        "partition-incomplete", log.getTopic() + "-" + log.getPartition(), log.getProblem(), ""));
    }

    public static Finding missingTopic(String topic) {
        return Finding.error(
                "topic-missing", topic, "Topic " + topic + " is missing, because it was being restored.", "");
    }

    /** A manifest stores its damage as text. */
    public static Finding damaged(String stored) {
        return Finding.error("backup-damaged", "", stored, "");
    }

    /** A manifest stores its notes as text. */
    public static Finding leftOut(String stored) {
        return Finding.note("left-out", "", stored);
    }

    public static BackupSummary summary(Backup backup) {
        return BackupSummary.newBuilder()
                .setCluster(backup.getMetadata().getCluster())
                .setTopics(backup.getMetadata().getTopics())
                .setRecords(backup.getLogsList().stream()
                        .mapToLong(SavedLog::getRecords)
                        .sum())
                .setBytes(allLogs(backup).mapToLong(BackupContents::bytes).sum())
                .setAddedBytes(backup.getAddedBytes())
                .addAllNotes(shortened(backup.getNotesList()))
                .addAllDamage(shortened(Finding.texts(findings(backup), true)))
                .build();
    }

    private static List<String> shortened(List<String> sentences) {
        int more = sentences.size() - MAX_SUMMARY_SENTENCES;
        return more <= 0
                ? sentences
                : Stream.concat(
                                sentences.stream().limit(MAX_SUMMARY_SENTENCES),
                                Stream.of("The content of this backup lists " + more + " more."))
                        .toList();
    }

    /** @param isVisible selects topics and groups by their names */
    public static BackupContent content(
            Backup backup, MetadataImage image, Instant time, BiPredicate<ResourceType, String> isVisible) {
        List<BackupTopic> topics = new ArrayList<>();
        byTopic(backup.getLogsList().stream().filter(log -> isVisible.test(ResourceType.TOPIC, log.getTopic())))
                .forEach((name, logs) -> {
                    TopicImage topic = image.topic(name).orElseThrow();
                    topics.add(
                            topic(name, topic.partitions().getFirst().target().size(), topic.configs(), logs));
                });
        Predicate<SavedProgress> shown = one ->
                isVisible.test(ResourceType.GROUP, one.getName()) && isVisible.test(ResourceType.TOPIC, one.getTopic());
        RegistryState registry = new RegistryState(image.table(FeatureTable.SCHEMAS));
        List<Finding> findings = findings(backup);
        return new BackupContent(
                BackupContent.FORMAT,
                time,
                topics,
                groups(backup.getGroupsList().stream().filter(shown), image),
                groups(backup.getQueuesList().stream().filter(shown), image),
                registry.subjects("").mapToInt(registry::versionCount).sum(),
                image.users().names().size(),
                acls(image.access()).size(),
                image.access().quotas().entities().size(),
                Finding.texts(findings, true),
                Finding.texts(findings, false),
                findings);
    }

    public static Map<String, List<SavedLog>> byTopic(Stream<SavedLog> logs) {
        return logs.collect(Collectors.groupingBy(SavedLog::getTopic, TreeMap::new, Collectors.toList()));
    }

    public static BackupTopic topic(String name, int replicas, Map<String, String> configs, List<SavedLog> logs) {
        return new BackupTopic(
                name,
                replicas,
                new TreeMap<>(configs),
                logs.stream()
                        .map(log -> new BackupPartition(log.getStartOffset(), log.getEndOffset(), log.getRecords()))
                        .toList());
    }

    /** @param image has their configurations */
    public static List<BackupGroup> groups(Stream<SavedProgress> progress, ClusterImage image) {
        return progress
                .collect(Collectors.groupingBy(
                        SavedProgress::getName,
                        TreeMap::new,
                        Collectors.mapping(
                                one -> new RecordAddress(one.getTopic(), one.getPartition(), one.getOffset()),
                                Collectors.toList())))
                .entrySet()
                .stream()
                .map(group -> new BackupGroup(
                        group.getKey(),
                        group.getValue(),
                        new TreeMap<>(image.nodeConfigs(NamedConfigs.GROUP.key(group.getKey())))))
                .toList();
    }
}
