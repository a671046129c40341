package io.jofka.node.groups.rest.member;

import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.ResourceType;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** The member {@code offsets} of a body, which a group is to commit. */
public final class CommittedOffsets {
    private static final String POINTER = "/offsets/";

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
                        "Topic '" + Parameters.shown(topic) + "' has no partition " + partition + "."));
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
