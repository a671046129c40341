package io.jofka.node.backup.restore;

import com.google.common.collect.Lists;
import com.google.common.collect.Streams;
import io.jofka.api.model.BackupContent;
import io.jofka.api.model.Finding;
import io.jofka.api.model.RestoreReport;
import io.jofka.api.model.RestoredPartition;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.backup.proto.Lineage;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.save.BackupContents;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.common.Invariant;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.RecoveryMargins;
import io.jofka.node.rest.CallerAccess;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that a restore will do, and what its operator should know. Immutable.
 *
 * <p>Invariants: no two topics get the same name, and a topic is created exactly if the cluster has none of its name.
 *
 * @param settings the metadata to commit first; no inner list may be split
 * @param keys the saved idempotency keys, if they are restored
 */
record RestorePlan(
        RestoreInput input,
        List<List<MetadataRecord>> settings,
        int schemaVersions,
        List<TopicPlan> topics,
        Optional<List<SavedLog>> keys,
        Readers readers,
        Findings findings) {
    private static final long MAX_PRODUCER_ID = 1_000 * RecoveryMargins.PRODUCER_IDS;

    RestorePlan {
        Set<String> names = new HashSet<>();
        for (TopicPlan topic : topics) {
            boolean isCreated = topic.target().action() == TopicPlan.Action.CREATE;
            Invariant.check(names.add(topic.name()), "topic %s is restored twice", topic.name());
            Invariant.check(
                    isCreated == input.ownImage().topic(topic.name()).isEmpty(),
                    "the action %s does not fit topic %s",
                    topic.target().action(),
                    topic.name());
        }
    }

    /** Who reads the topics. */
    record Readers(List<GroupPlan> groups, List<QueuePlan> queues, AccessPlan access) {}

    /** @param missingKeys the objects that the damage names */
    record Findings(List<Finding> notes, List<Finding> damage, Set<String> missingKeys) {}

    /** Changes nothing. Blocks, and throws a problem for whatever would stop the restore. */
    static RestorePlan of(RestoreInput input) {
        RestoreRequest request = input.request();
        List<Finding> notes = new ArrayList<>(Lists.transform(input.backup().getNotesList(), BackupContents::leftOut));
        notes.addAll(input.source().notes());
        List<Finding> damage =
                new ArrayList<>(Lists.transform(input.backup().getDamageList(), BackupContents::damaged));
        RestoreChecks checks = new RestoreChecks(input, PeerSettings.collect(input.cluster(), request.isCluster()));
        checks.requireSuitableCluster();
        List<TopicPlan> topics = new TopicPlanner(input, checks.nodes(), notes, damage).plan();
        boolean isDone = request.isCluster() && input.stage() == Lineage.Stage.RESTORED;
        if (isDone && topics.stream().anyMatch(TopicPlan::isWritten)) {
            throw BackupContext.rejection(
                    "This cluster was restored before. To restore a topic again, name it.", "topics");
        } else if (isDone) {
            notes.add(Finding.note("restored-before", "", "This backup was restored before; nothing has changed now."));
        }
        List<GroupResponse.Listed> ownGroups = GroupPlan.ownGroups(input);
        Readers readers = new Readers(
                isDone ? List.of() : GroupPlan.of(input, topics, ownGroups, notes),
                isDone ? List.of() : new QueuePlanner(input, topics, ownGroups, notes).plan(),
                AccessPlan.of(input, notes));
        Optional<List<SavedLog>> keys = keys(input, topics, notes);
        List<SavedLog> logs = Stream.concat(
                        topics.stream().filter(TopicPlan::isWritten).flatMap(topic -> topic.logs().stream()),
                        keys.stream().flatMap(List::stream))
                .toList();
        BackupContents.incomplete(logs.stream()).forEach(damage::add);
        List<SourceBackup.BackupObject> missing = input.source().missing(input.cluster(), logs, request.acceptsLoss());
        missing.forEach(piece -> damage.add(piece.damage()));
        input.backup().getMissingTopicsList().stream()
                .filter(topic -> request.restoresTopics() && request.matches(topic))
                .forEach(topic -> damage.add(BackupContents.missingTopic(topic)));
        SchemaPlan schemas = SchemaPlan.of(input, topics, notes);
        List<List<MetadataRecord>> settings =
                request.isCluster() && !isDone ? new ClusterSettings(checks, notes).steps() : schemas.steps();
        return new RestorePlan(
                input,
                settings,
                schemas.versions(),
                topics,
                keys,
                readers,
                new Findings(
                        notes.stream().distinct().toList(),
                        damage.stream()
                                .distinct()
                                .sorted(Comparator.comparing(Finding::message))
                                .toList(),
                        missing.stream().map(SourceBackup.BackupObject::key).collect(Collectors.toUnmodifiableSet())));
    }

    /** Present if producers can continue in the restored topics. */
    private static Optional<List<SavedLog>> keys(RestoreInput input, List<TopicPlan> topics, List<Finding> notes) {
        if (input.request().isCopy()
                || input.backup().getLacksIds()
                || topics.stream().noneMatch(TopicPlan::isWritten)) {
            return Optional.empty();
        } else if (input.savedImage().nextProducerId() > MAX_PRODUCER_ID) {
            throw BackupContext.rejection("The producer ids of the backup are invalid.");
        } else if (!CallerAccess.current()
                .isVisible(AclOperation.ALTER, ResourceType.CLUSTER, Resource.CLUSTER.name())) {
            notes.add(Finding.note(
                    "keys-not-restored",
                    "",
                    "Producer ids and idempotency keys are not restored, because this user may not alter the cluster.",
                    "Restart all producers of the topics."));
            return Optional.empty();
        }
        return Optional.of(List.copyOf(input.backup().getKeysList()));
    }

    /** In the order of their creation, by which stream processing detects a replaced input. */
    List<TopicPlan> writtenTopics() {
        return topics.stream()
                .filter(TopicPlan::isWritten)
                .sorted(Comparator.comparingLong(topic -> topic.saved().createdIndex()))
                .toList();
    }

    /** @param notes and {@code damage} of the run */
    RestoreReport report(List<Finding> notes, Collection<Finding> damage) {
        List<Finding> all = Streams.concat(
                        Stream.concat(findings.damage().stream(), damage.stream())
                                .sorted(Comparator.comparing(Finding::message)),
                        findings.notes().stream(),
                        notes.stream())
                .distinct()
                .toList();
        Instant time = input.source().listed().time();
        List<TopicPlan> shown = input.request().restoresTopics() ? topics : List.of();
        AccessPlan access = readers.access();
        BackupContent content = new BackupContent(
                BackupContent.FORMAT,
                time,
                shown.stream()
                        .map(topic ->
                                BackupContents.topic(topic.name(), topic.replicas(), topic.configs(), topic.logs()))
                        .toList(),
                readers.groups().stream().map(GroupPlan::content).toList(),
                readers.queues().stream().map(QueuePlan::content).toList(),
                schemaVersions,
                input.request().isCluster()
                        ? input.savedImage().users().names().size()
                        : access.users().size(),
                input.request().isCluster()
                        ? BackupContents.acls(input.savedImage().access()).size()
                        : access.acls().size(),
                input.request().isCluster()
                        ? input.savedImage().access().quotas().entities().size()
                        : access.quotas().size(),
                Finding.texts(all, true),
                Finding.texts(all, false),
                all);
        return new RestoreReport(
                input.source().directory().generation(),
                time,
                time,
                Objects.requireNonNull(content.users()),
                content.groups().size(),
                shown.stream()
                        .flatMap(topic -> topic.logs().stream()
                                .map(log -> new RestoredPartition(
                                        topic.name(),
                                        log.getPartition(),
                                        topic.isTiered(),
                                        log.getStartOffset(),
                                        log.getEndOffset(),
                                        log.getEndOffset(),
                                        0)))
                        .toList(),
                Objects.requireNonNull(content.damage()),
                Objects.requireNonNull(content.notes()),
                all,
                content);
    }
}
