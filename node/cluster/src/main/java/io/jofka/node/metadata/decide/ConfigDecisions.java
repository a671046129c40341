package io.jofka.node.metadata.decide;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Outcome.Ok;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.ConfigChange;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.codec.RecordCodec;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.ConfigKey.ValueType;
import io.jofka.node.metadata.config.ConfigLists;
import io.jofka.node.metadata.config.ConfigTable;
import io.jofka.node.metadata.config.NodeConfigKeys;
import io.jofka.node.metadata.config.OtherBrokerKeys;
import io.jofka.node.metadata.config.QuotedText;
import io.jofka.node.metadata.config.TopicConfigKeys;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Decides changes of configurations (KIP-339). Pure. */
record ConfigDecisions(MetadataLimits limits, EffectiveConfigs defaults, List<FeatureRules> features) {
    private static final String MIN_ISR = WeakestSettings.MIN_INSYNC_REPLICAS;

    MinInSyncDefault minInSync() {
        return new MinInSyncDefault(defaults);
    }

    /** The answer of the first feature that has one. */
    <T> Optional<T> ask(Function<FeatureRules, Optional<T>> question) {
        return features.stream().map(question).flatMap(Optional::stream).findFirst();
    }

    Decision<List<Outcome<String>>> alter(MetadataImage image, AlterConfigs command) {
        Map<String, Integer> seen = new HashMap<>();
        command.changes().forEach(change -> seen.merge(change.topic() + change.resource(), 1, Integer::sum));
        List<MetadataRecord> records = new ArrayList<>();
        List<Outcome<String>> outcomes = new ArrayList<>();
        long bytes = 0;
        for (ConfigChange change : command.changes()) {
            int from = records.size();
            if (Objects.requireNonNullElse(seen.get(change.topic() + change.resource()), 0) > 1) {
                outcomes.add(Outcome.rejected(
                        Fault.INVALID_PARAMETER, "'" + QuotedText.of(change.resource()) + "' is listed twice"));
            } else if (change.topic()) {
                outcomes.add(alterTopic(image, change, records));
            } else if (NamedConfigs.of(change.resource()).isPresent()) {
                outcomes.add(alterNamed(image, change, records));
            } else {
                outcomes.add(alterNode(image, change, records));
            }
            List<MetadataRecord> added = records.subList(from, records.size());
            if (outcomes.getLast() instanceof Outcome.Rejected<String>) {
                added.clear();
            } else if (!added.isEmpty()) {
                int more = added.stream()
                        .mapToInt(record -> RecordCodec.bytes(record).length)
                        .sum();
                if (bytes + more > limits.maxCommandBytes()) {
                    added.clear();
                    outcomes.removeLast();
                    outcomes.add(Outcome.rejected(
                            Fault.POLICY_VIOLATION, "The request exceeds the size of one metadata batch: split it"));
                } else {
                    bytes += more;
                }
            }
        }
        return withEligible(image, records, outcomes);
    }

    /**
     * If leaders may now commit with fewer in-sync replicas, replicas outside the in-sync set may miss committed
     * records: they lose their eligibility together with the change of the setting. If that is too much for one
     * decision, the last part contains the settings.
     */
    private Decision<List<Outcome<String>>> withEligible(
            MetadataImage image, List<MetadataRecord> records, List<Outcome<String>> outcomes) {
        if (records.stream().noneMatch(ConfigDecisions::setsMinIsr)) {
            return new Decision<>(records, outcomes);
        }
        ImageReplay replay = new ImageReplay(image);
        long index = image.index();
        for (MetadataRecord record : records) {
            replay.replay(record, ++index, image.term());
        }
        List<MetadataRecord> changes = new LeaderSelection(replay.image(), Map.of()).reviewMinIsr(limits.maxChanges());
        if (changes.size() == limits.maxChanges()) {
            return new Decision<>(changes, outcomes, true);
        }
        records.addAll(changes);
        return new Decision<>(records, outcomes);
    }

