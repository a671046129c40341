package io.jofka.streams.engine;

import io.jofka.sdk.ProducerRecord;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToLongFunction;

/** Sends the watermark of a task to all partitions of the repartition topics. */
final class WatermarkSender {
    private static final long MIN_INTERVAL_MS = 1000;
    private static final long MAX_INTERVAL_MS = 10_000;

    private final Map<String, Lineage> upstreams = new LinkedHashMap<>();
    private final int number;
    private final int tasks;
    private final long intervalMs;
    private final Map<String, Long> sent = new HashMap<>();
    private long sentMs;
    private byte[] sentTimes = new byte[0];
    private long timesSentMs;

    WatermarkSender(Plan plan, int number, int tasks) {
        plan.internalTopics().keySet().forEach(topic -> upstreams.put(topic, plan.upstream(topic)));
        this.number = number;
        this.tasks = tasks;
        // each task sends to all others, so many tasks send less often
        this.intervalMs = Math.clamp(2L * tasks * tasks, MIN_INTERVAL_MS, MAX_INTERVAL_MS);
    }

    /** Adds the watermarks to the outputs if they or the times that idle partitions follow have advanced, unless the last ones are recent. */
    void send(
            long nowMs,
            ToLongFunction<Lineage> watermarks,
            IdlePartitions idle,
            List<ProducerRecord<byte[], byte[]>> outputs) {
        if (nowMs - sentMs < intervalMs) {
            return;
        }
        sentMs = nowMs;
        byte[] times = idle.times();
        // a task that restarts has forgotten the times of the others
        boolean sendsTimes =
                times.length > 0 && (!Arrays.equals(times, sentTimes) || nowMs - timesSentMs >= MAX_INTERVAL_MS);
        if (sendsTimes) {
            sentTimes = times;
            timesSentMs = nowMs;
        }
        upstreams.forEach((topic, upstream) -> {
            long time = upstream.topics().isEmpty() ? RecordQueue.UNKNOWN : watermarks.applyAsLong(upstream);
            if (time > sent.getOrDefault(topic, RecordQueue.UNKNOWN)
                    || (sendsTimes && !upstream.topics().isEmpty())) {
                sent.merge(topic, time, Math::max);
                for (int partition = 0; partition < tasks; partition++) {
                    outputs.add(new ProducerRecord<>(
                            topic,
                            partition,
                            Instant.ofEpochMilli(Math.max(0, time)),
                            null,
                            null,
                            RepartitionTopic.with(
                                    IdlePartitions.headers(times), RepartitionTopic.watermark(number, time))));
                }
            }
        });
    }

    /** Lets the next call send, however recent the last one is. */
    void expedite() {
        sentMs = Long.MIN_VALUE / 2;
    }
}
