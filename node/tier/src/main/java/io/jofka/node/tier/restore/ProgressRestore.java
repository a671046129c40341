package io.jofka.node.tier.restore;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.rest.GroupCalls;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.config.QueueConfigs;
import io.jofka.node.metadata.config.StartKeys;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.QueueStates;
import io.jofka.node.queues.coordinator.RestoredSchedules;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.tier.backup.BackupContext;
import io.jofka.node.tier.proto.SavedLog;
import io.jofka.node.tier.proto.SavedProgress;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Restores idempotency keys, and the offsets of groups and the state of queues in the unfinished topics of a plan. Blocks, and throws problems. */
final class ProgressRestore {

    private static final int THREADS = 2;

    private final BackupContext cluster;
    private final RestorePlan plan;
    private final Map<String, TopicPlan> topics = new HashMap<>();
    private final Map<String, List<SavedProgress>> groups;
    private final List<QueueRef> queues;
    /** Queues of this cluster that read the topics. */
    private final List<QueueRef> affected;

    ProgressRestore(BackupContext cluster, RestorePlan plan) {
        this.cluster = cluster;
        this.plan = plan;
        plan.unfinishedTopics().forEach(topic -> topics.put(topic.saved().name(), topic));
        this.groups = byName(plan.source.backup().getGroupsList());
        this.affected = QueueBackups.in(plan.targetImage).stream()
                .filter(queue -> topics.values().stream()
                        .anyMatch(topic -> queue.topics().contains(topic.name())))
                .toList();
        this.queues = QueueBackups.in(plan.sourceImage).stream()
                .filter(queue -> plan.hasGroups()
                        && (plan.isFullRestore() || queue.topics().stream().anyMatch(topics::containsKey)))
                .toList();
    }

    private Map<String, List<SavedProgress>> byName(List<SavedProgress> all) {
        return all.stream()
                .filter(one -> plan.hasGroups()
                        && topics.containsKey(one.getTopic())
                        && one.getPartition() < topic(one).logs().size())
                .collect(Collectors.groupingBy(SavedProgress::getName));
    }

    private TopicPlan topic(SavedProgress saved) {
        return Objects.requireNonNull(topics.get(saved.getTopic()));
    }

    private TopicPartition partition(SavedProgress saved) {
        return new TopicPartition(topic(saved).id(), saved.getPartition());
    }

    private long offset(SavedProgress saved) {
        SavedLog log = topic(saved).logs().get(saved.getPartition());
        return Math.min(log.getEndOffset(), Math.max(saved.getOffset(), log.getStartOffset()));
    }

    int groupCount() {
        return groups.size();
    }

    void check() {
        RestoreChecks.requireMetadataFits(
                groups.values().stream().flatMap(List::stream).toList(),
                cluster.platform().metadata().configs().startNumber(StartKeys.OFFSET_METADATA));
        for (GroupResponse.Listed group : cluster.withRetries(
                BackupContext.TIMEOUT_MS,
                () -> new GroupCalls(cluster.groups()).list(new GroupRequest.ListGroups(Set.of(), Set.of())))) {
            if (groups.containsKey(group.group()) && group.state() != GroupState.EMPTY) {
                throw BackupContext.rejection("Group " + group.group()
                        + " has members, so its offsets cannot be set. Stop them, and repeat the restore.");
            }
        }
        affected.forEach(this::noteUnsavedTopics);
        queues.forEach(this::noteOmittedSchedules);
        queues.forEach(this::noteForgottenTimes);
        queues.stream()
                .filter(this::staysPaused)
                .forEach(
                        queue -> plan.notes.add(
                                "Queue " + queue.name() + (queue.definition().hasPush() ? " has a webhook, and" : "")
                                        + " is paused until 'jofka queue resume'. Jobs that were finished or cancelled after the backup are open again."));
    }

