package io.jofka.node.links.sync;

import com.google.common.base.Splitter;
import io.jofka.api.model.Finding;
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
import java.util.stream.Stream;

/** Says what a link does not carry, and what will behave differently after a promotion. */
record LinkNotes(LinkContext context, LinkRow link) {
    /** The time of the last complete copy is stored less often than this. */
    private static final long SHORT_DELETE_RETENTION_MS = TimeUnit.MINUTES.toMillis(10);

    private static final int MAX_USERS = 1_000;
    private static final String FORMAT = "message.format.version";

    /** The code, the message and the remedy of each note. */
    private static final String TEXTS = """
        registry-settings-not-copied | Of the registry's settings, only compatibility levels are copied. | 'jofka import registry' copies the others.
        schemas-not-copied | Schemas are not copied, since the link was created without the registry. | If clients use schemas, create it with --registry.
        state-not-copied | Queues with their jobs, schedules and webhooks, idempotency keys, transactional ids, passwords and quotas are not copied. | 'jofka import kafka' copies quotas.
        acls-not-copied | ACLs are not copied, since the link was created without them. | If clients need them, create it with --acls.
        acls-not-enforced | The copied ACLs have no effect, since this cluster does not enforce ACLs. | Set jofka.security.mode=enforce.
        login-required | Clients need a login here, including those of the schema registry and of the REST Proxy API. | Give each of them a user, and the ACLs that it needs.
        password-missing | These users need a password here: %s. | Run 'jofka user set NAME'.
        users-unreadable | The source does not tell which users have passwords. | Give the link's user describe on the cluster, or compare the users yourself.
        broker-settings-unreadable | The settings of the source's brokers are not compared: the link's user may not read them, or a broker does not answer. | Give the user describe-configs on the cluster.
        old-clients | The source is older than Kafka 4, so it may have clients from before Kafka 2.1, which this cluster does not support. | Check their versions. Since Kafka 3.7, the brokers' metric DeprecatedRequestsPerSec names those that are too old.
        old-message-format | These topics have a message format from before Kafka 0.11, which cannot be copied: %s. | Upgrade their clients, raise message.format.version, and let the old records expire.
        topics-left-out | The link does not select, or excludes, these topics of the source: %s. | Select those that clients need here.
        underscore-topics-left-out | These topics are left out, since their names begin with __: %s. | To copy one, select it with a pattern that begins with __.
        topic-setting-not-copied | The setting %s. | Check whether clients depend on it.
        short-delete-retention | These compacted topics keep tombstones so briefly that their copies may stop as stale: %s. | Raise delete.retention.ms at the source.
        no-offsets | No offsets are copied: the link's user sees no selected group that has read these topics. | If there are any, select them and give the user describe on them.
        offsets-copied | The offsets of these groups are copied: %s. | If one is missing, give the link's user describe on it.
        groups-left-out | These groups read the topics, but the link does not select them: %s. | Select those that move.
        queues-not-copied | These queues of the source do not move: %s. | Let them finish their jobs there, and create them here after the promotion.
        transactions-start-anew | Producers with these transactional ids start anew here: %s. | They must end their transactions at the source.
        """;

    /** Without asking the source. */
    Report general() {
        Report notes = new Report();
        add(notes, link.getRegistry() ? "registry-settings-not-copied" : "schemas-not-copied", "");
        add(notes, "state-not-copied", "");
        boolean enforces = authorizer().enforcement() == AccessPolicy.Enforcement.ENFORCE;
        if (!link.getAcls() || !enforces) {
            add(notes, link.getAcls() ? "acls-not-enforced" : "acls-not-copied", "");
        }
        if (enforces || authorizer().policy().loginRequired()) {
            add(notes, "login-required", "");
        }
        return notes;
    }

    /** For these topics, with what the source tells. */
    Report of(SourceAdmin source, Collection<SourceTopic> topics) {
        Report notes = general();
        settings(topics, notes);
        groups(source, topics, notes);
        leftOut(source, notes);
        source.users().ifPresentOrElse(users -> passwords(users, notes), () -> add(notes, "users-unreadable", ""));
        var brokers = source.brokerSettings();
        brokers.ifPresentOrElse(all -> brokers(all, notes), () -> add(notes, "broker-settings-unreadable", ""));
        // Kafka 4.0 removed this setting together with the old versions of its requests
        if (topics.stream().anyMatch(topic -> topic.configs().containsKey(FORMAT))) {
            add(notes, "old-clients", "");
        }
        var old = topics.stream()
                .filter(one -> one.configs().getOrDefault(FORMAT, "").matches("0\\.(8|9|10)\\b.*"));
        addIfAny(notes, "old-message-format", old.map(SourceTopic::name));
        addIfAny(notes, "transactions-start-anew", source.transactionalIds().orElse(List.of()).stream());
        return notes;
    }

    private static void add(Report notes, String code, String detail) {
        String line = TEXTS.lines()
                .filter(one -> one.startsWith(code + " "))
                .findFirst()
                .orElseThrow();
        List<String> text = Splitter.on(" | ").splitToList(line);
        notes.findings().add(Finding.note(code, "", text.get(1).replace("%s", detail), text.get(2)));
    }

    private static void addIfAny(Report notes, String code, Stream<String> names) {
        List<String> all = names.sorted().toList();
        if (!all.isEmpty()) {
            add(notes, code, Sentences.list(all, code.equals("password-missing") ? MAX_USERS : Sentences.MAX_ITEMS));
        }
    }

    private Authorizer authorizer() {
        return context.platform().security().control().authorizer();
    }

    private void passwords(List<String> users, Report notes) {
        Set<String> here = context.image().users().names();
        addIfAny(notes, "password-missing", users.stream().filter(user -> !here.contains(user)));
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
        addIfAny(notes, "topics-left-out", names.stream().filter(isHidden.negate()));
        addIfAny(notes, "underscore-topics-left-out", names.stream().filter(isHidden));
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
        ignored.forEach((setting, names) ->
                add(notes, "topic-setting-not-copied", setting + " is not copied for " + Sentences.list(names)));
        addIfAny(notes, "short-delete-retention", shortLived.stream());
    }

    private void groups(SourceAdmin source, Collection<SourceTopic> topics, Report notes) {
        Set<String> names = topics.stream().map(SourceTopic::name).collect(Collectors.toSet());
        List<SourceAdmin.Group> groups = source.groups(_ -> true);
        Map<Boolean, List<String>> readers = source.offsets(groups, false).entrySet().stream()
                .filter(group -> group.getValue().keySet().stream().anyMatch(one -> names.contains(one.topic())))
                .map(Map.Entry::getKey)
                .collect(Collectors.partitioningBy(GroupSync.selection(link)));
        List<String> copied = readers.getOrDefault(true, List.of());
        add(notes, copied.isEmpty() ? "no-offsets" : "offsets-copied", Sentences.list(copied));
        addIfAny(notes, "groups-left-out", readers.getOrDefault(false, List.of()).stream());
        var queues = groups.stream().filter(SourceAdmin.Group::isQueue);
        addIfAny(notes, "queues-not-copied", queues.map(SourceAdmin.Group::name));
    }
}
