package io.jofka.cli;

import io.jofka.api.batch.Murmur2;
import io.jofka.sdk.admin.TopicAdmin;
import io.jofka.sdk.error.ProblemException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Chooses the partitions of records that come from a dump. They keep their numbers, unless their topic had another
 * number of partitions: then keys have to be where producers will put them.
 */
final class CopiedPartitions {
    private final TopicAdmin topics;
    private final String target;
    private final boolean repartitions;
    private final Consumer<String> notes;
    /** Partitions by topic; 0 if this cluster does not show the topic. */
    private final Map<String, Integer> counts = new HashMap<>();

    CopiedPartitions(TopicAdmin topics, String target, boolean repartitions, Consumer<String> notes) {
        this.topics = topics;
        this.target = target;
        this.repartitions = repartitions;
        this.notes = notes;
    }

    /** Returns null if the producer chooses. */
    @Nullable
    Integer of(RecordInput.InputRecord input) {
        Integer partition = input.record().partition();
        String source = input.sourceTopic();
        if (partition == null || count(target) == 0) {
            return partition;
        }
        int count = count(target);
        byte[] key = input.record().key();
        if (repartitions || (source != null && count(source) != 0 && count(source) != count)) {
            return key == null ? Integer.valueOf(partition % count) : null;
        }
        Usage.rejectIf(
                partition >= count,
                target + " has no partition " + partition + "; add --repartition to let the keys choose");
        if (source != null && key != null && (Murmur2.hash(key) & Integer.MAX_VALUE) % count != partition) {
            notes.accept(
                    "records keep their partitions, but producers would put some keys into others; --repartition lets the keys choose");
        }
        return partition;
    }

    private int count(String topic) {
        return counts.computeIfAbsent(topic, name -> {
            try {
                return name.isEmpty() ? 0 : topics.get(name).partitions();
            } catch (ProblemException unknownOrHidden) {
                return 0;
            }
        });
    }
}
