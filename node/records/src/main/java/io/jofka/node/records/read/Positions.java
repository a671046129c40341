package io.jofka.node.records.read;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.ParallelLookups;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** All positions of a reader, as stored in its cursor. Not thread-safe. */
public final class Positions {
    private final OffsetService offsets;
    private final List<TopicPositions> topics = new ArrayList<>();
    private int rotation;

    private record TopicPositions(UUID id, String name, boolean whole, List<Position> positions) {}

    public Positions(OffsetService offsets) {
        this.offsets = offsets;
    }

    /** Adds all partitions of a topic, starting at {@code from}. */
    public void addTopic(TopicImage topic, OffsetSpec from, Isolation isolation) {
        TopicPositions added = new TopicPositions(topic.id(), topic.name(), true, new ArrayList<>());
        List<Long> starts = ParallelLookups.map(
                from instanceof OffsetSpec.AtTime,
                topic.partitions(),
                one -> from.resolve(offsets, new TopicPartition(topic.id(), one.partition()), isolation));
        for (int p = 0; p < starts.size(); p++) {
            add(added, p, starts.get(p));
        }
        topics.add(added);
    }

    void addPartition(TopicImage topic, int partition, long offset) {
        TopicPositions of = topics.stream()
                .filter(t -> t.id().equals(topic.id()))
                .findFirst()
                .orElseGet(() -> {
                    TopicPositions made = new TopicPositions(topic.id(), topic.name(), false, new ArrayList<>());
                    topics.add(made);
                    return made;
                });
        add(of, partition, offset);
    }

    private static void add(TopicPositions topic, int partition, long offset) {
        topic.positions().add(new Position(topic.name(), new TopicPartition(topic.id(), partition), offset));
    }

    /** Restores the positions from a cursor. Throws a problem if the text is not a cursor or its topic was deleted. */
    void resume(String text, String pointer, ClusterImage image) {
        Cursor cursor = Cursor.decode(text)
                .orElseThrow(() -> ProblemException.at(
                        Fault.INVALID_PARAMETER, pointer, "The value is not a cursor, or is incomplete."));
        rotation = cursor.rotation();
        for (Cursor.TopicPositions of : cursor.topics()) {
            TopicImage topic = image.topic(of.topicId())
                    .orElseThrow(() -> ProblemException.at(
                            Fault.UNKNOWN_TOPIC_ID, pointer, "The topic of the cursor was deleted."));
            TopicPositions added = new TopicPositions(topic.id(), topic.name(), of.whole(), new ArrayList<>());
            for (Cursor.PartitionOffset at : of.positions()) {
                if (topic.partition(at.partition()).isEmpty()) {
                    throw ProblemException.at(
                            Fault.INVALID_PARAMETER, pointer, "The cursor names a partition that does not exist.");
                }
                add(added, at.partition(), at.offset());
            }
            topics.add(added);
        }
        addNewPartitions(image);
    }

    /** Adds partitions that whole topics gained in the meantime. Throws a problem if a topic was deleted. */
    public void addNewPartitions(ClusterImage image) {
        for (TopicPositions of : topics) {
            TopicImage topic = image.topic(of.id())
                    .orElseThrow(() ->
                            new ProblemException(Fault.UNKNOWN_TOPIC_ID, "Topic '" + of.name() + "' was deleted."));
            if (of.whole()) {
                for (int p = of.positions().size(); p < topic.partitions().size(); p++) {
                    add(of, p, 0);
                }
            }
        }
    }

    /** Whether the positions cover exactly this topic, as a whole. */
    boolean coversOnlyTopic(UUID topicId) {
        return topics.size() == 1
                && topics.getFirst().id().equals(topicId)
                && topics.getFirst().whole();
    }

    /** All positions for the next page, starting with a different one each time. */
    public List<Position> nextRotation() {
        List<Position> all = all();
        if (all.isEmpty()) {
            return all;
        }
        int first = rotation % all.size();
        rotation = (first + 1) % all.size();
        return Position.rotate(all, first);
    }

    public List<Position> all() {
        List<Position> all = new ArrayList<>();
        topics.forEach(t -> all.addAll(t.positions()));
        return all;
    }

    boolean isAtEnd(Isolation isolation) {
        return all().stream().allMatch(position -> position.isAtEnd(isolation));
    }

    public String cursor() {
        List<Cursor.TopicPositions> list = new ArrayList<>();
        for (TopicPositions of : topics) {
            List<Cursor.PartitionOffset> at = new ArrayList<>(of.positions().size());
            for (Position position : of.positions()) {
                at.add(new Cursor.PartitionOffset(position.partition().partition(), position.next()));
            }
            list.add(new Cursor.TopicPositions(of.id(), of.whole(), at));
        }
        return new Cursor(rotation, list).encode();
    }
}
