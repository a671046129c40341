package io.jofka.node.queues.rest;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.QueueSpec;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.queues.coordinator.DeletedQueues;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueRecords;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.coordinator.QueueSchedules;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.QueueConfigs;
import io.jofka.node.queues.proto.Definition;
import io.jofka.node.queues.proto.PartitionProgress;
import io.jofka.node.queues.proto.State;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.TopicLookup;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.resource.ConfigText;
import io.jofka.node.server.Platform;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Checks and applies a {@code PUT} of a queue. Thread-safe; throws problems. */
record QueueChanges(Platform platform, QueueAdmin admin) {
    /** Defaults for queues created over REST. Share groups that Kafka clients create keep Kafka's less safe ones. */
    static final Map<ConfigKey, String> DEFAULTS = Map.of(
            QueueConfigs.OFFSET_RESET, "earliest",
            QueueConfigs.ISOLATION, "read_committed",
            QueueConfigs.BACKOFF, "1000,10000,60000,600000",
            QueueConfigs.DELAYS, "true",
            QueueConfigs.KEEP_DEAD, "true",
            QueueConfigs.COPY_RECORD, "true");

    QueueRef put(String name, Optional<QueueRef> before, QueueSpec spec, boolean isForced) {
        List<String> known = before.map(QueueRef::topics).orElse(List.of());
        List<String> topics = topics(spec, before, known);
        QueueAccess.requireRead(known);
        Map<String, @Nullable Object> given = new TreeMap<>();
        // a share consumer may have created the queue a moment earlier
        if (spec.topics() != null
                && before.filter(queue -> queue.definition().getFixedTopics()).isEmpty()) {
            DEFAULTS.forEach((key, value) -> given.put(key.name(), value));
            given.keySet().removeAll(admin.queues().catalog().ownConfigs(name).keySet());
        }
        given.putAll(spec.configs() == null ? Map.of() : spec.configs());
        for (String key : given.keySet()) {
            if (QueueConfigs.ALL.stream().noneMatch(one -> one.name().equals(key))) {
                throw ProblemException.at(
                        Fault.INVALID_CONFIG,
                        "/configs",
                        "'" + Parameters.abbreviate(key) + "' is not a configuration of queues.");
            }
        }
        List<ConfigOp> ops = ConfigText.ops(given);
        if (before.isEmpty()
                && (spec.configs() == null || !spec.configs().containsKey(QueueConfigs.OFFSET_RESET.name()))) {
            rejectRepeatedJobs(name, topics);
        }
        checkDeadLetterTopic(name, next(ops, QueueConfigs.DEAD_LETTER_TOPIC), topics, !known.containsAll(topics));
        before.ifPresent(queue -> next(ops, QueueConfigs.ORDER).ifPresent(order -> checkOrder(queue, order)));
        before.filter(_ -> !topics.containsAll(known)).stream()
                .flatMap(queue -> new QueueSchedules(admin, queue).all().stream())
                .filter(schedule -> !topics.contains(schedule.getTopic()) && known.contains(schedule.getTopic()))
                .findFirst()
                .ifPresent(schedule -> {
                    throw BodyFields.invalid(
                            "/topics",
                            "Schedule " + schedule.getName() + " writes to topic " + schedule.getTopic()
                                    + ". Delete it first.");
                });
        admin.configure(name, ops, true);
        before.filter(_ -> !topics.containsAll(known)).ifPresent(queue -> prepareRemoval(queue, topics, isForced));
        boolean resumes = next(ops, QueueConfigs.PAUSED).orElse("").equalsIgnoreCase("false");
        return admin.runAudited(before.isEmpty() ? "createQueue" : "updateQueue", name, "topics=" + topics, () -> {
            if (before.isEmpty()) {
                admin.requireCreatable(name);
            }
            admin.configure(name, ops, false);
            boolean hasTopics = spec.topics() != null;
            QueueRef changed = admin.setTopics(name, before.isEmpty(), hasTopics, now -> hasTopics ? topics : now);
            return resumes && changed.definition().hasPush()
                    ? admin.change(name, false, QueueChanges::resumePush)
                    : changed;
        });
    }

    /** A new revision enables the push, and ends its pause. */
    private static void resumePush(Definition.Builder queue) {
        if (queue.hasPush()) {
            queue.getPushBuilder().setRevision(queue.getRevision());
        }
    }

