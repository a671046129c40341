package io.jofka.node.tier.restore;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.batch.BatchReader;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.BackupRestoreSpec;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.Permission;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.Wildcards;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.metadata.BalanceState;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.registry.machine.RestoredSubjects;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.tier.backup.BackupContext;
import io.jofka.node.tier.backup.SavedImages;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.proto.SavedLog;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Plans the topics and metadata records that restore a backup. Changes nothing; blocks, and throws problems. */
final class RestorePlan {
    /** Prefix of the rows, by the id of a restored topic, with the key of its backup and its name there. */
    static final String ORIGIN = "topic/";

    private static final Set<String> CHANGEABLE =
            new TreeSet<>(Set.of("retention.ms", "retention.bytes", "local.retention.ms", "local.retention.bytes"));
    private static final long MAX_GAP = 1L << 40;

    final SourceBackup source;
    final MetadataImage sourceImage;
    final MetadataImage targetImage;
    final BackupRestoreSpec spec;
    final List<String> patterns;

    private final long gap;
    /** By their names in the backup. */
    final Map<String, TopicPlan> topics = new TreeMap<>();

    final List<String> damage = Collections.synchronizedList(new ArrayList<>());
    final List<String> notes = new ArrayList<>();
    final Set<String> missingKeys = new HashSet<>();
    private final BackupContext cluster;
    private final Map<String, String> oldDefaults = new TreeMap<>();

    RestorePlan(BackupContext cluster, MetadataImage own, SourceBackup source, BackupRestoreSpec spec, long gap) {
        this.cluster = cluster;
        this.targetImage = own;
        this.source = source;
        this.spec = spec;
        this.patterns = Objects.requireNonNullElse(spec.topics(), List.of());
        this.gap = gap;

        this.sourceImage = SavedImages.unpack(source.backup().getMetadata().getRecords());
        if (gap < 0 || gap > MAX_GAP) {
            throw BodyFields.invalid("/offsetGap", "The gap must be between 0 and " + MAX_GAP + " offsets.");
        }
        notes.addAll(source.backup().getNotesList());
        damage.addAll(source.backup().getDamageList());
    }

    boolean isFullRestore() {
        return patterns.isEmpty();
    }

    boolean hasGroups() {
        return spec.newName() == null && !Boolean.TRUE.equals(spec.withoutGroups());
    }

    /** The saved idempotency keys that are restored. */
    List<SavedLog> keys() {
        return spec.newName() == null ? source.backup().getKeysList() : List.of();
    }

    /** The offset of the first new record. A repeated restore keeps the gap of its first attempt. */
    long nextOffset(TopicPlan topic, SavedLog log) {
        return targetImage.topic(topic.id()).isEmpty()
                ? log.getEndOffset() + gap
                : OffsetGaps.of(targetImage, new TopicPartition(topic.id(), log.getPartition())).stream()
                        .filter(one -> one.start() == log.getEndOffset())
                        .mapToLong(OffsetGaps.Gap::end)
                        .findFirst()
                        .orElse(log.getEndOffset());
    }

    /** Throws a problem for damage that the operator has not accepted. */
    void read(SourceBackup.BackupObject piece, Consumer<BatchReader> sink) {
        if (!source.read(piece, sink)) {
            if (!Boolean.TRUE.equals(spec.acceptLoss())) {
                throw BackupContext.rejection(
                        piece.damage() + " Repair the store, or restore the rest with --accept-loss.");
            }
            damage.add(piece.damage());
        }
    }

    void findTopics(List<PeerSettings> nodes) {
        nodes.forEach(this::findOldDefaults);
        List<SavedLog> logs = source.backup().getLogsList().stream()
                .filter(log -> isFullRestore() || Wildcards.matches(patterns, log.getTopic()))
                .map(log -> isForLaterRecords() ? laterRecords(log) : log)
                .toList();
        Map<String, List<SavedLog>> byTopic =
                logs.stream().collect(Collectors.groupingBy(SavedLog::getTopic, TreeMap::new, Collectors.toList()));
        if (spec.newName() != null && (isFullRestore() || byTopic.size() != 1)) {
            throw BodyFields.invalid("/newName", "Another name needs exactly one topic.");
        }
        byTopic.forEach(
                (name, ofTopic) -> topics.put(name, plan(sourceImage.topic(name).orElseThrow(), ofTopic)));
        for (SourceBackup.BackupObject piece : source.missing(
                Stream.concat(logs.stream(), keys().stream()).toList(), Boolean.TRUE.equals(spec.acceptLoss()))) {
            missingKeys.add(piece.key());
            damage.add(piece.damage());
        }
        unfinishedTopics().stream()
                .mapToLong(topic -> nextOffset(topic, topic.logs().getFirst())
                        - topic.logs().getFirst().getEndOffset())
                .filter(size -> size > 0)
                .distinct()
                .forEach(size -> notes.add(String.format(
                        Locale.ROOT,
                        "New records start %,d offsets after these ends, so that none gets the offset of a lost record.",
                        size)));
    }

