package io.jofka.node.backup.restore;

import com.google.common.collect.Maps;
import io.jofka.api.model.Finding;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.backup.proto.SavedProgress;
import io.jofka.node.backup.save.BackupContext;
import io.jofka.node.controller.TopicAdmin;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.metadata.NamedConfigs;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.QueueSchedules;
import io.jofka.node.queues.machine.QueueConfigs;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.PushTarget;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import java.net.URI;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Decides what becomes of the saved queues, and of those that read restored topics here. Changes nothing; blocks, and throws problems. */
record QueuePlanner(
        RestoreInput input, List<TopicPlan> topics, List<GroupResponse.Listed> ownGroups, List<Finding> notes) {
    private static final String DEAD_LETTER_TOPIC = QueueConfigs.DEAD_LETTER_TOPIC.name();

    List<QueuePlan> plan() {
        RestoreRequest request = input.request();
        Map<String, QueueRef> own = Maps.uniqueIndex(QueueBackups.in(input.ownImage()), QueueRef::name);
        Map<String, List<Position>> positions = Position.byName(input.backup().getQueuesList().stream(), topics);
        List<QueuePlan> saved = QueueBackups.in(input.savedImage()).stream()
                .filter(queue -> request.kind() == RestoreRequest.Kind.QUEUE
                        ? request.matches(queue.name())
                        : request.restoresTopics() && request.hasGroups())
                .flatMap(queue -> saved(
                        queue,
                        Optional.ofNullable(own.get(request.prefix() + queue.name())),
                        positions.getOrDefault(queue.name(), List.of()))
                        .stream())
                .toList();
        // the saved ones come last, since they may add topics to the same queues
        List<QueuePlan> all = Stream.concat(
                        own.values().stream().flatMap(queue -> unsaved(queue, saved).stream()), saved.stream())
                .toList();
        for (QueuePlan queue : all) {
            CallerAccess.current()
                    .require(
                            AclOperation.ALTER_CONFIGS,
                            ResourceType.GROUP,
                            queue.queue().name());
            CallerAccess.current()
                    .require(
                            AclOperation.READ, ResourceType.GROUP, queue.queue().name());
            queue.topics()
                    .forEach(topic -> CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic));
        }
        return all;
    }

    /** A queue that reads a restored topic, but gets no saved state there, continues as if it had subscribed at the time of the backup. */
    private Optional<QueuePlan> unsaved(QueueRef queue, List<QueuePlan> saved) {
        List<TopicPlan> read = topics.stream()
                .filter(topic -> topic.isWritten() && queue.topics().contains(topic.name()))
                .filter(topic -> saved.stream()
                        .noneMatch(one -> one.queue().name().equals(queue.name())
                                && one.topics().contains(topic.name())))
                .toList();
        if (read.isEmpty()) {
            return Optional.empty();
        } else if (!input.request().hasGroups()) {
            notes.add(Finding.note(
                    "queue-without-state",
                    queue.name(),
                    "Queue " + queue.name()
                            + " is paused, because it gets no saved state and would deliver all restored records.",
                    "Reset it, and run 'jofka queue resume'."));
            return Optional.of(new QueuePlan(queue, List.of(), List.of(), Map.of(), false, List.of(), true));
        }
        boolean skips = input.configs()
                .groupValue(input.ownImage(), queue.name(), QueueConfigs.OFFSET_RESET)
                .orElse(QueueConfigs.OFFSET_RESET.defaultValue())
                .strip()
                .equalsIgnoreCase("latest");
        read.forEach(topic -> notes.add(Finding.note(
                "queue-not-in-backup",
                queue.name(),
                "The backup has no state of queue " + queue.name() + " in topic " + topic.name()
                        + ". The queue " + (skips ? "skips" : "delivers") + " the restored records, because its "
                        + QueueConfigs.OFFSET_RESET.name() + " is " + (skips ? "" : "not ")
                        + "latest. It is paused until 'jofka queue resume'.")));
        List<Position> starts = read.stream()
                .flatMap(topic -> topic.logs().stream()
                        .map(log -> new Position(
                                topic,
                                SavedProgress.newBuilder()
                                        .setPartition(log.getPartition())
                                        .setOffset(skips ? log.getEndOffset() : log.getStartOffset())
                                        .build())))
                .toList();
        List<String> names = read.stream().map(TopicPlan::name).toList();
        List<Schedule> schedules =
                new SchedulePlanner(input, queue.name(), Optional.of(queue), names, notes).plan(List.of());
        return Optional.of(new QueuePlan(queue, names, starts, Map.of(), false, schedules, true));
    }

    private Optional<QueuePlan> saved(QueueRef saved, Optional<QueueRef> existing, List<Position> all) {
        RestoreRequest request = input.request();
        String name = request.prefix() + saved.name();
        boolean isNew = existing.isEmpty()
                || BackupContext.rowText(input.ownImage(), TierTables.RESTORE, QueuePlan.CREATED + name)
                        .isPresent();
        Predicate<TopicPlan> getsState =
                topic -> isNew || topic.isWritten() || request.kind() == RestoreRequest.Kind.QUEUE;
        List<TopicPlan> read = topics.stream()
                .filter(topic -> saved.topics().contains(topic.saved().name()))
                .toList();
        List<String> names = request.isCluster()
                ? saved.topics()
                : read.stream().filter(getsState).map(TopicPlan::name).toList();
        if (names.isEmpty() && !request.isCluster()) {
            if (!read.isEmpty()) {
                notes.add(
                        Finding.note(
                                "queue-unchanged",
                                name,
                                "Queue " + name
                                        + " exists and keeps its jobs and schedules as they are now, because no records of its topics are restored."));
            }
            return Optional.empty();
        } else if (existing.isEmpty()) {
            requireFreeName(name);
        }
        List<Position> positions = request.kind() == RestoreRequest.Kind.QUEUE
                ? rewound(name, read, all)
                : all.stream().filter(one -> getsState.test(one.topic())).toList();
        // only a store is trusted with the rights under which webhooks and schedules run, and a copy must call no
        // webhook
        boolean isTrusted = !input.isFolder() && !request.isCopy();
        Definition definition = isTrusted
                ? saved.definition()
                : Definition.newBuilder()
                        .setFixedTopics(saved.definition().getFixedTopics())
                        .addAllDeletedSchedules(saved.definition().getDeletedSchedulesList().stream()
                                .limit(QueueSchedules.MAX_DELETED)
                                .toList())
                        .build();
        boolean resumes = isNew && request.resumesQueues() && !definition.hasPush();
        notes.add(Finding.note(
                resumes ? "queue-resumed" : "queue-paused",
                name,
                "Queue " + name + (definition.hasPush() ? " has a webhook, and" : "")
                        + (resumes ? " runs again." : " is paused until 'jofka queue resume'.")
                        + " Jobs that were finished or cancelled after the backup are open again"
                        + existing.map(queue -> exceptIn(queue, names)).orElse("") + "."));
        if (existing.isEmpty() && saved.definition().hasPush() && !isTrusted) {
            notes.add(missingWebhook(name, saved.definition().getPush()));
        }
        SchedulePlanner schedules = new SchedulePlanner(input, name, existing, names, notes);
        return Optional.of(new QueuePlan(
                new QueueRef(name, definition),
                names,
                positions,
                isNew ? configs(saved.name(), name) : Map.of(),
                resumes,
                schedules.plan(schedules.saved(saved)),
                isTrusted));
    }

    /** The clause about the topics of an existing queue in which it gets neither saved state nor restored records. */
    private String exceptIn(QueueRef queue, List<String> withState) {
        List<String> kept = queue.topics().stream()
                .filter(name -> !withState.contains(name))
                .filter(name -> topics.stream()
                        .noneMatch(topic -> topic.isWritten() && topic.name().equals(name)))
                .toList();
        return kept.isEmpty()
                ? ""
                : ", except in " + (kept.size() == 1 ? "topic " : "topics ") + String.join(", ", kept)
                        + ", where the queue keeps its progress";
    }

    /** The positions of a queue that is restored without its topics. Every job of an added partition is newer than the backup. */
    private List<Position> rewound(String queue, List<TopicPlan> read, List<Position> saved) {
        List<Position> all = Stream.concat(
                        saved.stream(),
                        read.stream().flatMap(topic -> Position.inAddedPartitions(topic, input.ownImage())))
                .toList();
        all.forEach(one -> requireJobs(queue, one));
        return all;
    }

    /** Only the queue may have kept retention from its old jobs. */
    private void requireJobs(String queue, Position position) {
        long needed =
                QueueBackups.firstNeeded(position.offset(), position.saved().getOpenList());
        long start = new ExistingLog(input.cluster(), position.partition()).start();
        String topic = position.topic().name();
        if (OffsetGaps.used(input.ownImage(), position.partition(), needed, start) > 0) {
            String loss = "Queue " + queue + " needs " + topic + "-"
                    + position.partition().partition() + " from offset " + needed + ", but the records before offset "
                    + start + " have been deleted.";
            if (needed < position.log().getEndOffset() && !input.request().acceptsLoss()) {
                throw BackupContext.rejection(
                        loss + " The backup has those of its time. Restore topic " + topic
                                + " with its queue under other names, or accept the loss.",
                        "prefix",
                        "acceptLoss");
            }
            notes.add(Finding.note("queue-jobs-deleted", queue, loss));
        }
    }

    private void requireFreeName(String name) {
        if (name.isBlank() || name.length() > QueueAdmin.MAX_NAME) {
            throw BackupContext.rejection(
                    "The name of queue " + Parameters.abbreviate(name)
                            + " is too long. Shorten the prefix, or leave out the queues.",
                    "withoutGroups");
        } else if (ownGroups.stream().anyMatch(group -> group.group().equals(name))) {
            throw BackupContext.rejection(
                    "Queue " + name + " has the name of a consumer group. Delete that, or leave out the queues.",
                    "withoutGroups");
        }
    }

    private Map<String, String> configs(String savedName, String name) {
        Map<String, String> configs = new HashMap<>(input.savedImage().nodeConfigs(NamedConfigs.GROUP.key(savedName)));
        String deadLetters = configs.getOrDefault(DEAD_LETTER_TOPIC, "");
        if (!deadLetters.isEmpty()) {
            String topic = input.request().prefix() + deadLetters;
            CallerAccess.current().require(AclOperation.WRITE, ResourceType.TOPIC, topic);
            configs.put(DEAD_LETTER_TOPIC, topic);
            if (input.ownImage().topic(topic).isEmpty()
                    && topics.stream().noneMatch(one -> one.name().equals(topic))) {
                configs.remove(DEAD_LETTER_TOPIC);
                configs.put("queue.keep.dead", "true");
                notes.add(Finding.note(
                        "dead-letter-topic-missing",
                        name,
                        "Queue " + name
                                + " keeps its dead records instead of copying them, because the cluster has no topic "
                                + topic
                                + "."));
            }
        }
        if (input.isFolder()) {
            input.configure(TopicAdmin.Resource.GROUP, name, configs, true);
        }
        return Map.copyOf(configs);
    }

    /** Suggests the members with which {@code setPush} sets the webhook as it was. */
    private static Finding missingWebhook(String queue, PushTarget push) {
        Stream<String> members = Stream.of(
                "secret",
                push.getHeadersCount() == 0 ? "" : "headers",
                "concurrency=" + push.getConcurrency(),
                "timeoutMs=" + push.getTimeoutMs(),
                "body=" + (push.getWholeRecord() ? "record" : "value"),
                push.getHeaderPrefix().isEmpty() ? "" : "headerPrefix=" + push.getHeaderPrefix(),
                push.getWhere().isEmpty() ? "" : "where=" + push.getWhere());
        return Finding.note(
                "webhook-not-restored",
                queue,
                "The webhook of queue " + queue + " is not restored, so its records wait.",
                "Set its push to " + URI.create(push.getUrl()).getHost() + " again.",
                members.filter(member -> !member.isEmpty()).toArray(String[]::new));
    }
}
