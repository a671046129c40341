package io.jofka.node.backup.restore;

import com.google.common.primitives.Longs;
import com.google.protobuf.ByteString;
import io.jofka.api.model.Finding;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.backup.proto.OwnConfigs;
import io.jofka.node.backup.proto.SavedLog;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.backup.save.BackupContents;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.common.PeerRequests;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.decide.MinInSyncDefault;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.tier.format.Manifests;
import io.jofka.node.tier.read.ManifestChoice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Decides what becomes of each topic of a restore. Changes nothing; blocks, and throws problems; single use. */
final class TopicPlanner {
    private static final String TIMESTAMP_LIMIT = "message.timestamp.after.max.ms";

    /** Earlier command lines mark their unfinished topics with a timestamp limit that is at most this far below the maximum. */
    private static final int MARK_RANGE = 1 << 12;

    private static final int MAX_LISTED_OBSTACLES = 20;

    private final RestoreInput input;
    private final RestoreRequest request;
    private final MetadataImage own;
    private final RestoredConfigs configs;
    private final List<Finding> notes;
    private final List<Finding> damage;

    /** @param notes and {@code damage} receive what the operator should know */
    TopicPlanner(RestoreInput input, List<PeerSettings> nodes, List<Finding> notes, List<Finding> damage) {
        this.input = input;
        this.request = input.request();
        this.own = input.ownImage();
        this.configs = new RestoredConfigs(input, nodes, notes);
        this.notes = notes;
        this.damage = damage;
    }

    List<TopicPlan> plan() {
        if (!request.restoresTopics()) {
            return topicsOfReaders();
        }
        Map<String, List<SavedLog>> saved = BackupContents.byTopic(input.backup().getLogsList().stream()
                .filter(log -> request.matches(log.getTopic()))
                .map(log -> request.isForLaterRecords() ? laterRecords(log) : log));
        if (request.spec().newName() != null && saved.size() != 1) {
            throw BodyFields.invalid("/newName", "Another name needs exactly one topic.");
        }
        boolean isRepeated = request.isCluster()
                || BackupContext.unfinishedRestores(own).anyMatch(origin -> saved.containsKey(origin.savedName()));
        long gap = GapSize.of(input);
        List<TopicPlan> topics = new ArrayList<>();
        List<Problem> obstacles = new ArrayList<>();
        saved.forEach((name, logs) -> {
            try {
                topics.add(plan(input.savedImage().topic(name).orElseThrow(), logs, isRepeated, gap));
            } catch (ProblemException e) {
                obstacles.add(e.problem());
            }
        });
        if (!obstacles.isEmpty()) {
            throw new ProblemException(
                            obstacles.getFirst().fault(),
                            obstacles.stream()
                                    .map(Problem::detail)
                                    .distinct()
                                    .limit(MAX_LISTED_OBSTACLES)
                                    .collect(Collectors.joining("\n  ")))
                    .suggest(obstacles.getFirst().suggestions().toArray(String[]::new));
        }
        topics.stream().filter(TopicPlan::isWritten).forEach(topic -> {
            configs.noteExpiry(topic);
            if (topic.gap() > 0) {
                notes.add(Finding.note(
                        "offset-gap",
                        "",
                        "New records start " + BackupChooser.count(topic.gap(), "offset")
                                + " after the restored ones, so that none gets the offset of a lost record."));
            }
            if (topic.isTiered()
                    && !input.isFolder()
                    && !input.backup().getCopiesTieredRecords()
                    && !request.isForLaterRecords()) {
                notes.add(Finding.note(
                        "later-records",
                        "",
                        "Tiering may have uploaded later records.",
                        "Restore them under another name, one topic at a time, from the backup of "
                                + input.source().listed().time() + " in generation "
                                + input.source().directory().generation() + ".",
                        "laterRecords"));
            }
            if (topic.isTiered()
                    && !input.isFolder()
                    && topic.logs().stream().anyMatch(log -> log.getTiered().getObjectsCount() > 0)) {
                notes.add(Finding.note(
                        "source-needed",
                        "",
                        "Tiered records are copied in the background.",
                        "Keep the source until 'jofka tier adopt' says that it is not needed."));
            }
        });
        return List.copyOf(topics);
    }