    private boolean isForLaterRecords() {
        return Boolean.TRUE.equals(spec.laterRecords());
    }

    /** The records uploaded after the backup. They are not consistent with it, so they need a separate topic. */
    private SavedLog laterRecords(SavedLog saved) {
        if (spec.newName() == null) {
            throw BodyFields.invalid("/laterRecords", "Later records need one topic and another name for it.");
        }
        RemoteLog pointer = TierTables.log(
                        sourceImage,
                        new TopicPartition(
                                sourceImage
                                        .topic(saved.getTopic())
                                        .orElseThrow()
                                        .id(),
                                saved.getPartition()))
                .orElseThrow(() -> BackupContext.rejection(
                        "Topic " + saved.getTopic() + " was not tiered, so the store has no later records."));
        ManifestChoice.Choice newest =
                ManifestChoice.of(source.directory().store(), pointer).join();
        newest.damage().forEach(message -> damage.add(saved.getTopic() + "-" + saved.getPartition() + ": " + message));
        long start = Math.max(saved.getEndOffset(), newest.log().logStart());
        return saved.toBuilder()
                .clearChunks()
                .setTiered(Manifests.startingAt(newest.manifest(), start))
                .setStartOffset(start)
                .setEndOffset(Math.max(start, newest.log().remoteEnd()))
                .build();
    }

    private TopicPlan plan(TopicImage saved, List<SavedLog> logs) {
        String name = Objects.requireNonNullElse(spec.newName(), saved.name());
        String origin = source.listed().key() + " " + saved.name();
        Optional<TopicImage> existing = targetImage.topic(name);
        if (existing.isEmpty()) {
            var probe = new TopicAdmin.TopicSpec(name, logs.size(), 1, Map.of(), Map.of());
            var _ = valueOrThrow(cluster.platform()
                    .metadata()
                    .topics()
                    .createTopics(List.of(probe), true, BackupContext.TIMEOUT_MS)
                    .join()
                    .outcomes()
                    .getFirst());
        } else if (!BackupContext.rowText(
                        targetImage, TierTables.RESTORE, ORIGIN + existing.get().id())
                .equals(Optional.of(origin))) {
            throw BackupContext.rejection(
                    "Topic " + name + " exists. Delete it, or restore it alone under another name with --as.");
        }
        if (name.startsWith("__") && !name.equals(saved.name())) {
            throw BodyFields.invalid("/newName", "The name must not begin with two underscores.");
        }
        int replicas = saved.partitions().getFirst().target().size();
        long brokers =
                targetImage.nodes().stream().filter(NodeImage::takesReplicas).count();
        if (replicas > brokers) {
            notes.add("Topic " + name + " had " + replicas + " replicas; the brokers suffice for " + brokers + ".");
        }
        boolean isTiered = TierTables.activation(sourceImage, saved.id()).isPresent()
                && TierTables.generation(targetImage).isPresent()
                && !isForLaterRecords();
        // a new topic id invalidates old cursors and receipts, which may refer to records that the backup lacks
        UUID id =
                existing.map(TopicImage::id).orElseGet(cluster.platform().node().random()::nextUuid);
        return new TopicPlan(saved, name, id, origin, configs(saved, isTiered), logs, isTiered);
    }

    private Map<String, String> configs(TopicImage saved, boolean isTiered) {
        Map<String, String> configs = new HashMap<>(oldDefaults);
        configs.putAll(saved.configs());
        Objects.requireNonNullElse(spec.configs(), Map.<String, String>of()).forEach((key, value) -> {
            if (!CHANGEABLE.contains(key) || !String.valueOf(value).matches("-1|\\d{1,18}")) {
                throw BodyFields.invalid(
                        "/configs", "A restore from a store can set only " + CHANGEABLE + ", each to a number or -1.");
            }
            configs.put(key, value);
        });
        if (!isTiered && TierTables.activation(sourceImage, saved.id()).isPresent()) {
            configs.keySet().removeIf(key -> key.startsWith("remote."));
            notes.add(
                    isForLaterRecords()
                            ? "These are the records that were uploaded after the backup, without their new schemas. Transactions may be incomplete."
                            : "All records of topic " + saved.name()
                                    + " go to the disks, because this cluster has no jofka.tier.url.");
        }
        return configs;
    }

