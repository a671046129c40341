package io.jofka.node.queues.standby;

import com.google.common.collect.Lists;
import com.google.common.collect.Maps;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Parser;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.Resource;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.links.kafka.SourceTopic;
import io.jofka.node.links.state.LinkRows;
import io.jofka.node.links.state.LinkedQueues;
import io.jofka.node.links.state.Report;
import io.jofka.node.links.state.TopicCopy;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.coordinator.QueueAdmin;
import io.jofka.node.queues.coordinator.QueueBackups;
import io.jofka.node.queues.coordinator.QueueCatalog;
import io.jofka.node.queues.coordinator.QueueRef;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.machine.StandbyStates;
import io.jofka.node.queues.proto.Description;
import io.jofka.node.queues.proto.OpenPage;
import io.jofka.node.queues.proto.SaveQueues;
import io.jofka.node.queues.proto.SavedQueue;
import io.jofka.node.queues.proto.SavedQueues;
import io.jofka.node.queues.proto.SavedTopic;
import io.jofka.node.queues.proto.Schedule;
import io.jofka.node.queues.push.Destinations;
import io.jofka.node.rest.ProblemException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BiPredicate;
import java.util.function.UnaryOperator;

/** The queues of a standby link, at its source and here. The secrets of webhooks never leave their cluster. */
public record StandbyQueues(QueueAdmin admin) implements LinkedQueues {
    /** An answer ends after the queue that exceeds this size, or the time. */
    private static final int ANSWER_BYTES = 1 << 20;

    private static final long ANSWER_NANOS = TimeUnit.SECONDS.toNanos(2);

    @Override
    public ByteString answer(ByteString question, BiPredicate<AclOperation, Resource> mayDo) {
        SaveQueues asked = parse(SaveQueues.parser(), question);
        Set<String> topics = Set.copyOf(asked.getTopicsList());
        ClusterImage image = admin.platform().images().current();
        long deadlineNanos = admin.platform().clock().nanos() + ANSWER_NANOS;
        SavedQueues.Builder answer = SavedQueues.newBuilder();
        long bytes = 0;
        for (QueueRef queue : admin.queues().catalog().all()) {
            if (queue.name().compareTo(asked.getFirst()) < 0
                    || !mayDo.test(AclOperation.DESCRIBE, new Resource(ResourceType.GROUP, queue.name()))) {
                continue;
            } else if (bytes > 0
                    && (bytes > ANSWER_BYTES || admin.platform().clock().nanos() - deadlineNanos > 0)) {
                return answer.setNext(queue.name()).build().toByteString();
            }
            List<TopicImage> read = queue.topics().stream()
                    .filter(topic -> topics.contains(topic)
                            && mayDo.test(AclOperation.READ, new Resource(ResourceType.TOPIC, topic)))
                    // until the promotion, the queue does not know which of its jobs are finished
                    .filter(topic -> LinkRows.standbyRow(image, topic).isEmpty())
                    .flatMap(topic -> image.topic(topic).stream())
                    .toList();
            if (!read.isEmpty()) {
                SavedQueue saved = save(queue, read);
                answer.addQueues(saved);
                bytes += saved.getSerializedSize();
            }
        }
        return answer.build().toByteString();
    }

    private SavedQueue save(QueueRef queue, List<TopicImage> topics) {
        QueueCatalog catalog = admin.queues().catalog();
        Description now = admin.queues().describe(queue);
        boolean hasPush = queue.definition().hasPush();
        SavedQueue.Builder saved = SavedQueue.newBuilder()
                .setName(queue.name())
                .putAllConfigs(new TreeMap<>(catalog.ownConfigs(queue.name())))
                .setFixedTopics(queue.definition().getFixedTopics())
                .setPushOrigin(pushOrigin(queue))
                .setIsInUse(now.getLocked() > 0
                        || now.getMembersCount() > 0
                        || (hasPush && !catalog.settings(queue.name()).paused()));
        QueueBackups backups = new QueueBackups(admin);
        List<Schedule> schedules = backups.schedules(queue);
        long bytes = schedules.stream().mapToLong(Schedule::getSerializedSize).sum();
        for (TopicImage topic : topics) {
            SavedTopic.Builder one = saved.addTopicsBuilder()
                    .setName(topic.name())
                    .setId(topic.id().toString());
            schedules.stream()
                    .filter(schedule -> schedule.getTopic().equals(topic.name()))
                    .forEach(one::addSchedules);
            for (int number = 0; number < topic.partitions().size(); number++) {
                var progress = backups.save(queue, new TopicPartition(topic.id(), number));
                bytes += progress.open().stream().mapToLong(ByteString::size).sum();
                requireSize(bytes);
                one.addPartitionsBuilder()
                        .setPosition(progress.position())
                        .addAllPages(Lists.transform(progress.open(), page -> Ids.parse(OpenPage.parser(), page)));
            }
        }
        return saved.build();
    }

