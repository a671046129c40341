package io.jofka.streams.engine;

import io.jofka.sdk.ConsumerRecord;
import io.jofka.sdk.Header;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Lets the idle partitions of a task follow the events of the partitions that they would hold back: those that meet them in a step with
 * timers. Behind a repartition topic, these are the partitions of all tasks, which tell each other their times with their watermarks.
 *
 * <p>A partition follows only times that were reached a while before it was last known to be empty. So events that are written to several
 * partitions in the order of their times are never late, whichever task is faster.
 */
final class IdlePartitions {
    private static final String HEADER = "jofka-times";
    /** The hash of a topic's name, and the time. */
    private static final int ENTRY_BYTES = 12;

    private final Map<String, RecordQueue> inputs;
    /** Of this task's partition of each topic. */
    private final Map<String, EventClock> own = new HashMap<>();
    /** Of all partitions of a topic, by the hash of its name. */
    private final Map<Integer, EventClock> shared = new HashMap<>();

    private final Map<RecordQueue, Set<EventClock>> followed = new HashMap<>();
    private long leastMs = RecordQueue.UNKNOWN;

    IdlePartitions(Plan plan, Map<String, RecordQueue> inputs) {
        this.inputs = inputs;
        for (State<?> state : plan.states().values()) {
            if (state.callback() != null) {
                connect(plan, state.lineage());
            }
        }
    }

    private void connect(Plan plan, Lineage lineage) {
        boolean isRepartitioned = lineage.topics().stream().anyMatch(plan.internalTopics()::containsKey);
        List<Source> sources = plan.externalSources(lineage);
        for (Source idle : sources) {
            RecordQueue queue = inputs.get(idle.topic());
            for (Source other : sources) {
                EventClock clock = isRepartitioned
                        ? shared.computeIfAbsent(RepartitionTopic.hash(other.topic()), _ -> new EventClock())
                        : own.computeIfAbsent(other.topic(), _ -> new EventClock());
                // a table that was changed today says nothing about the age of the events that are joined with it
                if (queue != null && (idle.isTable() || !other.isTable())) {
                    followed.computeIfAbsent(queue, _ -> new HashSet<>()).add(clock);
                }
            }
        }
    }

    /** As if events of this time had come. */
    void advanceTo(long eventMs) {
        leastMs = eventMs;
    }

    /** Notes how far the task's own partitions are, and tells each of them what it reaches if it is idle. */
    void update(long nowMs, long idleMs) {
        own.forEach((topic, clock) -> {
            RecordQueue queue = inputs.get(topic);
            if (queue != null) {
                clock.advance(queue.eventTime(), nowMs);
            }
        });
        for (RecordQueue queue : inputs.values()) {
            long timeMs = leastMs;
            for (EventClock clock : followed.getOrDefault(queue, Set.of())) {
                timeMs = Math.max(timeMs, clock.at(queue.idleUntil(idleMs)));
            }
            queue.follow(timeMs);
        }
    }

    /** The times of this task that others follow. */
    byte[] times() {
        ByteBuffer times = ByteBuffer.allocate(shared.size() * ENTRY_BYTES);
        inputs.forEach((topic, queue) -> {
            int hash = RepartitionTopic.hash(topic);
            if (shared.containsKey(hash) && queue.eventTime() != RecordQueue.UNKNOWN && times.hasRemaining()) {
                times.putInt(hash).putLong(queue.eventTime());
            }
        });
        return Arrays.copyOf(times.array(), times.position());
    }

    static List<Header> headers(byte[] times) {
        return times.length == 0 ? List.of() : List.of(new Header(HEADER, times));
    }

    /** Takes the times of a task from its watermark. */
    void read(ConsumerRecord<byte[], byte[]> watermark, long nowMs) {
        byte[] header = Source.header(watermark, HEADER);
        for (ByteBuffer times = ByteBuffer.wrap(header == null ? new byte[0] : header);
                times.remaining() >= ENTRY_BYTES; ) {
            EventClock clock = shared.get(times.getInt());
            long eventMs = times.getLong();
            if (clock != null) {
                clock.advance(eventMs, nowMs);
            }
        }
    }
}