    /** For single topics: what the registry lacks of their subjects. */
    List<MetadataRecord> schemas() {
        var subjects = new RestoredSubjects(
                cluster.latestImage().table(FeatureTable.SCHEMAS),
                sourceImage.table(FeatureTable.SCHEMAS),
                why -> new ProblemException(Fault.PRECONDITION_FAILED, why));
        unfinishedTopics()
                .forEach(topic -> subjects.addTopic(
                        topic.saved().name(), topic.name(), topic.configs().getOrDefault("schema.subjects", "topic")));
        return subjects.rows().entrySet().stream()
                .map(row -> TopicPlan.row(FeatureTable.SCHEMAS, row.getKey(), row.getValue()))
                .toList();
    }

    /** The topics that no earlier attempt has finished, in the order of their creation, by which stream processing detects a replaced input. */
    List<TopicPlan> unfinishedTopics() {
        return topics.values().stream()
                .filter(topic -> targetImage.topic(topic.id()).isEmpty()
                        || targetImage
                                .table(TierTables.RESTORING)
                                .rows()
                                .containsKey(topic.id().toString()))
                .sorted(Comparator.comparingLong(topic -> topic.saved().createdIndex()))
                .toList();
    }

    /** Starts at zero, so the controller rejects it once this cluster has assigned an id. */
    MetadataRecord producerIds() {
        return new MetadataRecord.ProducerIdBlock(-1, 0, sourceImage.nextProducerId() + RecoveryMargins.PRODUCER_IDS);
    }

    /** Settings, schemas, ACLs and quotas. Denials come first, so that no step grants too much. */
    List<MetadataRecord> settings() {
        sourceImage.allNodeConfigs().keySet().stream()
                .filter(key -> isTiedToNodes(key) && !key.startsWith(BalanceState.NAME))
                .forEach(key -> notes.add(
                        "The settings of " + NamedConfigs.owner(key) + " are not restored: the nodes are new."));
        sourceImage.topics().stream()
                .filter(topic -> !BalanceState.pins(sourceImage, topic.id()).isEmpty())
                .forEach(topic ->
                        notes.add("The pins of topic " + topic.name() + " are not restored: the nodes are new."));
        return ImageRecords.of(sourceImage).stream()
                .filter(record -> switch (record) {
                    case MetadataRecord.NodeConfig config -> !isTiedToNodes(config.node());
                    case MetadataRecord.UserSeed _ -> targetImage.users().seed().isEmpty();
                    case MetadataRecord.Acl _ -> true;
                    case MetadataRecord.Quota quota ->
                        !targetImage.access().quotas().of(quota.entity()).containsKey(quota.key());
                    case MetadataRecord.TableChange change -> change.table().equals(FeatureTable.SCHEMAS);
                    default -> false;
                })
                .map(record -> record instanceof MetadataRecord.NodeConfig config ? withoutOwnKeys(config) : record)
                .sorted(Comparator.comparing(record ->
                        !(record instanceof MetadataRecord.Acl(AclRule acl) && acl.permission() == Permission.DENY)))
                .toList();
    }

    /** What is set in this cluster stays, such as its security mode. */
    private MetadataRecord withoutOwnKeys(MetadataRecord.NodeConfig config) {
        Map<String, Optional<String>> entries = new HashMap<>(config.entries());
        entries.remove(NodeConfigKeys.RECOVERY_MODE);
        entries.keySet().removeAll(targetImage.nodeConfigs(config.node()).keySet());
        return new MetadataRecord.NodeConfig(config.node(), entries);
    }

    /** The settings of one node, and the pins of a topic. */
    private static boolean isTiedToNodes(String configKey) {
        return !configKey.isEmpty()
                && !configKey.equals(BalanceState.NAME)
                && NamedConfigs.of(configKey).isEmpty();
    }

    /** Other defaults in the settings of the new nodes must not expire or reject records, or fill the disks. */
    private void findOldDefaults(PeerSettings node) {
        for (ConfigKey key : BackupContext.KEPT_DEFAULTS) {
            String now = node.topicDefaults().getOrDefault(key.name(), key.defaultValue());
            boolean staysSet = !isFullRestore()
                    || targetImage.allNodeConfigs().values().stream().anyMatch(set -> set.containsKey(key.nodeKey()));
            String after = staysSet ? now : sourceImage.nodeConfigs("").getOrDefault(key.nodeKey(), now);
            String before = source.backup().getMetadata().getTopicDefaultsOrDefault(key.name(), after);
            if (!before.equals(after) && oldDefaults.put(key.name(), before) == null) {
                notes.add("Topics keep the old default " + key.name() + "=" + before + "; that of node " + node.node()
                        + " is " + after + ".");
            }
        }
    }
}
