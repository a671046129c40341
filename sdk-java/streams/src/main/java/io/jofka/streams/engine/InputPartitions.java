package io.jofka.streams.engine;

import io.jofka.streams.state.Bytes;
import io.jofka.streams.state.Row;
import io.jofka.streams.state.RowStore;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The input partitions of a task. Selects the next record and computes the watermark. */
final class InputPartitions {
    /** The key prefix of stored positions. It cannot collide with a state, whose name is never empty. */
    private static final Bytes POSITION = Bytes.of(new byte[] {0, 'p'});

    private final Map<String, RecordQueue> inputs = new LinkedHashMap<>();
    private final List<RecordQueue> all;
    private final TimeSettings settings;
    private final IdlePartitions idle;

    InputPartitions(Plan plan, int number, int tasks, Map<String, Integer> partitions, TimeSettings settings) {
        this.settings = settings;
        plan.sources().forEach((topic, source) -> {
            if (number < partitions.getOrDefault(topic, 0)) {
                inputs.put(
                        topic,
                        new RecordQueue(
                                source,
                                plan.internalTopics().containsKey(topic) ? tasks : 0,
                                partitions.getOrDefault(topic, 0)));
            }
        });
        all = List.copyOf(inputs.values());
        idle = new IdlePartitions(plan, inputs);
    }

    IdlePartitions idle() {
        return idle;
    }

    void updateIdle(long nowMs) {
        idle.update(nowMs, settings.idleMs());
    }

    RecordQueue of(String topic) {
        RecordQueue queue = inputs.get(topic);
        if (queue == null) {
            throw new IllegalArgumentException("the task does not read topic '" + topic + "'");
        }
        return queue;
    }

    void restore(RowStore store, Plan plan) {
        inputs.forEach((topic, queue) -> {
            byte[] stored = store.get(row(topic));
            if (stored != null) {
                queue.restore(stored, plan.hasKeysInState(topic));
            }
        });
    }

    /** The row with the position in a topic. */
    static Bytes row(String topic) {
        return POSITION.plus(topic.getBytes(StandardCharsets.UTF_8));
    }

    Map<String, Long> positions() {
        Map<String, Long> positions = new LinkedHashMap<>();
        inputs.forEach((topic, queue) -> positions.put(topic, queue.position()));
        return positions;
    }

    boolean isLoaded() {
        // called for each record
        for (int i = 0; i < all.size(); i++) {
            if (all.get(i).source().isTable() && !all.get(i).isLoaded()) {
                return false;
            }
        }
        return true;
    }

    /**
     * The queue with the oldest record; null if there is none, or if an older one may still come. Tables come first
     * until they have been read to their end.
     */
    @Nullable
    RecordQueue next() {
        boolean isLoading = !isLoaded();
        RecordQueue oldest = null;
        long oldestMs = 0;
        for (int i = 0; i < all.size(); i++) {
            RecordQueue queue = all.get(i);
            if (isLoading && (!queue.source().isTable() || queue.isLoaded())) {
                continue;
            }
            if (!queue.isEmpty() && (oldest == null || queue.headTime() < oldestMs)) {
                oldest = queue;
                oldestMs = queue.headTime();
            } else if (queue.isAwaited() && !isLoading) {
                return null;
            }
        }
        return oldest;
    }

    /** An event of this time has been read. */
    void reached(RecordQueue queue, long eventMs, long nowMs) {
        if (eventMs <= nowMs + settings.aheadMs()) {
            queue.advanceTime(eventMs);
        }
    }

    /** The lowest watermark of these topics; the clock time if the task reads none of them. */
    long time(Set<String> topics, long nowMs) {
        long least = nowMs;
        for (String topic : topics) {
            RecordQueue queue = inputs.get(topic);
            if (queue != null) {
                least = Math.min(least, queue.time(settings));
            }
        }
        return least;
    }

    /** The lowest time of the busy partitions of other programs, or the highest of all if they are idle. */
    long eventTime(Set<String> internalTopics) {
        List<RecordQueue> queues = all.stream()
                .filter(queue -> !internalTopics.contains(queue.source().topic()))
                .toList();
        return queues.stream()
                .filter(queue -> queue.idleUntil(settings.idleMs()) == RecordQueue.UNKNOWN)
                .mapToLong(RecordQueue::eventTime)
                .min()
                .orElseGet(() -> queues.stream()
                        .mapToLong(queue -> queue.time(settings))
                        .reduce(RecordQueue.UNKNOWN, Math::max));
    }

    void collect(List<Row> changed) {
        inputs.forEach((topic, queue) -> {
            if (queue.isChanged()) {
                changed.add(new Row(row(topic), queue.toBytes()));
            }
        });
    }

    void committed() {
        all.forEach(RecordQueue::committed);
    }
}
