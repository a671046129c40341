package io.jofka.node.tier.restore;

import com.google.protobuf.ByteString;
import io.jofka.api.model.RestoredPartition;
import io.jofka.node.access.AclRule;
import io.jofka.node.access.Permission;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.BalanceState;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.tier.format.ObjectKey;
import io.jofka.node.tier.proto.SavedMetadata;
import io.jofka.node.tier.proto.SavedOffsets;
import io.jofka.node.tier.store.ObjectStore;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Gatherers;
import java.util.stream.IntStream;

/** What the store has of a lost cluster, as records for this one. Blocks. */
final class RestorePlan {
    private static final int PARTITIONS_AT_ONCE = 8;

    /** @param log empty without tiering */
    record Part(
            TopicPartition id, int leaderEpoch, Optional<RemoteLog> log, long maxProducerId, RestoredPartition view) {}

    final String source;
    final MetadataImage lost;
    final SnapshotFolder.Saved<SavedMetadata> metadata;
    final Optional<SnapshotFolder.Saved<SavedOffsets>> offsets;
    final Map<TopicPartition, Part> parts = new LinkedHashMap<>();
    final List<String> damage = Collections.synchronizedList(new ArrayList<>());
    final List<String> notes = new ArrayList<>();
    private final OwnCluster cluster;
    private final MetadataImage own;
    private final Map<TopicPartition, Long> highWatermarks;
    private final Map<TopicPartition, List<String>> partitionDamage = new ConcurrentHashMap<>();
    private final Map<String, String> oldDefaults = new TreeMap<>();

    RestorePlan(OwnCluster cluster, MetadataImage own, String source, List<PeerSettings> nodes) {
        this.cluster = cluster;
        this.own = own;
        this.source = source;
        this.metadata = cluster.snapshots(source)
                .read(SnapshotFolder.METADATA, damage::add)
                .orElseThrow(() -> OwnCluster.refusal(
                        "Generation " + source + " has no intact snapshot. " + String.join(" ", damage)));
        this.lost = SnapshotFolder.unpack(metadata.content().getRecords());
        this.offsets = cluster.snapshots(source).read(SnapshotFolder.OFFSETS, damage::add);
        if (offsets.isEmpty()) {
            damage.add("The offsets of groups and queues are missing.");
        }
        this.highWatermarks = SnapshotUploads.offsets(savedOffsets().getHighWatermarks());
        nodes.forEach(this::findOldDefaults);
    }

    SavedOffsets savedOffsets() {
        return offsets.map(SnapshotFolder.Saved::content).orElse(SavedOffsets.getDefaultInstance());
    }

    void findPartitions() {
        Set<String> known = new HashSet<>(TierTables.keys(lost, TierTables.RETIRED));
        lost.topics().forEach(topic -> TierTables.folder(lost, topic.id()).ifPresent(known::add));
        cluster.store().folders(source + "/").join().stream()
                .filter(name -> name.contains(".") && !known.contains(source + "/" + name + "/"))
                .forEach(name -> damage.add("The snapshot has no topic for the folder " + source + "/" + name + "."));
        readPartitions(false);
    }

    /**
     * Reads the manifests again, since they are too large to keep for all partitions, and stores the new ones. Call it
     * only after the fingerprint is committed: a later restore of this cluster trusts every manifest that it finds.
     */
    void storeManifests() {
        readPartitions(true);
    }

    private void readPartitions(boolean writes) {
        OwnCluster.topics(lost).stream()
                .flatMap(
                        topic -> IntStream.range(0, partitionCount(topic)).mapToObj(number -> Map.entry(topic, number)))
                .gather(Gatherers.mapConcurrent(PARTITIONS_AT_ONCE, one -> part(one.getKey(), one.getValue(), writes)))
                .forEach(part -> parts.put(part.id(), part));
    }

    /** Changes with the snapshots, the damage and the defaults to keep. Valid after {@link #findPartitions}. */
    String fingerprint() {
        String found =
                metadata.time() + " " + offsets.map(SnapshotFolder.Saved::time).orElse(null) + " "
                        + String.join(" ", new TreeSet<>(damage)) + " " + oldDefaults;
        return UUID.nameUUIDFromBytes(found.getBytes(StandardCharsets.UTF_8)).toString();
    }

