package io.jofka.sdk;

import io.jofka.api.batch.DueTime;
import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A record that a {@link Worker} has locked. It is accepted when its handler returns, unless the handler has decided otherwise. */
public final class Job<K, V> {
    /** Works on a job. If it throws, the record is released. It is interrupted if it takes too long or loses its lock. */
    @FunctionalInterface
    public interface Handler<K, V> {
        void handle(Job<K, V> job) throws Exception;
    }

    static final Map<String, Object> GIVEN_BACK = Map.of("action", "release", "count", false, "delayMs", 1_000);

    private final ConsumerRecord<K, V> record;
    private final int deliveryCount;
    private volatile Map<String, Object> outcome = Map.of("action", "accept");

    Job(ConsumerRecord<K, V> record, int deliveryCount) {
        this.record = record;
        this.deliveryCount = deliveryCount;
    }

    public ConsumerRecord<K, V> record() {
        return record;
    }

    public @Nullable V value() {
        return record.value();
    }

    /** 1 for the first delivery. */
    public int deliveryCount() {
        return deliveryCount;
    }

    /** The record is dead when the handler returns. */
    public void reject(String reason) {
        outcome = Map.of("action", "reject", "reason", reason);
    }

    /** The record is delivered again after the back-off of the queue, unless this was its last attempt. */
    public void release(String reason) {
        outcome = Map.of("action", "release", "reason", reason);
    }

    /**
     * Like {@link #release(String)}, but after this delay, which is at most a year. A delay that reaches the topic's
     * {@code retention.ms} is rejected if the queue does not hold its records, and the lock expires instead.
     */
    public void release(String reason, Duration delay) {
        outcome = Map.of(
                "action",
                "release",
                "reason",
                reason,
                "delayMs",
                Math.min(Timeouts.bounded(delay).toMillis(), DueTime.MAX_DELAY_MS));
    }

    /** The record is delivered again after a second, and this attempt does not count: the fault is the worker's. */
    public void giveBack() {
        outcome = GIVEN_BACK;
    }

    /** Releases the record, unless the handler has already rejected or released it. */
    void failed(Throwable failure) {
        if ("accept".equals(outcome.get("action"))) {
            release(failure.toString());
        }
    }

    /** The members of its acknowledgement. */
    Map<String, Object> outcome() {
        return outcome;
    }
}
