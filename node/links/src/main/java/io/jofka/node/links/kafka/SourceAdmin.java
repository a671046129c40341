package io.jofka.node.links.kafka;

import com.google.common.collect.Collections2;
import com.google.common.collect.Maps;
import io.jofka.node.kafka.KafkaAcls;
import io.jofka.node.links.proto.Answer;
import io.jofka.node.links.proto.Question;
import io.jofka.node.metadata.CopyEpochs;
import io.jofka.node.security.AclPlan;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.GroupListing;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsOptions;
import org.apache.kafka.clients.admin.ListConsumerGroupOffsetsSpec;
import org.apache.kafka.clients.admin.ListOffsetsOptions;
import org.apache.kafka.clients.admin.ListOffsetsResult;
import org.apache.kafka.clients.admin.ListOffsetsResult.ListOffsetsResultInfo;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.ProducerState;
import org.apache.kafka.clients.admin.TopicDescription;
import org.apache.kafka.clients.admin.TransactionListing;
import org.apache.kafka.clients.admin.TransactionState;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.IsolationLevel;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.config.ConfigResource;
import org.jspecify.annotations.Nullable;

/** Reads all that a link copies from its source, except the batches. It changes nothing there. Thread-safe; blocks, and throws a {@link SourceException}. */
public final class SourceAdmin implements AutoCloseable {
    /**
     * A group that stores offsets, or a share group.
     *
     * @param isQueue whether it is a share group
     */
    public record Group(String name, boolean hasMembers, boolean isQueue) {}

    public record CommittedOffset(long offset, String metadata) {}

    /** @param value empty if the source hides it */
    public record BrokerSetting(String name, Optional<String> value, boolean isDefault) {}

    private final Admin admin;
    private final SourceSettings settings;
    private final SourceQuestions questions;
    private @Nullable SourceRegistry registry;

    SourceAdmin(Path directory, String link) {
        this.settings = SourceSettings.load(directory, link);
        this.admin = SourceSettings.create(() -> Admin.create(settings.values()));
        this.questions = new SourceQuestions(settings);
    }

    /** Empty if the source is Apache Kafka, or a Jofka that does not know questions. */
    public Optional<Answer> ask(Question question) {
        Optional<Answer> answer = questions.ask(
                question, () -> find(admin.describeCluster().nodes()).orElse(List.of()));
        if (answer.isPresent() && !answer.get().getProblem().isEmpty()) {
            throw new SourceException("The source cannot tell the state of its queues: "
                    + answer.get().getProblem());
        }
        return answer;
    }

    public boolean namesRegistry() {
        return !settings.values()
                .getOrDefault("schema.registry.url", "")
                .toString()
                .isBlank();
    }

    public synchronized SourceRegistry registry() {
        if (registry == null) {
            registry = new SourceRegistry(settings.values());
        }
        return registry;
    }

    public String clusterId() {
        var cluster = admin.describeCluster();
        return get("Asking the source for its cluster id", cluster.clusterId());
    }

    /** The topics with these names that the link's user may describe. */
    public SortedMap<String, SourceTopic> topics(Predicate<String> names) {
        List<String> selected = topicNames().stream().filter(names).toList();
        var descriptions = admin.describeTopics(selected).topicNameValues();
        var resources = selected.stream().map(name -> new ConfigResource(ConfigResource.Type.TOPIC, name));
        var configs = admin.describeConfigs(resources.toList()).values();
        SortedMap<String, SourceTopic> topics = new TreeMap<>();
        configs.forEach((resource, config) -> {
            String name = resource.name();
            String action = "Describing topic " + name + " of the source";
            TopicDescription topic = get(action, Objects.requireNonNull(descriptions.get(name)));
            Map<String, String> values = new HashMap<>();
            Set<String> own = new TreeSet<>();
            for (ConfigEntry entry : get(action + " with its settings", config).entries()) {
                if (entry.value() != null) {
                    values.put(entry.name(), entry.value());
                }
                if (entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG) {
                    own.add(entry.name());
                }
            }
            int count = topic.partitions().size();
            topics.put(name, new SourceTopic(name, SourceTopic.idOf(topic.topicId()), count, values, own));
        });
        return topics;
    }