    private static boolean setsMinIsr(MetadataRecord change) {
        return switch (change) {
            case MetadataRecord.TopicConfig record -> record.entries().containsKey(MIN_ISR);
            case MetadataRecord.NodeConfig record -> record.entries().containsKey(MIN_ISR);
            default -> false;
        };
    }

    /** Why the settings of a new topic are invalid; empty if they are valid. */
    Optional<Outcome.Rejected<?>> problem(MetadataImage image, NewTopic topic) {
        for (Map.Entry<String, String> entry : new TreeMap<>(topic.configs()).entrySet()) {
            Optional<String> wrong = problem(TopicConfigKeys.table(), entry.getKey(), entry.getValue());
            if (wrong.isPresent()) {
                return Optional.of(new Outcome.Rejected<>(
                        Fault.INVALID_CONFIG, wrong.get(), "/configs/" + QuotedText.of(entry.getKey())));
            }
        }
        return TopicConfigKeys.conflict(topic.configs())
                .or(() -> ask(feature -> feature.newTopicProblem(image, defaults, topic)))
                .map(wrong -> new Outcome.Rejected<>(Fault.INVALID_CONFIG, wrong, "/configs"));
    }

    private Outcome<String> alterTopic(MetadataImage image, ConfigChange change, List<MetadataRecord> records) {
        Optional<TopicImage> topic = image.topic(change.resource());
        if (topic.isEmpty()) {
            return Outcome.rejected(
                    Fault.UNKNOWN_TOPIC_OR_PARTITION,
                    "Topic '" + QuotedText.of(change.resource()) + "' does not exist");
        }
        Optional<Long> expected = change.expectedChangedIndex();
        if (expected.isPresent() && expected.get() != topic.get().changedIndex()) {
            return Outcome.rejected(
                    Fault.PRECONDITION_FAILED, "Topic '" + change.resource() + "' has changed since it was read");
        }
        Map<String, String> before = topic.get().configs();
        return apply(image, TopicConfigKeys.table()::key, before, change).flatMap(after -> {
            Optional<String> veto = ask(feature -> feature.configVeto(image, topic.get(), after));
            if (veto.isPresent()) {
                return Outcome.rejected(Fault.POLICY_VIOLATION, veto.get(), "/configs");
            }
            Optional<String> conflict = TopicConfigKeys.conflict(after)
                    .or(() -> ask(
                            feature -> feature.alterTopic(image, defaults, topic.get(), change.ops(), after, records)));
            if (conflict.isPresent()) {
                return Outcome.rejected(Fault.INVALID_CONFIG, conflict.get(), "/configs");
            }
            Map<String, Optional<String>> entries =
                    difference(before, minInSync().afterChange(image, topic.get(), after));
            if (!entries.isEmpty()) {
                records.add(new MetadataRecord.TopicConfig(topic.get().id(), entries));
            }
            return new Ok<>(change.resource());
        });
    }