    /** Partitions may have been added after the snapshot. */
    private int partitionCount(TopicImage topic) {
        return TierTables.folder(lost, topic.id()).stream()
                .flatMap(folder -> cluster.store().folders(folder).join().stream())
                .filter(name -> name.matches("\\d{1,4}"))
                .mapToInt(name -> Integer.parseInt(name) + 1)
                .reduce(topic.partitions().size(), Math::max);
    }

    private Part part(TopicImage topic, int number, boolean writes) {
        TopicPartition id = new TopicPartition(topic.id(), number);
        int epoch = topic.partition(number).map(PartitionImage::leaderEpoch).orElse(0) + RecoveryMargins.EPOCHS;
        long knownEnd = Math.max(0, highWatermarks.getOrDefault(id, 0L));
        Optional<RemoteLog> pointer = TierTables.log(lost, id);
        if (pointer.isEmpty()) {
            return new Part(
                    id, epoch, pointer, -1, new RestoredPartition(topic.name(), number, false, 0, 0, knownEnd, 0));
        }
        ManifestChoice.Choice choice =
                ManifestChoice.of(cluster.store(), pointer.get()).join();
        if (!writes) {
            partitionDamage.put(id, choice.damage());
            choice.damage().forEach(sentence -> damage.add(topic.name() + "-" + number + ": " + sentence));
        } else if (!choice.damage().equals(partitionDamage.getOrDefault(id, List.of()))) {
            throw OwnCluster.refusal(
                    "The objects of " + topic.name() + "-" + number + " have changed during the restore.");
        }
        epoch = Math.max(epoch, choice.leaderEpoch() + RecoveryMargins.EPOCHS);
        NodeContext node = cluster.platform().node();
        String folder = cluster.generation() + "/" + topic.id() + "." + activation(topic) + "/" + number + "/";
        ObjectKey key = new ObjectKey(
                folder,
                choice.log().manifest().version() + 1,
                epoch - 1,
                node.random().nextLong(),
                true);
        RestoredLog restored = RestoredLog.of(choice, key, node.clock().wallMs());
        if (writes && own.topic(topic.id()).isEmpty()) {
            restored.objects()
                    .forEach((name, bytes) -> cluster.store()
                            .put(name, ObjectStore.Content.of(bytes))
                            .join());
        }
        // an earlier attempt may have found less
        long end = Math.min(
                choice.log().remoteEnd(),
                TierTables.log(own, id).orElse(choice.log()).remoteEnd());
        knownEnd = Math.max(
                knownEnd, Math.max(choice.log().remoteEnd(), pointer.get().remoteEnd()));
        // retention may have run since an earlier attempt
        long start = Math.min(end, TierTables.log(own, id).orElse(choice.log()).logStart());
        var view = new RestoredPartition(topic.name(), number, true, start, end, knownEnd, restored.cutTransactions());
        return new Part(
                id, epoch, Optional.of(restored.log()), choice.manifest().getMaxProducerId(), view);
    }

    /** Differs from all that this cluster assigns, which never begin with a zero. */
    private String activation(TopicImage topic) {
        return "0" + TierTables.activation(lost, topic.id()).orElseThrow();
    }

    /** Whether an earlier attempt has restored the topic's remote records, and its tiering was turned off since. */
    boolean wasUntiered(TopicImage topic) {
        return own.topic(topic.id()).isPresent()
                && TierTables.activation(lost, topic.id()).isPresent()
                && !TierTables.activation(own, topic.id()).equals(Optional.of(activation(topic)));
    }

    long clamp(TopicPartition partition, long offset) {
        Part part = parts.get(partition);
        return part == null
                ? 0
                : Math.min(
                        Math.max(offset, part.view().startOffset()), part.view().endOffset());
    }

    /** Starts at zero, so the controller rejects it once this cluster has assigned an id. */
    MetadataRecord producerIds() {
        long used = parts.values().stream().mapToLong(Part::maxProducerId).reduce(lost.nextProducerId(), Math::max);
        return new MetadataRecord.ProducerIdBlock(-1, 0, used + RecoveryMargins.PRODUCER_IDS);
    }

