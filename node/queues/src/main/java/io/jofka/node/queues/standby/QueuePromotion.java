package io.jofka.node.queues.standby;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.common.collect.Sets;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkTable;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.queues.coordinator.QueueCatalog;
import io.jofka.node.queues.coordinator.QueueCoordination;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.QueueSchedules;
import io.jofka.node.queues.coordinator.QueueStates;
import io.jofka.node.queues.machine.QueueConfigs;
import io.jofka.node.queues.machine.StandbyStates;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.OpenPage;
import io.jofka.node.queues.proto.SavedQueue;
import io.jofka.node.queues.proto.SavedTopic;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Restores the queues in the topics of one promotion. Blocks, and throws problems.
 *
 * @param copies by name
 */
record QueuePromotion(
        QueueAdmin admin,
        Map<String, TopicCopy> copies,
        Map<TopicPartition, PartitionOffsets> ends,
        boolean isRehearsal,
        boolean dryRun) {
    private static final String PAUSED = QueueConfigs.PAUSED.name();
    private static final String DEAD_LETTER_TOPIC = QueueConfigs.DEAD_LETTER_TOPIC.name();

    /** @param saved with only the topics of the promotion */
    Report run(List<SavedQueue> saved) {
        Report report = new Report();
        Map<String, SavedQueue> byName = Maps.uniqueIndex(saved, SavedQueue::getName);
        Set<String> withoutState = new TreeSet<>();
        Set<String> otherWebhook = new TreeSet<>();
        for (QueueRef own : catalog().all()) {
            SavedQueue there = byName.getOrDefault(own.name(), SavedQueue.getDefaultInstance());
            if (own.topics().stream()
                    .anyMatch(
                            topic -> copies.containsKey(topic) && !topics(there).contains(topic))) {
                withoutState.add(own.name());
            } else if (byName.containsKey(own.name())
                    && own.definition().hasPush()
                    && !StandbyQueues.pushOrigin(own).equals(there.getPushOrigin())) {
                otherWebhook.add(own.name());
            }
        }
        List<SavedQueue> restored = saved.stream()
                .filter(queue -> mayExist(queue.getName(), report))
                .toList();
        restored.forEach(queue -> restore(queue, report));
        for (String queue : dryRun ? Set.<String>of() : Sets.union(withoutState, otherWebhook)) {
            admin.configure(queue, List.of(QueueAdmin.set(QueueConfigs.PAUSED, "true")), false);
        }
        var paused = restored.stream()
                .filter(queue -> Boolean.parseBoolean(
                        queue.getConfigsOrDefault(PAUSED, "").strip()));
        return report.add("queues-restored", restored.stream().map(SavedQueue::getName))
                .add("queue-paused", paused.map(SavedQueue::getName))
                .add("queue-without-state", withoutState)
                .add("webhook-differs", otherWebhook);
    }

    private QueueCatalog catalog() {
        return admin.queues().catalog();
    }

    private static List<String> topics(SavedQueue queue) {
        return Lists.transform(queue.getTopicsList(), SavedTopic::getName);
    }

    /** An obstacle that would last must not prevent a failover. */
    private boolean mayExist(String queue, Report report) {
        if (!admin.has(queue)
                && QueueCoordination.attempt(() -> {
                            admin.requireCreatable(queue);
                            return true;
                        })
                        instanceof Outcome.Rejected<Boolean> no) {
            if (!Set.of(Fault.NAME_IN_USE, Fault.INVALID_GROUP_ID, Fault.POLICY_VIOLATION)
                    .contains(no.fault())) {
                throw new ProblemException(no.fault(), no.detail());
            }
            report.add("queue-not-restored", queue, no.detail());
            return false;
        }
        return true;
    }

    private void restore(SavedQueue saved, Report report) {
        String name = saved.getName();
        Optional<QueueRef> own = catalog().known(name);
        ClusterImage image = admin.platform().images().current();
        // a queue that already works here in other topics keeps its settings
        boolean hasWorked = own.stream()
                .flatMap(queue -> queue.topics().stream())
                .anyMatch(topic -> image.topic(topic).isPresent()
                        && LinkRows.standbyRow(image, topic).isEmpty());
        List<ConfigOp> configs = hasWorked ? List.of() : configs(saved, image, report);
        if (!saved.getPushOrigin().isEmpty()
                && own.filter(queue -> queue.definition().hasPush()).isEmpty()) {
            report.add("webhook-not-restored", name, saved.getPushOrigin());
        }
        if (dryRun) {
            return;
        }
        LinkTable.check(
                topics(saved).stream()
                        .allMatch(topic -> LinkRows.standbyRow(image, topic).isPresent()),
                "Another request has promoted the topics meanwhile.");
        boolean readsCommitted = saved.getConfigsOrDefault(QueueConfigs.ISOLATION.name(), "")
                .strip()
                .equals("read_committed");
        List<SavedTopic> cut = saved.getTopicsList().stream()
                .map(topic -> StandbyStates.cut(topic, endsOf(topic, readsCommitted)))
                .toList();
        admin.configure(name, configs, false);
        Definition definition =
                Definition.newBuilder().setFixedTopics(saved.getFixedTopics()).build();
        new QueueBackups(admin)
                .restore(
                        new QueueRef(name, definition),
                        topics(saved),
                        cut.stream().flatMap(QueuePromotion::progress).toList());
        if (!isRehearsal) {
            restoreSchedules(name, cut);
        }
    }

    /** The promotion aborts the open transactions. */
    private List<Long> endsOf(SavedTopic topic, boolean readsCommitted) {
        TopicImage copy = Objects.requireNonNull(copies.get(topic.getName())).topic();
        List<Long> found = new ArrayList<>();
        for (int number = 0; number < copy.partitions().size(); number++) {
            PartitionOffsets at = ends.get(new TopicPartition(copy.id(), number));
            if (at == null) {
                throw new ProblemException(
                        Fault.LEADER_NOT_AVAILABLE, "Partition " + copy.name() + "-" + number + " has no leader.");
            }
            found.add(readsCommitted ? at.lastStableOffset() : at.highWatermark());
        }
        return found;
    }

    private static Stream<QueueStates.Progress> progress(SavedTopic topic) {
        return IntStream.range(0, topic.getPartitionsCount())
                .mapToObj(number -> new QueueStates.Progress(
                        new TopicPartition(UUID.fromString(topic.getId()), number),
                        topic.getPartitions(number).getPosition(),
                        Lists.transform(topic.getPartitions(number).getPagesList(), OpenPage::toByteString)));
    }

    /** The changes that give a queue the settings of the source. */
    private List<ConfigOp> configs(SavedQueue saved, ClusterImage image, Report report) {
        Map<String, String> wanted = new HashMap<>(saved.getConfigsMap());
        String deadLetters = wanted.getOrDefault(DEAD_LETTER_TOPIC, "").strip();
        if (!deadLetters.isEmpty() && image.topic(deadLetters).isEmpty()) {
            wanted.remove(DEAD_LETTER_TOPIC);
            wanted.put(QueueConfigs.KEEP_DEAD.name(), "true");
            report.add("dead-letter-topic-missing", saved.getName(), deadLetters);
        }
        Map<String, String> own = catalog().ownConfigs(saved.getName());
        return QueueConfigs.ALL.stream()
                .filter(key -> !Objects.equals(wanted.get(key.name()), own.get(key.name())))
                .map(key -> Optional.ofNullable(wanted.get(key.name()))
                        .map(value -> QueueAdmin.set(key, value))
                        .orElseGet(() -> new ConfigOp(ConfigOp.Kind.DELETE, key.name(), "")))
                .toList();
    }

    /** Replaces the schedules that write to these topics. */
    private void restoreSchedules(String queue, List<SavedTopic> topics) {
        Set<String> names = topics.stream().map(SavedTopic::getName).collect(Collectors.toSet());
        QueueSchedules own = new QueueSchedules(admin, catalog().get(queue));
        for (Schedule old : own.all()) {
            if (names.contains(old.getTopic())) {
                var _ = own.change(request -> request.setDeleteSchedule(old.getName()));
            }
        }
        QueueBackups backups = new QueueBackups(admin);
        for (SavedTopic topic : topics) {
            topic.getSchedulesList()
                    .forEach(schedule -> backups.restoreSchedule(
                            queue,
                            schedule.toBuilder().setTopic(topic.getName()).build()));
        }
    }
}
