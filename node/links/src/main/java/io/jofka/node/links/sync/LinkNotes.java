package io.jofka.node.links.sync;

import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.metadata.TopicSettings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Says what a link does not carry, and what will behave differently after a promotion. */
record LinkNotes(LinkContext context, LinkRow link) {
    /** The time of the last complete copy is stored less often than this. */
    private static final long SHORT_DELETE_RETENTION_MS = TimeUnit.MINUTES.toMillis(10);

    /** Without asking the source. */
    Report general() {
        return report(general0());
    }

    Report of(SourceAdmin source, Collection<SourceTopic> topics) {
        return report(of0(source, topics));
    }

    private static Report report(List<String> notes) {
        Report report = new Report();
        notes.forEach(one -> report.note("note", one, ""));
        return report;
    }

    List<String> general0() {
        List<String> notes = new ArrayList<>(
                List.of(
                        link.getRegistry()
                                ? "Of the registry's settings, only compatibility levels are copied. 'jofka import registry' copies the others."
                                : "Schemas are not copied, since the link was created without the registry.",
                        "Queues with their jobs, schedules and webhooks, idempotency keys, transactional ids, passwords and quotas are not copied."));
        if (!link.getAcls()) {
            notes.add("ACLs are not copied, since the link was created without them.");
        }
        return notes;
    }

    /** For these topics, with the names that the source tells. */
    List<String> of0(SourceAdmin source, Collection<SourceTopic> topics) {
        List<String> notes = general0();
        settings(topics, notes);
        groups(source, topics, notes);
        Sentences.addIfAny(
                notes,
                "These users need a password here ('jofka user set NAME'): %s.",
                source.users().orElse(List.of()).stream()
                        .filter(user -> !context.image().users().names().contains(user))
                        .sorted()
                        .toList());
        Sentences.addIfAny(
                notes,
                "Producers with these transactional ids start anew here, so they must end their transactions at the source: %s.",
                source.transactionalIds().orElse(List.of()).stream().sorted().toList());
        return notes;
    }

    private void settings(Collection<SourceTopic> topics, List<String> notes) {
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
                notes.add("The setting " + setting + " is not copied for " + Sentences.list(names) + "."));
        Sentences.addIfAny(
                notes,
                "These compacted topics keep tombstones so briefly that their copies may stop as stale. Raise delete.retention.ms at the source: %s.",
                shortLived);
    }

    private void groups(SourceAdmin source, Collection<SourceTopic> topics, List<String> notes) {
        Set<String> names = topics.stream().map(SourceTopic::name).collect(Collectors.toSet());
        List<SourceAdmin.Group> groups = source.groups(_ -> true);
        Map<Boolean, List<String>> readers = source.offsets(groups, false).entrySet().stream()
                .filter(group -> group.getValue().keySet().stream().anyMatch(one -> names.contains(one.topic())))
                .map(Map.Entry::getKey)
                .collect(Collectors.partitioningBy(GroupSync.selection(link)));
        List<String> copied = readers.getOrDefault(true, List.of());
        notes.add(
                copied.isEmpty()
                        ? "No offsets are copied: the link's user sees no selected group that has read these topics."
                        : "The offsets of these groups are copied: " + Sentences.list(copied) + ".");
        Sentences.addIfAny(
                notes,
                "These groups read the topics, but the link does not select them: %s.",
                readers.getOrDefault(false, List.of()));
        Sentences.addIfAny(
                notes,
                "These queues of the source do not move. Let them finish their jobs there, and create them here after the promotion: %s.",
                groups.stream()
                        .filter(SourceAdmin.Group::isQueue)
                        .map(SourceAdmin.Group::name)
                        .toList());
    }
}