    static String pushOrigin(QueueRef queue) {
        return queue.definition().hasPush()
                ? Destinations.origin(queue.definition().getPush().getUrl())
                : "";
    }

    @Override
    public ByteString read(UnaryOperator<ByteString> source, List<TopicCopy> copies) {
        Map<String, TopicCopy> byName = Maps.uniqueIndex(copies, TopicCopy::name);
        SaveQueues.Builder question = SaveQueues.newBuilder().addAllTopics(byName.keySet());
        SavedQueues.Builder all = SavedQueues.newBuilder();
        long bytes = 0;
        do {
            ByteString answer = source.apply(question.build().toByteString());
            bytes += answer.size();
            requireSize(bytes);
            SavedQueues some = parse(SavedQueues.parser(), answer);
            for (SavedQueue queue : some.getQueuesList()) {
                SavedQueue.Builder here = queue.toBuilder().clearTopics();
                for (SavedTopic topic : queue.getTopicsList()) {
                    TopicCopy copy = byName.get(topic.getName());
                    if (copy != null
                            && copy.row().getSourceTopicId().equals(SourceTopic.idOf(UUID.fromString(topic.getId())))) {
                        here.addTopics(topic.toBuilder().setId(copy.id().toString()));
                    } else if (copy != null && copy.isFollowing()) {
                        throw new ProblemException(
                                Fault.PRECONDITION_FAILED, "The source has created topic " + copy.name() + " again.");
                    }
                }
                all.addQueues(here);
            }
            question.setFirst(some.getNext());
        } while (!question.getFirst().isEmpty());
        return all.build().toByteString();
    }

    @Override
    public ByteString merge(ByteString older, ByteString newer, Set<UUID> valid, Set<UUID> copies) {
        SavedQueues merged = StandbyStates.merge(parse(older), parse(newer), valid, copies);
        requireSize(merged.getSerializedSize());
        return merged.toByteString();
    }

    @Override
    public List<String> names(ByteString state) {
        return Lists.transform(parse(state).getQueuesList(), SavedQueue::getName);
    }

    @Override
    public Report obstacles(ByteString state) {
        List<SavedQueue> queues = parse(state).getQueuesList();
        var scheduled = queues.stream()
                .filter(queue -> queue.getTopicsList().stream()
                        .flatMap(topic -> topic.getSchedulesList().stream())
                        .anyMatch(schedule -> !schedule.getPaused()));
        return new Report()
                .add(
                        "queue-in-use",
                        queues.stream().filter(SavedQueue::getIsInUse).map(SavedQueue::getName))
                .add("source-schedules-run", scheduled.map(SavedQueue::getName));
    }

    @Override
    public Report restore(
            ByteString state,
            List<TopicCopy> copies,
            Map<TopicPartition, PartitionOffsets> ends,
            boolean isRehearsal,
            boolean dryRun) {
        return new QueuePromotion(admin, Maps.uniqueIndex(copies, TopicCopy::name), ends, isRehearsal, dryRun)
                .run(StandbyStates.within(parse(state), TopicCopy.ids(copies)));
    }

    private static void requireSize(long bytes) {
        if (bytes > MAX_BYTES) {
            throw new ProblemException(
                    Fault.POLICY_VIOLATION,
                    "The state of the queues has more than " + (MAX_BYTES >> 20)
                            + " MiB. Purge dead jobs, or divide the topics among several links.");
        }
    }

    private static SavedQueues parse(ByteString state) {
        return parse(SavedQueues.parser(), state);
    }

    private static <M> M parse(Parser<M> parser, ByteString bytes) {
        try {
            return parser.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new ProblemException(Fault.INVALID_BODY, "A message about the state of queues is damaged.");
        }
    }
}
