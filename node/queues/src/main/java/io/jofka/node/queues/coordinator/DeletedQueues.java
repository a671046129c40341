package io.jofka.node.queues.coordinator;

import com.google.protobuf.ByteString;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.FeatureTable;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Description;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Remembers in which topics deleted queues had finished jobs, since a new queue of the same name would run them again. A row has
 * the revision that wrote it and the ids of those topics. Blocks, and throws problems.
 */
public record DeletedQueues(QueueAdmin admin) {
    private static final String TABLE = "queues.deleted";

    void remember(QueueRef queue, Description last) {
        String topics = last.getPartitionsList().stream()
                .filter(progress -> progress.getPosition() > 0 && progress.getLag() < progress.getEnd())
                .map(progress -> " " + Ids.of(progress.getPartition()).topicId())
                .distinct()
                .collect(Collectors.joining());
        if (topics.isEmpty() || !queue.definition().getFixedTopics()) {
            return;
        }
        admin.changeTable(TABLE, image -> {
            FeatureTable table = image.table(TABLE);
            Map<String, Optional<ByteString>> rows = new HashMap<>();
            table.rows().entrySet().stream()
                    .filter(row -> topics(row.getValue())
                                    .noneMatch(id -> image.topic(id).isPresent())
                            || Long.parseLong(row.getValue().toStringUtf8().split(" ", 2)[0])
                                    < table.revision() - QueueAdmin.MAX_QUEUES)
                    .limit(QueueAdmin.MAX_TOPICS)
                    .forEach(row -> rows.put(row.getKey(), Optional.empty()));
            rows.put(queue.name(), Optional.of(ByteString.copyFromUtf8(table.revision() + topics)));
            return rows;
        });
    }

    private static Stream<UUID> topics(ByteString row) {
        return Stream.of(row.toStringUtf8().split(" ", -1)).skip(1).map(UUID::fromString);
    }

    /** One of these topics in which a deleted queue of this name has finished jobs. */
    public Optional<String> formerTopic(String queue, List<String> topics) {
        ClusterImage image = admin.platform().images().current();
        return Stream.ofNullable(image.table(TABLE).rows().get(queue))
                .flatMap(DeletedQueues::topics)
                .flatMap(id -> image.topic(id).stream())
                .map(TopicImage::name)
                .filter(topics::contains)
                .findFirst();
    }
}