    /** Rejects a new queue that does not say where it starts, if an earlier queue may have finished jobs of its topics. */
    private void rejectRepeatedJobs(String name, List<String> topics) {
        Optional<String> reason = new DeletedQueues(admin)
                .formerTopic(name, topics)
                .map(topic -> "A deleted queue of this name has finished jobs of topic " + topic);
        if (reason.isPresent()) {
            throw ProblemException.at(
                    Fault.POLICY_VIOLATION,
                    "/configs",
                    reason.get() + ", so say where this queue starts: " + QueueConfigs.OFFSET_RESET.name()
                            + "=latest skips all records so far, and =earliest runs them again, also the done and cancelled ones."
                            + " With =by_duration:PT10M, it runs those of the last ten minutes.");
        }
    }

    private void prepareRemoval(QueueRef queue, List<String> kept, boolean isForced) {
        List<PartitionProgress> all = admin.queues().describe(queue).getPartitionsList();
        List<TopicImage> removed = queue.topics().stream()
                .filter(topic -> !kept.contains(topic))
                .flatMap(topic -> platform.images().current().topic(topic).stream())
                .toList();
        for (TopicImage topic : removed) {
            if (!isForced
                    && admin.queues().catalog().holdsRecords(queue)
                    && topic.partitions().stream()
                            .anyMatch(one -> hasJobs(queue, new TopicPartition(topic.id(), one.partition())))) {
                throw ProblemException.at(
                        Fault.NON_EMPTY_GROUP,
                        "/topics",
                        "The list lacks topic " + topic.name()
                                + ", which has unfinished or dead jobs. To remove it anyway, add ?force=true.");
            }
        }
        removed.forEach(topic -> admin.rememberProgress(
                queue.name(),
                topic,
                all.stream()
                        .filter(progress ->
                                Ids.of(progress.getPartition()).topicId().equals(topic.id()))
                        .toList()));
    }

    private boolean hasJobs(QueueRef queue, TopicPartition partition) {
        QueueRecords.Page page = new QueueRecords.Page(List.of(), 0, false);
        while (page.ranges().isEmpty() && !page.isLast()) {
            page = new QueueRecords(platform, admin.queues(), queue)
                    .page(partition, EnumSet.range(State.READY, State.DEAD), page.next(), 1);
        }
        return !page.ranges().isEmpty();
    }

    private List<String> topics(QueueSpec spec, Optional<QueueRef> before, List<String> known) {
        if (spec.topics() == null && before.isPresent()) {
            return known;
        }
        List<String> topics = BodyFields.list("topics", spec.topics(), QueueAdmin.MAX_TOPICS);
        if (topics.isEmpty()) {
            throw BodyFields.invalid("/topics", "A queue needs at least one topic.");
        } else if (Set.copyOf(topics).size() < topics.size()) {
            throw BodyFields.invalid("/topics", "A topic is listed twice.");
        }
        QueueAccess.requireRead(topics);
        for (String topic : topics) {
            if (!known.contains(topic)
                    && TopicLookup.find(platform.images(), topic).internal()) {
                throw ProblemException.at(Fault.INVALID_TOPIC, "/topics", "Topic '" + topic + "' is internal.");
            }
        }
        return topics;
    }

    /** The value that the operations give a key; empty if they leave it as it is. */
    private static Optional<String> next(List<ConfigOp> ops, ConfigKey key) {
        return ops.stream()
                .filter(op -> op.key().equals(key.name()))
                .map(op -> op.kind() == ConfigOp.Kind.SET ? op.value().strip() : key.defaultValue())
                .findFirst();
    }

    private void checkDeadLetterTopic(String name, Optional<String> changed, List<String> topics, boolean addsTopics) {
        String topic = changed.orElse(admin.queues().catalog().value(name, QueueConfigs.DEAD_LETTER_TOPIC));
        if (!topic.isEmpty() && (changed.isPresent() || addsTopics)) {
            CallerAccess.current().require(AclOperation.WRITE, ResourceType.TOPIC, topic);
            var _ = TopicLookup.find(platform.images(), topic);
            admin.queues().deadLetters().problem(topic, topics).ifPresent(problem -> {
                throw ProblemException.at(
                        Fault.INVALID_CONFIG, "/configs/" + QueueConfigs.DEAD_LETTER_TOPIC.name(), problem);
            });
        }
    }

    /** Open records have been stored with or without their keys. */
    private void checkOrder(QueueRef queue, String order) {
        if (!order.equals(admin.queues().catalog().value(queue.name(), QueueConfigs.ORDER))
                && admin.queues().describe(queue).getOpen() > 0) {
            throw ProblemException.at(
                    Fault.NON_EMPTY_GROUP,
                    "/configs/" + QueueConfigs.ORDER.name(),
                    "The order cannot be changed while the queue has locked, delayed, released or dead records.");
        }
    }
}
