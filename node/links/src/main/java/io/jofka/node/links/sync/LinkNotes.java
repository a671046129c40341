package io.jofka.node.links.sync;

import io.jofka.api.model.Finding;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.sync.BrokerComparison.Local;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.TopicNames;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.security.AccessPolicy;
import io.jofka.node.security.Authorizer;
import io.jofka.node.server.Platform;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what a link does not carry, and what will behave differently after a promotion. */
record LinkNotes(LinkContext context, LinkRow link) {
    /** The time of the last complete copy is stored less often than this. */
    private static final long SHORT_DELETE_RETENTION_MS = TimeUnit.MINUTES.toMillis(10);

    private static final int MAX_USERS = 1_000;

    /** Without asking the source. */
    Report general() {
        Report notes = new Report();
        if (link.getRegistry()) {
            add(
                    notes,
                    "registry-settings-not-copied",
                    "Of the registry's settings, only compatibility levels are copied.",
                    "'jofka import registry' copies the others.");
        } else {
            add(
                    notes,
                    "schemas-not-copied",
                    "Schemas are not copied, since the link was created without the registry.",
                    "If clients use schemas, add --registry.");
        }
        add(
                notes,
                "state-not-copied",
                "Queues with their jobs, schedules and webhooks, idempotency keys, transactional ids, passwords and quotas are not copied.",
                "'jofka import kafka' copies quotas.");
        Authorizer access = context.platform().security().control().authorizer();
        boolean enforces = access.enforcement() == AccessPolicy.Enforcement.ENFORCE;
        if (!link.getAcls()) {
            add(
                    notes,
                    "acls-not-copied",
                    "ACLs are not copied, since the link was created without them.",
                    "If clients need them, add --acls.");
        } else if (!enforces) {
            add(
                    notes,
                    "acls-not-enforced",
                    "The copied ACLs have no effect, since this cluster does not enforce ACLs.",
                    "Set jofka.security.mode=enforce.");
        }
        if (enforces || access.policy().loginRequired()) {
            add(
                    notes,
                    "login-required",
                    "Clients need a login here, including those of the schema registry and of the REST Proxy API.",
                    "Give each of them a user" + (enforces ? " and ACLs." : "."));
        }
        return notes;
    }

    /** For these topics, with what the source tells. */
    Report of(SourceAdmin source, Collection<SourceTopic> topics) {
        Report notes = general();
        settings(topics, notes);
        groups(source, topics, notes);
        leftOut(source, notes);
        source.users()
                .ifPresentOrElse(
                        users -> passwords(users, notes),
                        () -> add(
                                notes,
                                "users-unreadable",
                                "The source does not tell which users have passwords.",
                                "Give the link's user describe on the cluster, or check the users yourself."));
        source.brokerSettings()
                .ifPresentOrElse(
                        brokers -> brokers(brokers, notes),
                        () -> add(
                                notes,
                                "broker-settings-unreadable",
                                "The settings of the source's brokers are not compared: the link's user may not read them, or a broker does not answer.",
                                "Give it describe-configs on the cluster."));
        // Kafka 4.0 removed this setting together with the old versions of its requests
        if (topics.stream().anyMatch(topic -> topic.configs().containsKey("message.format.version"))) {
            add(
                    notes,
                    "old-clients",
                    "The source is older than Kafka 4, so it may serve clients from before Kafka 2.1, which this cluster may reject.",
                    "Check the versions of the clients. Since Kafka 3.7, the brokers' metric DeprecatedRequestsPerSec names those that are too old.");
        }
        notes.note(
                "transactions-start-anew",
                "Producers with these transactional ids start anew here: %s.",
                "They must end their transactions at the source.",
                source.transactionalIds().orElse(List.of()).stream().sorted().toList());
        return notes;
    }

    private static void add(Report notes, String code, String message, String remedy) {
        notes.findings().add(Finding.note(code, "", message, remedy));
    }