    private void noteUnsavedTopics(QueueRef queue) {
        if (!plan.hasGroups()) {
            plan.notes.add(
                    "Queue " + queue.name()
                            + " is paused, because it gets no saved state and would deliver all restored records. Reset it, and run 'jofka queue resume'.");
        }
        boolean skips = startsAtEnd(queue);
        for (TopicPlan topic : unsavedTopics(queue)) {
            plan.notes.add("The backup has no state of queue " + queue.name() + " in topic " + topic.name()
                    + ". The queue " + (skips ? "skips" : "delivers") + " the restored records, because its "
                    + QueueConfigs.OFFSET_RESET.name() + " is " + (skips ? "" : "not ")
                    + "latest. It is paused until 'jofka queue resume'.");
        }
    }

    /** Returns the restored topics that a queue of this cluster reads, but did not read at the backup. */
    private List<TopicPlan> unsavedTopics(QueueRef queue) {
        return topics.values().stream()
                .filter(topic -> plan.hasGroups() && queue.topics().contains(topic.name()))
                .filter(topic -> queues.stream()
                        .noneMatch(saved -> saved.name().equals(queue.name())
                                && saved.topics().contains(topic.name())))
                .toList();
    }

    private boolean startsAtEnd(QueueRef queue) {
        return cluster.platform()
                .metadata()
                .configs()
                .groupValue(plan.targetImage, queue.name(), QueueConfigs.OFFSET_RESET)
                .orElse(QueueConfigs.OFFSET_RESET.defaultValue())
                .strip()
                .equalsIgnoreCase("latest");
    }

    /** The queue continues as if it had subscribed to these topics at the time of the backup. */
    private void startInUnsavedTopics(QueueRef queue) {
        List<TopicPlan> unsaved = unsavedTopics(queue);
        List<QueueStates.Progress> starts = new ArrayList<>();
        boolean skips = startsAtEnd(queue);
        for (TopicPlan topic : unsaved) {
            for (int number = 0; number < topic.logs().size(); number++) {
                SavedLog log = topic.logs().get(number);
                starts.add(new QueueStates.Progress(
                        new TopicPartition(topic.id(), number),
                        skips ? log.getEndOffset() : log.getStartOffset(),
                        List.of()));
            }
        }
        if (!unsaved.isEmpty()) {
            cluster.queues()
                    .restore(
                            queue,
                            unsaved.stream().map(TopicPlan::name).toList(),
                            starts,
                            _ -> plan.source.listed().timeMs());
        }
    }

    /** Names the saved schedules that the queue will lack. */
    private void noteOmittedSchedules(QueueRef saved) {
        Optional<QueueRef> existing = QueueBackups.in(plan.targetImage).stream()
                .filter(one -> one.name().equals(saved.name()))
                .findFirst();
        for (Schedule schedule : saved.definition().getSchedulesList()) {
            Optional<String> obstacle = restoredTopics(saved).contains(schedule.getTopic())
                    ? existing.flatMap(one -> RestoredSchedules.obstacle(one.definition(), schedule))
                    : Optional.of("its topic " + schedule.getTopic() + " is not")
                            .filter(_ -> existing.flatMap(
                                            one -> RestoredSchedules.named(one.definition(), schedule.getName()))
                                    .isEmpty());
            obstacle.ifPresent(reason -> plan.notes.add("Schedule " + schedule.getName() + " of queue " + saved.name()
                    + " is not restored, because " + reason + "."));
        }
    }

    private Optional<Long> savedUntilMs(QueueRef queue, String schedule) {
        return plan.source.backup().getQueuesList().stream()
                .filter(one -> one.getName().equals(queue.name()) && one.containsSchedules(schedule))
                .map(one -> one.getSchedulesOrThrow(schedule))
                .findFirst();
    }

    /** Names the times after the backup that the schedules of this cluster can no longer repeat. */
    private void noteForgottenTimes(QueueRef saved) {
        List<Schedule> before = saved.definition().getSchedulesList();
        affected.stream()
                .filter(queue -> queue.name().equals(saved.name()))
                .flatMap(queue -> queue.definition().getSchedulesList().stream())
                .filter(now -> topics.containsKey(now.getTopic())
                        && before.stream()
                                .noneMatch(was ->
                                        was.getName().equals(now.getName()) && was.getSinceMs() == now.getSinceMs()))
                .forEach(now -> savedUntilMs(saved, now.getName())
                        .filter(untilMs -> untilMs < now.getSinceMs())
                        .ifPresent(untilMs -> plan.notes.add("Schedule " + now.getName() + " of queue " + saved.name()
                                + " cannot repeat its times from " + Instant.ofEpochMilli(untilMs) + " to "
                                + Instant.ofEpochMilli(now.getSinceMs())
                                + ", because it was set anew, or changed too often, after the backup.")));
    }

