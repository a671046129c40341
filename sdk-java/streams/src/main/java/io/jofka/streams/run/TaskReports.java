package io.jofka.streams.run;

import io.jofka.sdk.TopicPartition;
import io.jofka.streams.engine.TaskFailure;
import io.jofka.streams.watch.MemberWatch;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What tasks tell their member: failures that stop the application, and positions for the lag of the group. Tasks
 * themselves continue from their state. Thread-safe.
 */
final class TaskReports {
    private final Consumer<TaskFailure> failures;
    private final Map<TopicPartition, Long> offsets = new HashMap<>();
    private final MemberWatch watch = new MemberWatch();

    TaskReports(Consumer<TaskFailure> failures) {
        this.failures = failures;
    }

    /** Where tasks publish their statistics and receive queries. */
    MemberWatch watch() {
        return watch;
    }

    void failed(TaskFailure why) {
        failures.accept(why);
    }

    synchronized void committed(int partition, Map<String, Long> positions) {
        positions.forEach((topic, offset) -> {
            if (offset >= 0) {
                offsets.put(new TopicPartition(topic, partition), offset);
            }
        });
    }

    /** Returns the positions that the group has yet to be told. */
    synchronized Map<TopicPartition, Long> takeOffsets() {
        Map<TopicPartition, Long> taken = Map.copyOf(offsets);
        offsets.clear();
        return taken;
    }

    /** Keeps offsets whose commit has failed; otherwise the lag of an idle partition would stay wrong. */
    synchronized void requeueOffsets(Map<TopicPartition, Long> taken) {
        taken.forEach(offsets::putIfAbsent);
    }

    /** Tasks belong to other members, whose positions must not be overwritten. */
    synchronized void forget(Set<Integer> tasks) {
        offsets.keySet().removeIf(partition -> tasks.contains(partition.partition()));
    }
}
