package io.jofka.node.links.sync;

import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.metadata.TopicNames;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.security.Authorizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Says what a link does not carry, and what will behave differently after a promotion. */
record LinkNotes(LinkContext context, LinkRow link) {
    /** The time of the last complete copy is stored less often than this. */
    private static final long SHORT_DELETE_RETENTION_MS = TimeUnit.MINUTES.toMillis(10);

    private static final int MAX_USERS = 1_000;
    private static final String FORMAT = "message.format.version";

    /** Without asking the source. */
    Report general() {
        Report notes = new Report();
        notes.add(link.getRegistry() ? "registry-settings-not-copied" : "schemas-not-copied");
        notes.add("state-not-copied");
        boolean enforces = authorizer().enforcement() == AccessPolicy.Enforcement.ENFORCE;
        if (!link.getAcls() || !enforces) {
            notes.add(link.getAcls() ? "acls-not-enforced" : "acls-not-copied");
        }
        if (enforces || authorizer().policy().loginRequired()) {
            notes.add("login-required");
        }
        return notes;
    }

    /** For these topics, with what the source tells. */
    Report of(SourceAdmin source, Collection<SourceTopic> topics) {
        Report notes = general();
        settings(topics, notes);
        groups(source, topics, notes);
        leftOut(source, notes);
        source.users().ifPresentOrElse(users -> passwords(users, notes), () -> notes.add("users-unreadable"));
        var brokers = source.brokerSettings();
        brokers.ifPresentOrElse(all -> brokers(all, notes), () -> notes.add("broker-settings-unreadable"));
        // Kafka 4.0 removed this setting together with the old versions of its requests
        if (topics.stream().anyMatch(topic -> topic.configs().containsKey(FORMAT))) {
            notes.add("old-clients");
        }
        var old = topics.stream()
                .filter(one -> one.configs().getOrDefault(FORMAT, "").matches("0\\.(8|9|10)\\b.*"));
        notes.add("old-message-format", old.map(SourceTopic::name));
        notes.add("transactions-start-anew", source.transactionalIds().orElse(List.of()));
        return notes;
    }

    private Authorizer authorizer() {
        return context.platform().security().control().authorizer();
    }

    private void passwords(List<String> users, Report notes) {
        Set<String> here = context.image().users().names();
        List<String> missing =
                users.stream().filter(user -> !here.contains(user)).sorted().toList();
        notes.add("password-missing", missing.isEmpty() ? List.of() : List.of(Sentences.list(missing, MAX_USERS)));
    }

    private void brokers(List<List<SourceAdmin.BrokerSetting>> brokers, Report notes) {
        var comparison =
                BrokerComparison.with(context.platform(), authorizer().policy().allowIfNoAcl());
        var found = brokers.stream().flatMap(broker -> comparison.of(broker).stream());
        found.distinct().forEach(notes.findings()::add);
    }

    private void leftOut(SourceAdmin source, Report notes) {
        Set<String> names = new HashSet<>(source.topicNames());
        names.removeAll(LinkRows.topics(context.image(), link.getName()).keySet());
        names.removeIf(name -> SourceView.selects(link, name) || TopicNames.isInternal(name));
        Predicate<String> isHidden = name -> name.startsWith("__") && !Wildcards.matches(link.getExcludeList(), name);
        notes.add("topics-left-out", names.stream().filter(isHidden.negate()));
        notes.add("underscore-topics-left-out", names.stream().filter(isHidden));
    }

    private void settings(Collection<SourceTopic> topics, Report notes) {
        Map<String, List<String>> ignored = new TreeMap<>();
        List<String> shortLived = new ArrayList<>();
        for (SourceTopic topic : topics) {
            CopiedConfigs configs = CopiedConfigs.of(
                    topic, context.image(), context.platform().metadata().configs());
            configs.ignored().stream()
                    .filter(setting -> link.getConfigsMap().entrySet().stream()
                            .noneMatch(own -> setting.equals(own.getKey() + "=" + own.getValue())))
                    .forEach(setting -> ignored.computeIfAbsent(setting, _ -> new ArrayList<>())
                            .add(topic.name()));
            if (configs.isCompacted()
                    && TopicSettings.of(configs.values()).deleteRetentionMs() < SHORT_DELETE_RETENTION_MS) {
                shortLived.add(topic.name());
            }
        }
        ignored.forEach((setting, names) -> notes.add("topic-setting-not-copied", setting, Sentences.list(names)));
        notes.add("short-delete-retention", shortLived);
    }

    private void groups(SourceAdmin source, Collection<SourceTopic> topics, Report notes) {
        Set<String> names = topics.stream().map(SourceTopic::name).collect(Collectors.toSet());
        List<SourceAdmin.Group> groups = source.groups(_ -> true);
        Map<Boolean, List<String>> readers = source.offsets(groups, false).entrySet().stream()
                .filter(group -> group.getValue().keySet().stream().anyMatch(one -> names.contains(one.topic())))
                .map(Map.Entry::getKey)
                .collect(Collectors.partitioningBy(GroupSync.selection(link)));
        List<String> copied = readers.getOrDefault(true, List.of());
        notes.addIf(copied.isEmpty(), "no-offsets").add("offsets-copied", copied);
        notes.add("groups-left-out", readers.getOrDefault(false, List.of()));
        var queues = groups.stream().filter(SourceAdmin.Group::isQueue);
        notes.add("queues-not-copied", queues.map(SourceAdmin.Group::name));
    }
}