    /** The high watermarks, or the last stable offsets. Here and below, partitions that do not answer are missing. */
    public Map<SourcePartition, Long> ends(Collection<SourceTopic> topics, boolean stable) {
        return Maps.transformValues(list(partitions(topics), OffsetSpec.latest(), stable), one -> one.offset());
    }

    public Map<SourcePartition, Long> starts(Collection<SourceTopic> topics) {
        return Maps.transformValues(list(partitions(topics), OffsetSpec.earliest(), false), one -> one.offset());
    }

    /** The names of those that a link of the source keeps as copies. */
    public Set<String> copies(Collection<SourceTopic> topics) {
        var ends = list(partitions(topics), OffsetSpec.latest(), false);
        ends.values().removeIf(end -> !CopyEpochs.isCopy(end.leaderEpoch().orElse(0)));
        return ends.keySet().stream().map(SourcePartition::topic).collect(Collectors.toSet());
    }

    public LongSummaryStatistics maxTimestamps(Collection<SourcePartition> partitions) {
        var found = list(partitions, OffsetSpec.maxTimestamp(), false).values().stream();
        return found.mapToLong(ListOffsetsResultInfo::timestamp).summaryStatistics();
    }

    public static List<SourcePartition> partitions(Collection<SourceTopic> topics) {
        return topics.stream().flatMap(topic -> topic.partitions().stream()).toList();
    }

    private Map<SourcePartition, ListOffsetsResultInfo> list(
            Collection<SourcePartition> partitions, OffsetSpec which, boolean stable) {
        ListOffsetsResult result = admin.listOffsets(
                partitions.stream().collect(Collectors.toMap(SourcePartition::toKafka, _ -> which)),
                new ListOffsetsOptions(stable ? IsolationLevel.READ_COMMITTED : IsolationLevel.READ_UNCOMMITTED));
        Map<SourcePartition, ListOffsetsResultInfo> found = new HashMap<>();
        partitions.forEach(one -> find(result.partitionResult(one.toKafka())).ifPresent(info -> found.put(one, info)));
        return found;
    }

    /** The groups with these names that the link's user may describe, sorted. */
    public List<Group> groups(Predicate<String> names) {
        return get("Listing the groups of the source", admin.listGroups().all()).stream()
                .filter(group -> names.test(group.groupId()))
                .map(group -> new Group(
                        group.groupId(), hasMembers(group), group.type().equals(Optional.of(GroupType.SHARE))))
                .sorted(Comparator.comparing(Group::name))
                .toList();
    }

    /** Before Kafka 2.6, the list has no states. */
    private boolean hasMembers(GroupListing group) {
        GroupState state = group.groupState().orElse(null);
        if (state != null) {
            return state != GroupState.EMPTY && state != GroupState.DEAD;
        }
        var asked = admin.describeClassicGroups(List.of(group.groupId())).all();
        var described = get("Describing group " + group.groupId() + " of the source", asked);
        return described.values().stream().anyMatch(one -> !one.members().isEmpty());
    }

    /**
     * The committed offsets by group.
     *
     * @param stable whether to leave out, or wait for, offsets that an open transaction may change
     */
    public Map<String, Map<SourcePartition, CommittedOffset>> offsets(List<Group> groups, boolean stable) {
        var names = groups.stream().filter(group -> !group.isQueue()).map(Group::name);
        var asked = Maps.toMap(names.toList(), _ -> new ListConsumerGroupOffsetsSpec());
        Map<String, Map<SourcePartition, CommittedOffset>> all = new TreeMap<>();
        if (asked.isEmpty()) {
            return all;
        }
        var options = new ListConsumerGroupOffsetsOptions().requireStable(stable);
        var result = admin.listConsumerGroupOffsets(asked, options).all();
        var byGroup = get("Reading the offsets of the source's groups", result);
        byGroup.forEach((group, found) -> Maps.filterValues(found, Objects::nonNull)
                .forEach((partition, offset) -> {
                    var offsets = all.computeIfAbsent(group, _ -> new HashMap<>());
                    offsets.put(SourcePartition.of(partition), new CommittedOffset(offset.offset(), offset.metadata()));
                }));
        return all;
    }

