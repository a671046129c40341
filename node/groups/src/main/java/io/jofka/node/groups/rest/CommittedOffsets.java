package io.jofka.node.groups.rest;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The member {@code offsets} of a body, which a group is to commit. */
public final class CommittedOffsets {
    private static final String POINTER = "/offsets/";
    private static final int CATCH_UP_MS = 5_000;

    private CommittedOffsets() {}

    /** Throws a problem if the caller may not read the topic or, after that, if the partition does not exist. */
    public static NewOffset of(ClusterImage image, String topic, int partition, long offset, int index) {
        CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic);
        return image.topic(topic)
                .filter(found -> found.partition(partition).isPresent())
                .map(found -> new NewOffset(new TopicPartition(found.id(), partition), offset, OptionalInt.empty(), ""))
                .orElseThrow(() -> ProblemException.at(
                        Fault.UNKNOWN_TOPIC_OR_PARTITION,
                        POINTER + index,
                        "Topic '" + Parameters.abbreviate(topic) + "' has no partition " + partition + "."));
    }

    /** Whether the topic with this id is deleted, although another may have its name. Throws a problem if that cannot be told. May block. */
    public static boolean isOfDeletedTopic(MetadataImages images, String topic, @Nullable String topicId, int index) {
        if (topicId == null) {
            return false;
        }
        CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic);
        UUID id = parse(topicId, index);
        if (!exists(images, topic, id) && !images.catchUp(CATCH_UP_MS)) {
            throw new ProblemException(
                    Fault.NOT_CONTROLLER,
                    "No controller says whether topic '" + Parameters.abbreviate(topic) + "' was deleted.");
        }
        return !exists(images, topic, id);
    }

    private static UUID parse(String topicId, int index) {
        try {
            return UUID.fromString(topicId);
        } catch (IllegalArgumentException e) {
            throw BodyFields.invalid(POINTER + index + "/topicId", "The id of a topic is a UUID.");
        }
    }

    private static boolean exists(MetadataImages images, String topic, UUID id) {
        return images.current()
                .topic(topic)
                .filter(found -> found.id().equals(id))
                .isPresent();
    }

    /**
     * Throws a problem that locates each offset that was not committed.
     *
     * @param what became of how many of them, such as {@code offsets were not committed}
     */
    public static void report(List<Optional<Fault>> results, String what) {
        List<Problem.Pointer> faults = new ArrayList<>(0);
        for (int i = 0; i < results.size(); i++) {
            String pointer = POINTER + i;
            results.get(i)
                    .ifPresent(fault -> faults.add(new Problem.Pointer(pointer, fault.name(), fault.title() + ".")));
        }
        if (!faults.isEmpty()) {
            throw new ProblemException(Problem.of(
                            Fault.valueOf(faults.getFirst().code()),
                            faults.size() + " of " + results.size() + " " + what + ".")
                    .errors(faults));
        }
    }
}