    private void passwords(List<String> users, Report notes) {
        List<String> missing = users.stream()
                .filter(user -> !context.image().users().names().contains(user))
                .sorted()
                .toList();
        if (!missing.isEmpty()) {
            String names = missing.stream().limit(MAX_USERS).collect(Collectors.joining(", "));
            String more = missing.size() > MAX_USERS ? " and " + (missing.size() - MAX_USERS) + " more." : ".";
            add(
                    notes,
                    "password-missing",
                    "These users need a password here: " + names + more,
                    "Run 'jofka user set NAME'.");
        }
    }

    private void brokers(List<List<SourceAdmin.BrokerSetting>> brokers, Report notes) {
        Platform platform = context.platform();
        Map<String, Local> here = new HashMap<>();
        platform.kafka().startConfigs().stream()
                .filter(one -> !one.setting().isEmpty())
                .forEach(one -> here.put(one.name(), new Local(one.setting(), one.value())));
        EffectiveConfigs configs = platform.metadata().configs();
        String id = Integer.toString(platform.nodeId());
        Stream.concat(configs.node(context.image(), id).stream(), configs.otherBrokerKeys(context.image(), id).stream())
                .filter(one -> one.key().effect() == ConfigKey.Effect.HONOURED)
                .forEach(one -> here.put(one.key().name(), new Local(one.key().name(), one.value())));
        boolean isOpen = platform.security().control().authorizer().policy().allowIfNoAcl();
        here.put("allow.everyone.if.no.acl.found", new Local("jofka.security.allow-if-no-acl", "" + isOpen));
        brokers.stream()
                .flatMap(broker -> new BrokerComparison(here).of(broker).stream())
                .distinct()
                .forEach(notes.findings()::add);
    }

    private void leftOut(SourceAdmin source, Report notes) {
        Set<String> known = LinkRows.topics(context.image(), link.getName()).keySet();
        Map<Boolean, List<String>> names = source.topicNames().stream()
                .filter(name ->
                        !known.contains(name) && !SourceView.selects(link, name) && !TopicNames.isInternal(name))
                .collect(Collectors.partitioningBy(
                        name -> name.startsWith("__") && !Wildcards.matches(link.getExcludeList(), name)));
        notes.note(
                "topics-left-out",
                "The link does not select, or excludes, these topics of the source: %s.",
                "Select those that clients need here.",
                names.getOrDefault(false, List.of()));
        notes.note(
                "underscore-topics-left-out",
                "These topics are left out, since their names begin with __: %s.",
                "To copy one, select it with a pattern that begins with __.",
                names.getOrDefault(true, List.of()));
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
        ignored.forEach((setting, names) -> notes.note(
                "topic-setting-not-copied",
                "The setting " + setting + " is not copied for %s.",
                "Check whether clients depend on it.",
                names));
        notes.note(
                "short-delete-retention",
                "These compacted topics keep tombstones so briefly that their copies may stop as stale: %s.",
                "Raise delete.retention.ms at the source.",
                shortLived);
    }

    private void groups(SourceAdmin source, Collection<SourceTopic> topics, Report notes) {
        Set<String> names = topics.stream().map(SourceTopic::name).collect(Collectors.toSet());
        List<SourceAdmin.Group> groups = source.groups(_ -> true);
        Map<Boolean, List<String>> readers = source.offsets(groups, false).entrySet().stream()
                .filter(group -> group.getValue().keySet().stream().anyMatch(one -> names.contains(one.topic())))
                .map(Map.Entry::getKey)
                .collect(Collectors.partitioningBy(GroupSync.selection(link)));
        List<String> copied = readers.getOrDefault(true, List.of());
        if (copied.isEmpty()) {
            add(
                    notes,
                    "no-offsets",
                    "No offsets are copied: the link's user sees no selected group that has read these topics.",
                    "If there are any, give it describe on them.");
        }
        notes.note("offsets-copied", "The offsets of these groups are copied: %s.", "", copied);
        notes.note(
                "groups-left-out",
                "These groups read the topics, but the link does not select them: %s.",
                "Select those that move.",
                readers.getOrDefault(false, List.of()));
        notes.note(
                "queues-not-copied",
                "These queues of the source do not move: %s.",
                "Let them finish their jobs there, and create them here after the promotion.",
                groups.stream()
                        .filter(SourceAdmin.Group::isQueue)
                        .map(SourceAdmin.Group::name)
                        .toList());
    }
}
