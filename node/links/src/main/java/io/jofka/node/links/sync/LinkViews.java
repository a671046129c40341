package io.jofka.node.links.sync;

import com.google.common.base.Strings;
import com.google.common.collect.Maps;
import io.jofka.api.model.LinkInfo;
import io.jofka.api.model.LinkSpec;
import io.jofka.api.model.LinkedTopic;
import io.jofka.node.common.Wildcards;
import io.jofka.node.links.kafka.SourceAdmin;
import io.jofka.node.links.kafka.SourcePartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.machine.LinkedTopics;
import io.jofka.node.links.proto.LinkRow;
import io.jofka.node.links.proto.LinkedTopicRow;
import io.jofka.node.links.proto.ProgressRow;
import io.jofka.node.links.proto.Question;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.Sentences;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.TopicNames;
import io.jofka.node.metadata.TopicSettings;
import io.jofka.node.security.AccessPolicy;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Describes a link for its callers. */
record LinkViews(LinkContext context, LinkRow link) {
    /** The time of the last complete copy is stored less often than this. */
    private static final long SHORT_DELETE_RETENTION_MS = TimeUnit.MINUTES.toMillis(10);

    private static final int MAX_USERS = 1_000;
    private static final String FORMAT = "message.format.version";

    /** From the metadata alone. */
    LinkInfo stored(Report report) {
        SortedMap<String, LinkedTopic> topics = storedTopics(Map.of());
        skipped()
                .forEach((name, count) ->
                        topics.put(name, new LinkedTopic(name, "skipped", count, null, null, null, null)));
        return info(topics.values(), report);
    }

    /** The partition counts of the selected topics that had no copy in the last round, and still have none. */
    SortedMap<String, Integer> skipped() {
        var skipped =
                new TreeMap<>(LinkRows.progress(context.image(), link.getName()).getSkippedMap());
        Set<String> stored = storedTopics(Map.of()).keySet();
        skipped.keySet().removeIf(name -> stored.contains(name) || !SourceView.selects(link, name));
        return skipped;
    }

    /** With the lag, and the topics that it does not copy yet. */
    LinkInfo current(SourceView source, SourceView.Plan plan, Report found) {
        ClusterImage image = context.image();
        var incomparable = Set.of(LinkedTopicRow.State.DIVERGED, LinkedTopicRow.State.PROMOTED);
        var copies =
                context.copies(link, copy -> !incomparable.contains(copy.row().getState()));
        var local = context.offsetsOf(copies);
        Map<String, Long> lags = new HashMap<>();
        copies.forEach(copy -> source.lag(copy, local).ifPresent(lag -> lags.put(copy.name(), lag)));
        SortedMap<String, LinkedTopic> topics = storedTopics(lags);
        Maps.filterValues(LinkRows.topics(image, link.getName()), TopicCopy::isPromoted)
                .forEach((name, row) -> topics.computeIfPresent(name, (_, known) -> promoted(known, row, source)));
        for (SourceTopic topic : plan.planned()) {
            String detail = plan.adopted().containsKey(topic) ? "It exists here, and becomes read-only." : null;
            Long lag = source.lag(topic, 0, Map.of()).orElse(null);
            topics.put(
                    topic.name(),
                    new LinkedTopic(topic.name(), "planned", topic.partitionCount(), lag, null, detail, null));
        }
        boolean hasPromoted = LinkRows.hasPromoted(image, link.getName());
        plan.skipped().forEach((name, reason) -> {
            SourceTopic topic = Objects.requireNonNull(source.topics().get(name));
            Long lag = source.lag(topic, 0, Map.of()).orElse(null);
            String sourceOnly = hasPromoted && LinkedTopics.row(image, name).isEmpty()
                    ? ranges(topic, source.writtenFrom(name, LinkedTopicRow.getDefaultInstance()), source)
                    : null;
            topics.put(name, new LinkedTopic(name, "skipped", topic.partitionCount(), lag, null, reason, sourceOnly));
        });
        var silent = SourceAdmin.partitions(source.topics().values()).stream()
                .filter(one -> hasPromoted && !source.ends().containsKey(one));
        var unmatched = link.getTopicsList().stream()
                .filter(pattern ->
                        source.topics().keySet().stream().noneMatch(name -> Wildcards.matches(List.of(pattern), name)));
        var onlyHere = image.topics().stream()
                .map(TopicImage::name)
                .filter(name -> (link.getAdopt() || link.getIsStandby())
                        && SourceView.selects(link, name)
                        && !topics.containsKey(name));
        var open = Maps.filterEntries(
                        source.stable(), one -> one.getValue() < source.ends().getOrDefault(one.getKey(), 0L))
                .keySet()
                .stream()
                .filter(one -> Optional.ofNullable(topics.get(one.topic()))
                        .map(LinkedTopic::sourceOnly)
                        .isPresent());
        Report report = new Report()
                .add("source-without-leader", silent)
                .add("source-open-transaction", open)
                .add("no-match", unmatched);
        return info(topics.values(), report.add("topics-only-here", onlyHere).add(found));
    }