    /** Settings, schemas, ACLs and quotas. Denials come first, so that no step grants too much. */
    List<MetadataRecord> settings() {
        lost.allNodeConfigs().keySet().stream()
                .filter(key -> isTiedToNodes(key) && !key.startsWith(BalanceState.NAME))
                .forEach(key -> notes.add(
                        "The settings of " + NamedConfigs.owner(key) + " are not restored: the nodes are new."));
        lost.topics().stream()
                .filter(topic -> !BalanceState.pins(lost, topic.id()).isEmpty())
                .forEach(topic ->
                        notes.add("The pins of topic " + topic.name() + " are not restored: the nodes are new."));
        return ImageRecords.of(lost).stream()
                .filter(record -> switch (record) {
                    case MetadataRecord.NodeConfig config -> !isTiedToNodes(config.node());
                    case MetadataRecord.UserSeed _ -> own.users().seed().isEmpty();
                    case MetadataRecord.Acl _ -> true;
                    case MetadataRecord.Quota quota ->
                        !own.access().quotas().of(quota.entity()).containsKey(quota.key());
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
        entries.keySet().removeAll(own.nodeConfigs(config.node()).keySet());
        return new MetadataRecord.NodeConfig(config.node(), entries);
    }

    /** The settings of one node, and the pins of a topic. */
    private static boolean isTiedToNodes(String configKey) {
        return !configKey.isEmpty()
                && !configKey.equals(BalanceState.NAME)
                && NamedConfigs.of(configKey).isEmpty();
    }

    /** To be committed together, so that no leader ever sees a partition without its pointer. */
    List<MetadataRecord> records(TopicImage topic) {
        PartitionImage first = topic.partitions().getFirst();
        List<Integer> replicas = first.replicas().stream()
                .filter(node -> !first.removing().contains(node))
                .toList();
        long brokers = own.nodes().stream().filter(NodeImage::takesReplicas).count();
        if (replicas.size() > brokers) {
            notes.add("Topic " + topic.name() + " had " + replicas.size() + " replicas; the brokers suffice for "
                    + brokers + ".");
        }
        List<MetadataRecord> records = new ArrayList<>();
        records.add(new MetadataRecord.Topic(topic.name(), topic.id(), false, -1, -1));
        Map<String, Optional<String>> configs = new HashMap<>();
        topic.configs().forEach((key, value) -> configs.put(key, Optional.of(value)));
        if (TierTables.activation(lost, topic.id()).isPresent()) {
            records.add(OwnCluster.row(
                    TierTables.STATE, TierTables.TOPIC + topic.id(), ByteString.copyFromUtf8(activation(topic))));
        }
        oldDefaults.forEach((key, value) -> configs.putIfAbsent(key, Optional.of(value)));
        records.add(new MetadataRecord.TopicConfig(topic.id(), configs));
        for (int number = 0; parts.containsKey(new TopicPartition(topic.id(), number)); number++) {
            Part part = Objects.requireNonNull(parts.get(new TopicPartition(topic.id(), number)));
            if (part.log().isPresent()) {
                records.add(OwnCluster.row(
                        TierTables.POINTERS,
                        activation(topic) + "/" + number,
                        part.log().get().encode()));
            }
            records.add(new MetadataRecord.Partition(
                    topic.id(), new PartitionImage(number, replicas, List.of(), List.of(), -1, part.leaderEpoch(), 0)));
        }
        return records;
    }

    /** Other defaults in the settings of the new nodes must not expire or reject records, or fill the disks. */
    private void findOldDefaults(PeerSettings node) {
        for (ConfigKey key : SnapshotUploads.KEPT_DEFAULTS) {
            String now = node.topicDefaults().getOrDefault(key.name(), key.defaultValue());
            boolean staysSet = own.allNodeConfigs().values().stream().anyMatch(set -> set.containsKey(key.nodeKey()));
            String after = staysSet ? now : lost.nodeConfigs("").getOrDefault(key.nodeKey(), now);
            String before = metadata.content().getTopicDefaultsOrDefault(key.name(), after);
            if (!before.equals(after) && oldDefaults.put(key.name(), before) == null) {
                notes.add("Topics keep the old default " + key.name() + "=" + before + "; that of node " + node.node()
                        + " is " + after + ".");
            }
        }
    }
}