    /** For groups and queues alone: the topics that they read, if this cluster still has them. */
    private List<TopicPlan> topicsOfReaders() {
        Set<String> read = (request.kind() == RestoreRequest.Kind.GROUP
                        ? input.backup().getGroupsList()
                        : input.backup().getQueuesList())
                .stream()
                        .filter(one -> request.matches(one.getName()))
                        .map(SavedProgress::getTopic)
                        .collect(Collectors.toSet());
        List<TopicPlan> topics = new ArrayList<>();
        List<String> gone = new ArrayList<>();
        BackupContents.byTopic(input.backup().getLogsList().stream().filter(log -> read.contains(log.getTopic())))
                .forEach((name, logs) -> own.topic(name)
                        .filter(topic -> input.backup().getLacksIds() || isSameTopic(topic, logs))
                        .filter(topic -> topic.partitions().size() >= logs.size()
                                && !BackupContext.isBeingRestored(own, topic.id()))
                        .ifPresentOrElse(
                                topic -> topics.add(new TopicPlan(
                                        input.savedImage().topic(name).orElseThrow(),
                                        new TopicPlan.Target(name, topic.id(), TopicPlan.Action.KEEP, topic.configs()),
                                        topic.configs(),
                                        logs,
                                        0,
                                        false,
                                        0)),
                                () -> gone.add(name)));
        if (topics.isEmpty() && !gone.isEmpty()) {
            throw BackupContext.rejection(
                    "Topic " + gone.getFirst()
                            + " was deleted after the backup. Restore the topic, which includes its groups and queues.",
                    "topics");
        }
        gone.forEach(name -> notes.add(Finding.note(
                "offsets-not-restored",
                name,
                "The offsets in topic " + name + " are not restored, because it was deleted after the backup.")));
        return List.copyOf(topics);
    }

    private boolean isSameTopic(TopicImage topic, List<SavedLog> logs) {
        return TierTables.firstId(own, topic.id()).equals(logs.getFirst().getFirstId());
    }

    /** The records uploaded after the backup. They are not consistent with it, so they need a separate topic. */
    private SavedLog laterRecords(SavedLog saved) {
        if (input.backup().getCopiesTieredRecords()) {
            throw BackupContext.rejection(
                    "Later records are only in the store of tiering, and this backup is elsewhere.");
        }
        UUID topic = input.savedImage().topic(saved.getTopic()).orElseThrow().id();
        RemoteLog pointer = TierTables.log(input.savedImage(), new TopicPartition(topic, saved.getPartition()))
                .orElseThrow(() -> BackupContext.rejection(
                        "Topic " + saved.getTopic() + " was not tiered, so the store has no later records."));
        ManifestChoice.Choice newest =
                ManifestChoice.of(input.source().directory().store(), pointer).join();
        newest.damage().forEach(message -> damage.add(SourceBackup.unreadable(saved, message)));
        notes.add(
                Finding.note(
                        "later-records-only",
                        "",
                        "These are the records that were uploaded after the backup, without their new schemas. Transactions may be incomplete."));
        long start = Math.max(saved.getEndOffset(), newest.log().logStart());
        long end = Math.max(start, newest.log().remoteEnd());
        return saved.toBuilder()
                .clearChunks()
                .setTiered(Manifests.startingAt(newest.manifest(), start))
                .setStartOffset(start)
                .setEndOffset(end)
                .setRecords(end - start)
                .build();
    }

    private TopicPlan plan(TopicImage saved, List<SavedLog> logs, boolean isRepeated, long gap) {
        String name = request.topicName(saved.name());
        Optional<TopicImage> existing = own.topic(name);
        CallerAccess caller = CallerAccess.current();
        caller.require(AclOperation.WRITE, ResourceType.TOPIC, name);
        if (existing.isEmpty()) {
            caller.requireHereOrInCluster(AclOperation.CREATE, ResourceType.TOPIC, name);
        }
        if (name.startsWith("__")
                && (!name.equals(saved.name())
                        || existing.filter(TopicImage::internal).isPresent())) {
            throw BodyFields.invalid("/newName", "The name must not begin with two underscores.");
        }
        // a new id invalidates old cursors and receipts, which may refer to records that the backup lacks
        TopicPlan.Target target = existing.map(topic -> existing(topic, saved, logs, isRepeated))
                .orElseGet(() -> new TopicPlan.Target(
                        name,
                        input.cluster().platform().node().random().nextUuid(),
                        TopicPlan.Action.CREATE,
                        Map.of()));
        if (target.action() == TopicPlan.Action.KEEP) {
            TopicImage topic = existing.orElseThrow();
            if (!isRepeated) {
                notes.add(Finding.note(
                        "topic-unchanged", name, "Topic " + name + " already has these records, and stays as it is."));
            }
            return new TopicPlan(
                    saved,
                    target,
                    topic.configs(),
                    logs,
                    topic.partitions().getFirst().target().size(),
                    TierTables.activation(own, topic.id()).isPresent(),
                    0);
        }
        caller.require(AclOperation.ALTER_CONFIGS, ResourceType.TOPIC, name);
        boolean isTiered = TierTables.activation(input.savedImage(), saved.id()).isPresent()
                && TierTables.generation(own).isPresent()
                && !request.isForLaterRecords();
        int replicas =
                existing.map(one -> one.partitions().getFirst().target().size()).orElseGet(() -> replicas(saved, name));
        TopicPlan topic = new TopicPlan(
                saved,
                target,
                new MinInSyncDefault(input.configs()).complete(own, configs.of(saved, target, isTiered), replicas),
                logs,
                replicas,
                isTiered,
                target.action() == TopicPlan.Action.CONTINUE ? earlierGap(target.id(), logs.getFirst()) : gap);
        configs.validate(topic);
        return topic;
    }