    /** The partitions in which a group has an offset; empty if the source does not answer. */
    public Optional<Set<SourcePartition>> committedPartitions(String group) {
        var offsets = find(admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata());
        return offsets.map(all -> all.keySet().stream().map(SourcePartition::of).collect(Collectors.toSet()));
    }

    public AclPlan.Source acls() {
        var acls = admin.describeAcls(AclBindingFilter.ANY).values();
        return KafkaAcls.source(get("Reading the ACLs of the source", acls));
    }

    /** The users with passwords; empty if the source does not tell. */
    public Optional<List<String>> users() {
        return find(admin.describeUserScramCredentials().users());
    }

    /** The transactional ids; empty if the source does not tell. */
    public Optional<List<String>> transactionalIds() {
        var listed = find(admin.listTransactions().all()).map(Collection::stream);
        return listed.map(all -> all.map(TransactionListing::transactionalId).toList());
    }

    /**
     * For each partition, the producers whose marker of a commit that was decided before this call may be missing. A partition is left out
     * unless the source shows its producers and transactions, which needs Kafka 3.0 and the right to describe their ids.
     */
    public Map<SourcePartition, Set<Long>> committingProducers(Set<SourcePartition> partitions) {
        Collection<TransactionListing> transactions = partitions.isEmpty()
                ? List.of()
                : find(admin.listTransactions().all()).orElse(List.of());
        Map<SourcePartition, Set<Long>> found = new HashMap<>();
        if (!transactions.isEmpty()) {
            var select = mayBeCommitting(transactions);
            var producers = admin.describeProducers(Collections2.transform(partitions, SourcePartition::toKafka));
            partitions.forEach(one -> find(producers.partitionResult(one.toKafka()))
                    .ifPresent(state -> found.put(one, select.apply(state.activeProducers()))));
        }
        return found;
    }

    /** A transaction that is not listed may be in any state, and the marker of one that has ended may be above the high watermark. */
    static Function<List<ProducerState>, Set<Long>> mayBeCommitting(Collection<TransactionListing> transactions) {
        var mayCommit = EnumSet.of(TransactionState.PREPARE_COMMIT, TransactionState.UNKNOWN);
        Set<Long> notCommitting = transactions.stream()
                .filter(one -> !mayCommit.contains(one.state()))
                .map(TransactionListing::producerId)
                .collect(Collectors.toSet());
        return producers -> producers.stream()
                .filter(one -> one.currentTransactionStartOffset().isPresent()
                        || one.coordinatorEpoch().orElse(-1) >= 0)
                .map(ProducerState::producerId)
                .filter(id -> !notCommitting.contains(id))
                .collect(Collectors.toSet());
    }

    /** Without those that the source marks as internal. */
    public Set<String> topicNames() {
        return get("Listing the topics of the source", admin.listTopics().names());
    }

    /** The settings of each broker that have a value; empty if the source does not tell. */
    public Optional<List<List<BrokerSetting>>> brokerSettings() {
        return find(admin.describeCluster().nodes())
                .map(nodes ->
                        nodes.stream().map(node -> new ConfigResource(ConfigResource.Type.BROKER, node.idString())))
                .flatMap(brokers -> find(admin.describeConfigs(brokers.toList()).all()))
                .map(all -> all.values().stream().map(SourceAdmin::settings).toList());
    }

    private static List<BrokerSetting> settings(Config broker) {
        return broker.entries().stream()
                .filter(one -> one.value() != null || (one.isSensitive() && !one.isDefault()))
                .map(one -> new BrokerSetting(one.name(), Optional.ofNullable(one.value()), one.isDefault()))
                .toList();
    }

    private static <T> T get(String action, KafkaFuture<T> result) {
        try {
            return result.get();
        } catch (ExecutionException e) {
            throw SourceException.of(action, e);
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            throw SourceException.of(action, stopping);
        }
    }

    private static <T> Optional<T> find(KafkaFuture<T> result) {
        var found = result.toCompletionStage().thenApply(Optional::of);
        return found.exceptionally(_ -> Optional.empty()).toCompletableFuture().join();
    }

    @Override
    public synchronized void close() {
        if (registry != null) {
            registry.close();
        }
        admin.close(Duration.ZERO);
        questions.close();
    }
}