    private List<String> restoredTopics(QueueRef queue) {
        return queue.topics().stream()
                .filter(topic -> plan.isFullRestore() || topics.containsKey(topic))
                .toList();
    }

    /** True after a partial restore, and for webhooks, since the source cluster may still be calling the endpoint. */
    private boolean staysPaused(QueueRef queue) {
        return !plan.isFullRestore() || queue.definition().hasPush();
    }

    /** To be committed before the topics exist. A queue that is new also gets its configuration. */
    List<List<MetadataRecord>> pauses() {
        Set<String> existing =
                QueueBackups.in(plan.targetImage).stream().map(QueueRef::name).collect(Collectors.toSet());
        return Stream.concat(queues.stream(), affected.stream())
                .map(queue -> {
                    String key = NamedConfigs.GROUP.key(queue.name());
                    Map<String, Optional<String>> configs = new HashMap<>();
                    if (!existing.contains(queue.name())) {
                        plan.sourceImage
                                .nodeConfigs(key)
                                .forEach((name, value) -> configs.put(name, Optional.of(value)));
                    }
                    configs.put(QueueConfigs.PAUSED.name(), Optional.of("true"));
                    return List.<MetadataRecord>of(new MetadataRecord.NodeConfig(key, configs));
                })
                .toList();
    }

    List<List<MetadataRecord>> resumptions() {
        String paused = QueueConfigs.PAUSED.name();
        return queues.stream()
                .filter(queue -> !staysPaused(queue))
                .map(queue -> NamedConfigs.GROUP.key(queue.name()))
                .map(key -> List.<MetadataRecord>of(new MetadataRecord.NodeConfig(
                        key,
                        Map.of(
                                paused,
                                Optional.ofNullable(
                                        plan.sourceImage.nodeConfigs(key).get(paused))))))
                .toList();
    }

    void run() {
        groups.forEach(this::commit);
        affected.forEach(this::startInUnsavedTopics);
        Map<String, List<SavedProgress>> progress = byName(plan.source.backup().getQueuesList());
        for (QueueRef queue : queues) {
            cluster.queues()
                    .restore(
                            queue,
                            restoredTopics(queue),
                            progress.getOrDefault(queue.name(), List.of()).stream()
                                    .map(one ->
                                            new QueueStates.Progress(partition(one), offset(one), one.getOpenList()))
                                    .toList(),
                            schedule -> savedUntilMs(queue, schedule)
                                    .orElse(plan.source.listed().timeMs()));
        }
    }

    /** Restores the idempotency keys, and returns the metadata rows that link the restored topics to them. */
    List<List<MetadataRecord>> restoreKeys(long restore) {
        var _ = cluster.inParallel(THREADS, topics.isEmpty() ? List.<SavedLog>of() : plan.keys(), log -> {
            for (SourceBackup.BackupObject piece : plan.source.pieces(log)) {
                List<LogRecord> records = new ArrayList<>();
                plan.read(piece, batch -> batch.forEach(records::add));
                cluster.keys().restore(records, log.getStableOffset(), restore);
            }
            return log;
        });
        return topics.values().stream()
                .filter(_ -> plan.spec.newName() == null)
                .map(topic -> List.<MetadataRecord>of(new MetadataRecord.TableChange(
                        TierTables.RESTORE,
                        0,
                        TierTables.lineageRow(
                                topic.id(),
                                TierTables.lineage(
                                        plan.sourceImage, topic.saved().id()),
                                restore))))
                .toList();
    }

    /** Replaces what the group has committed here: a consumer that came too early may have skipped records. */
    private void commit(String group, List<SavedProgress> saved) {
        List<GroupRequest.NewOffset> offsets = saved.stream()
                .map(one ->
                        new GroupRequest.NewOffset(partition(one), offset(one), OptionalInt.empty(), one.getMetadata()))
                .toList();
        cluster.commit(group, offsets);
    }
}