    private TopicPlan.Target existing(TopicImage topic, TopicImage saved, List<SavedLog> logs, boolean isRepeated) {
        boolean hasSameOrigin = BackupContext.origin(own, topic)
                .equals(Optional.of(
                        new BackupContext.Origin(input.source().listed().key(), saved.name(), topic.name())));
        Function<TopicPlan.Action, TopicPlan.Target> target =
                action -> new TopicPlan.Target(topic.name(), topic.id(), action, topic.configs());
        if (BackupContext.isBeingRestored(own, topic.id()) && hasSameOrigin) {
            ByteString row = own.table(TierTables.RESTORE)
                    .rows()
                    .getOrDefault(TopicPlan.OWN_CONFIGS + topic.id(), ByteString.EMPTY);
            return new TopicPlan.Target(
                    topic.name(),
                    topic.id(),
                    TopicPlan.Action.CONTINUE,
                    PeerRequests.parse(OwnConfigs.parser(), row.toByteArray(), "unreadable configurations")
                            .getConfigsMap());
        } else if (BackupContext.isBeingRestored(own, topic.id()) || isMarkedByEarlierVersion(topic)) {
            throw BackupContext.rejection("Topic " + topic.name()
                    + " is unfinished from another restore. Repeat that as it was begun, or delete the topic.");
        } else if (hasSameOrigin && isRepeated) {
            return target.apply(TopicPlan.Action.KEEP);
        }
        String advice = " Delete it, or restore it under another name.";
        if (topic.partitions().size() != logs.size()) {
            throw BackupContext.rejection(
                    "Topic " + topic.name() + " exists with "
                            + BackupChooser.count(topic.partitions().size(), "partition") + "; the backup has "
                            + logs.size()
                            + "." + advice,
                    "newName",
                    "prefix");
        }
        boolean lacksRecords = false;
        boolean isEmpty = true;
        for (SavedLog log : logs) {
            ExistingLog existing = new ExistingLog(input.cluster(), new TopicPartition(topic.id(), log.getPartition()));
            if (existing.end() > 0) {
                // the answer tells something about its records
                CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic.name());
            }
            if (existing.start() > log.getStartOffset() || !existing.isBeginningOf(input.source(), log)) {
                throw BackupContext.rejection(
                        "Topic " + topic.name() + " exists and has other records than the backup." + advice,
                        "newName",
                        "prefix");
            }
            lacksRecords |= existing.end() < log.getEndOffset();
            isEmpty &= existing.end() == 0;
        }
        boolean isCreatedAgain = isEmpty && !hasSameOrigin && !isSameTopic(topic, logs);
        return target.apply(lacksRecords || isCreatedAgain ? TopicPlan.Action.FILL : TopicPlan.Action.KEEP);
    }

    private static boolean isMarkedByEarlierVersion(TopicImage topic) {
        Long limit = Longs.tryParse(topic.configs().getOrDefault(TIMESTAMP_LIMIT, ""));
        return limit != null && limit < Long.MAX_VALUE && limit > Long.MAX_VALUE - MARK_RANGE;
    }

    private long earlierGap(UUID topic, SavedLog log) {
        return OffsetGaps.of(own, new TopicPartition(topic, log.getPartition())).stream()
                .filter(one -> one.start() == log.getEndOffset())
                .mapToLong(one -> one.end() - one.start())
                .sum();
    }

    private int replicas(TopicImage saved, String name) {
        int before = saved.partitions().getFirst().target().size();
        int brokers =
                (int) own.nodes().stream().filter(NodeImage::takesReplicas).count();
        if (request.spec().replicas() == null && before > brokers) {
            notes.add(Finding.note(
                    "fewer-replicas",
                    name,
                    "Topic " + name + " had " + before + " replicas; the brokers suffice for " + brokers + "."));
        }
        return Objects.requireNonNullElse(request.spec().replicas(), Math.clamp(before, 1, Math.max(1, brokers)));
    }
}