    private Outcome<String> alterNode(MetadataImage image, ConfigChange change, List<MetadataRecord> records) {
        String node = change.resource();
        if (!node.isEmpty() && image.nodes().stream().noneMatch(known -> node.equals(Integer.toString(known.id())))) {
            return Outcome.rejected(Fault.UNKNOWN_NODE, "Node '" + QuotedText.of(node) + "' does not exist");
        }
        Map<String, String> before = image.nodeConfigs(node);
        return apply(image, ConfigDecisions::nodeKey, before, change).flatMap(after -> {
            Optional<String> tooMany = tooManyPartitions(after);
            if (tooMany.isPresent()) {
                return Outcome.rejected(
                        Fault.INVALID_CONFIG, tooMany.get(), "/configs/" + NodeConfigKeys.NUM_PARTITIONS);
            }

            if (after.size() > OtherBrokerKeys.MAX_KEYS) {
                return Outcome.rejected(
                        Fault.POLICY_VIOLATION, "A node can have at most " + OtherBrokerKeys.MAX_KEYS + " settings");
            }
            if (endsRecovery(before, after) && RecoveryMargins.awaitsElections(image)) {
                return Outcome.rejected(
                        Fault.PRECONDITION_FAILED,
                        "Start all nodes and run 'jofka node elect' before you end the recovery mode");
            }
            for (String key : node.isEmpty() ? List.<String>of() : NodeConfigKeys.SECURITY) {
                String value = after.getOrDefault(key, "off");
                if (!value.equals("off") && !value.equals(before.get(key))) {
                    return Outcome.rejected(
                            Fault.INVALID_CONFIG,
                            key + " has no effect on one node: set it as the cluster-wide default",
                            "/configs/" + key);
                }
            }
            if (!node.isEmpty() && !Objects.equals(after.get(MIN_ISR), before.get(MIN_ISR))) {
                if (!matchesClusterDefault(image, after.get(MIN_ISR))) {
                    return Outcome.rejected(
                            Fault.INVALID_CONFIG,
                            MIN_ISR
                                    + " must be the same on all nodes: set it for the topic or as the"
                                    + " cluster-wide default",
                            "/configs/" + MIN_ISR);
                }
            }
            Map<String, Optional<String>> entries = difference(before, after);
            if (!entries.isEmpty()) {
                records.add(new MetadataRecord.NodeConfig(node, entries));
            }
            if (node.isEmpty() && before.containsKey(MIN_ISR) && !after.containsKey(MIN_ISR)) {
                records.addAll(MinInSyncDefault.withoutClusterDefault(image));
            }
            return new Ok<>(node);
        });
    }

    private static Optional<ConfigKey> nodeKey(String name) {
        return NodeConfigKeys.table().key(name).or(() -> OtherBrokerKeys.key(name));
    }

    /** The named resource need not exist: groups can be configured before their first member joins. */
    private Outcome<String> alterNamed(MetadataImage image, ConfigChange change, List<MetadataRecord> records) {
        NamedConfigs kind = NamedConfigs.of(change.resource()).orElseThrow();
        String name = kind.name(change.resource());
        if (name.isEmpty() || name.length() > NamedConfigs.MAX_NAME_LENGTH) {
            return Outcome.rejected(
                    Fault.INVALID_PARAMETER,
                    "The name of the resource must have 1 to " + NamedConfigs.MAX_NAME_LENGTH + " characters");
        }
        Map<String, String> before = image.nodeConfigs(change.resource());
        return apply(image, defaults.table(kind)::key, before, change).flatMap(after -> {
            Map<String, Optional<String>> entries = difference(before, after);
            if (before.isEmpty()
                    && !entries.isEmpty()
                    && NamedConfigs.count(image) + records.size() >= NamedConfigs.MAX_NAMES) {
                return Outcome.rejected(
                        Fault.POLICY_VIOLATION,
                        "At most " + NamedConfigs.MAX_NAMES + " groups, subscriptions and nodes can have settings");
            }
            if (!entries.isEmpty()) {
                records.add(new MetadataRecord.NodeConfig(change.resource(), entries));
            }
            return new Ok<>(name);
        });
    }

    /**
     * Whether the value is the same as for all nodes, or there is only one broker; null: the node has no value of its
     * own.
     */
    private static boolean matchesClusterDefault(MetadataImage image, @Nullable String minIsr) {
        if (image.nodes().stream().filter(NodeImage::broker).count() == 1) {
            return true;
        }
        String everywhere = image.nodeConfigs("").get(MIN_ISR);
        String otherwise = TopicConfigKeys.table().key(MIN_ISR).orElseThrow().defaultValue();
        return minIsr == null || minIsr.equals(Objects.requireNonNullElse(everywhere, otherwise));
    }

    private Optional<String> tooManyPartitions(Map<String, String> configs) {
        String partitions = configs.get(NodeConfigKeys.NUM_PARTITIONS);
        return partitions != null && Integer.parseInt(partitions) > limits.maxPartitionsPerTopic()
                ? Optional.of(NodeConfigKeys.NUM_PARTITIONS + " must be at most " + limits.maxPartitionsPerTopic())
                : Optional.empty();
    }