    /** With what only the source has. */
    private LinkedTopic promoted(LinkedTopic topic, LinkedTopicRow row, SourceView source) {
        SourceTopic there = source.topics().get(topic.name());
        if (there == null) {
            return topic;
        }
        boolean isSame = there.hasId(row.getSourceTopicId());
        SortedMap<Integer, Long> from = source.writtenFrom(topic.name(), row);
        List<String> places = new ArrayList<>();
        from.replaceAll((number, end) -> {
            long first = isSame ? row.getAbortedFromOrDefault(number, end) : end;
            String aborted = " (up to offset " + (end - 1) + ", only the transactions that were aborted here)";
            places.add("partition " + number + " from offset " + first + (first < end ? aborted : ""));
            return first;
        });
        String detail = (isSame ? row.getDetail() : "The source has another topic of this name.")
                + (places.isEmpty() ? "" : " Only the source has " + String.join(", ", places) + ".");
        Long lag = source.writtenSince(topic.name(), row).orElse(null);
        String text = Strings.emptyToNull(detail.strip());
        String ranges = ranges(there, from, source);
        return new LinkedTopic(topic.name(), topic.state(), topic.partitions(), lag, null, text, ranges);
    }

    /** Such as 0:17-29,1:20-25, without what the source has deleted. Null if there are none, or if this cluster lacks the topic, which then stays there. */
    private @Nullable String ranges(SourceTopic topic, SortedMap<Integer, Long> from, SourceView source) {
        List<String> ranges = new ArrayList<>();
        for (SourcePartition one : topic.partitions()) {
            long end = source.ends().getOrDefault(one, 0L);
            long first = Math.max(
                    from.getOrDefault(one.number(), end), source.starts().getOrDefault(one, 0L));
            if (first < end && context.image().topic(topic.name()).isPresent()) {
                ranges.add(one.number() + ":" + first + "-" + (end - 1));
            }
        }
        return Strings.emptyToNull(String.join(",", ranges));
    }

    SortedMap<String, LinkedTopic> storedTopics(Map<String, Long> lags) {
        ClusterImage image = context.image();
        ProgressRow progress = LinkRows.progress(image, link.getName());
        SortedMap<String, LinkedTopic> topics = new TreeMap<>();
        LinkRows.topics(image, link.getName()).forEach((name, row) -> {
            // equal end offsets prove nothing about an adopted log that has diverged
            boolean hasNoTime = row.getState() == LinkedTopicRow.State.PROMOTED
                    || (row.getState() == LinkedTopicRow.State.DIVERGED && row.getHadRecords());
            long completeMs = hasNoTime ? 0 : LinkRows.completeUntilMs(progress, name);
            if (SourceView.isSettled(row, image)) {
                Instant complete = completeMs == 0 ? null : Instant.ofEpochMilli(completeMs);
                String detail = Strings.emptyToNull(row.getDetail());
                String state = TopicCopy.word(row);
                topics.put(
                        name,
                        new LinkedTopic(name, state, row.getPartitions(), lags.get(name), complete, detail, null));
            }
        });
        return topics;
    }

    private LinkInfo info(Collection<LinkedTopic> topics, Report report) {
        LinkSpec spec = new LinkSpec(
                link.getName(),
                link.getTopicsList(),
                link.getGroupsList(),
                link.getRegistry(),
                link.getAcls(),
                link.getAdopt(),
                link.getBytesPerSecond(),
                link.getReplicationFactor() > 0 ? link.getReplicationFactor() : null,
                link.getConfigsMap(),
                link.getIsStandby() ? "standby" : "migration",
                link.getExcludeList(),
                null);
        return new LinkInfo(
                spec,
                link.getSourceClusterId(),
                link.getPaused(),
                List.copyOf(topics),
                link.getIsFinished(),
                report.firstChanges(),
                report.findings().stream().distinct().toList());
    }

    /** Says what the link does not carry, and what will behave differently after a promotion, without asking the source. */
    Report notes() {
        Report notes = new Report();
        notes.add(link.getRegistry() ? "registry-settings-not-copied" : "schemas-not-copied");
        notes.add("state-not-copied");
        var authorizer = context.platform().security().control().authorizer();
        boolean enforces = authorizer.enforcement() == AccessPolicy.Enforcement.ENFORCE;
        if (!link.getAcls() || !enforces) {
            notes.add(link.getAcls() ? "acls-not-enforced" : "acls-not-copied");
        }
        return notes.addIf(enforces || authorizer.policy().loginRequired(), "login-required");
    }

    /** For these topics, with what the source tells. */
    Report notes(SourceAdmin source, Collection<SourceTopic> topics) {
        Report notes = notes();
        settings(topics, notes);
        groups(source, topics, notes);
        leftOut(source, notes);
        source.users().ifPresentOrElse(users -> passwords(users, notes), () -> notes.add("users-unreadable"));
        var brokers = source.brokerSettings();
        var comparison = BrokerComparison.with(context.platform());
        notes.addIf(brokers.isEmpty(), "broker-settings-unreadable");
        brokers.ifPresent(all -> all.forEach(broker -> notes.addAll(comparison.of(broker))));
        // Kafka 4.0 removed this setting together with the old versions of its requests
        notes.addIf(topics.stream().anyMatch(topic -> topic.configs().containsKey(FORMAT)), "old-clients");
        var old = topics.stream()
                .filter(one -> one.configs().getOrDefault(FORMAT, "").matches("0\\.(8|9|10)\\b.*"));
        notes.add("old-message-format", old.map(SourceTopic::name));
        notes.add("transactions-start-anew", source.transactionalIds().orElse(List.of()));
        return notes;
    }

    private void passwords(List<String> users, Report notes) {
        Set<String> here = context.image().users().names();
        List<String> missing =
                users.stream().filter(user -> !here.contains(user)).sorted().toList();
        notes.add("password-missing", missing.isEmpty() ? List.of() : List.of(Sentences.list(missing, MAX_USERS)));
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
            CopiedConfigs configs = CopiedConfigs.of(topic, context);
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
        if (!link.getIsStandby() || source.ask(Question.getDefaultInstance()).isEmpty()) {
            notes.add("queues-not-copied", queues.map(SourceAdmin.Group::name));
        }
    }
}