    private Outcome<Map<String, String>> apply(
            MetadataImage image,
            Function<String, Optional<ConfigKey>> table,
            Map<String, String> before,
            ConfigChange change) {
        Map<String, String> configs = new TreeMap<>(before);
        Set<String> keys = new HashSet<>();
        for (ConfigOp op : change.ops()) {
            String pointer = "/configs/" + QuotedText.of(op.key());
            Optional<ConfigKey> key = table.apply(op.key());
            if (key.isEmpty() && op.kind() == ConfigOp.Kind.DELETE) {
                // tools delete the keys of all Kafka versions and features; deleting a key that is not set succeeds
                configs.remove(op.key());
                continue;
            }
            if (key.isEmpty()) {
                boolean ofNode =
                        !change.topic() && NamedConfigs.of(change.resource()).isEmpty();
                String unknown =
                        OtherBrokerKeys.rejection(op.key()).filter(_ -> ofNode).orElse(ConfigTable.unknown(op.key()));
                return Outcome.rejected(Fault.INVALID_CONFIG, unknown, pointer);
            }
            if (!keys.add(op.key())) {
                return Outcome.rejected(Fault.INVALID_PARAMETER, op.key() + " is listed twice", pointer);
            }
            Optional<String> wrong = applyOne(image, key.get(), configs, op);
            if (wrong.isPresent()) {
                return Outcome.rejected(Fault.INVALID_CONFIG, wrong.get(), pointer);
            }
        }
        return new Ok<>(configs);
    }

    private Optional<String> applyOne(MetadataImage image, ConfigKey key, Map<String, String> configs, ConfigOp op) {
        boolean listOp = op.kind() == ConfigOp.Kind.APPEND || op.kind() == ConfigOp.Kind.SUBTRACT;
        if (listOp && key.type() != ValueType.LIST) {
            return Optional.of(key.name() + " is not a list, so nothing can be appended or subtracted");
        }
        if (op.kind() == ConfigOp.Kind.DELETE) {
            configs.remove(key.name());
            return Optional.empty();
        }
        Optional<String> tooLong = tooLong(key.name(), op.value());
        if (tooLong.isPresent()) {
            return tooLong;
        }
        String value = op.value().strip();
        if (listOp) {
            List<String> items = new ArrayList<>(ConfigLists.split(defaults.topicValue(image, configs, key)));
            List<String> operands = ConfigLists.split(value);
            if (op.kind() == ConfigOp.Kind.APPEND) {
                operands.stream().filter(item -> !items.contains(item)).forEach(items::add);
            } else {
                items.removeAll(operands);
            }
            value = ConfigLists.join(items);
        }
        configs.put(key.name(), OtherBrokerKeys.isUnknown(key) ? "" : value);
        String set = value;
        return tooLong(key.name(), set).or(() -> defaults.problem(key, set).map(wrong -> key.name() + " " + wrong));
    }

    private Optional<String> problem(ConfigTable table, String key, String value) {
        return tooLong(key, value).or(() -> table.problem(key, value));
    }

    private Optional<String> tooLong(String key, String value) {
        return value.length() > limits.maxConfigValueLength()
                ? Optional.of("The value of " + QuotedText.of(key) + " is longer than " + limits.maxConfigValueLength()
                        + " characters")
                : Optional.empty();
    }

    private static Map<String, Optional<String>> difference(Map<String, String> before, Map<String, String> after) {
        Map<String, Optional<String>> entries = new HashMap<>();
        after.forEach((key, value) -> {
            if (!value.equals(before.get(key))) {
                entries.put(key, Optional.of(value));
            }
        });
        before.keySet().stream()
                .filter(key -> !after.containsKey(key))
                .forEach(key -> entries.put(key, Optional.empty()));
        return Map.copyOf(entries);
    }

    private static boolean endsRecovery(Map<String, String> before, Map<String, String> after) {
        return Boolean.parseBoolean(before.get(NodeConfigKeys.RECOVERY_MODE))
                && !Boolean.parseBoolean(after.get(NodeConfigKeys.RECOVERY_MODE));
    }
}
