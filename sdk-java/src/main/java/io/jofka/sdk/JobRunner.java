package io.jofka.sdk;

import io.jofka.sdk.error.DataException;
import io.jofka.sdk.error.JofkaException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;

/** Runs a handler for one record, extends its lock meanwhile, and acknowledges it. Thread-safe; blocks. */
record JobRunner<K, V>(
        QueueCalls calls,
        Serde<K> keys,
        Serde<V> values,
        Job.Handler<K, V> handler,
        Duration maxJobTime,
        RunningJobs running) {
    private static final System.Logger LOG = System.getLogger(Worker.class.getName());
    private static final Map<String, Object> ABORTED = Map.of("action", "release", "reason", "The worker was stopped.");

    /** Returns when the handler has ended. */
    void run(Map<String, @Nullable Object> members) throws InterruptedException {
        String receipt = String.valueOf(members.get("receipt"));
        Job<K, V> job;
        try {
            job = new Job<>(JsonRecord.read(String.valueOf(members.get("topic")), members, keys, values), (int)
                    JsonRecord.number(members, "deliveryCount"));
        } catch (DataException unreadable) {
            finish(receipt, Map.of("action", "reject", "reason", String.valueOf(unreadable.getMessage())));
            return;
        }
        AtomicBoolean isComplete = new AtomicBoolean();
        Thread thread = Thread.ofVirtual().name("jofka-job").unstarted(() -> isComplete.set(handle(job)));
        if (!running.start(thread)) {
            finish(receipt, ABORTED);
            return;
        }
        long endNanos = System.nanoTime() + maxJobTime.toNanos();
        long stepNanos = calls.lockTime().toNanos() / 3;
        while (!thread.join(Duration.ofNanos(Math.min(stepNanos, endNanos - System.nanoTime())))) {
            boolean tooLong = System.nanoTime() - endNanos >= 0;
            if (tooLong || !extend(receipt, Duration.ofNanos(2 * stepNanos))) {
                thread.interrupt();
                // the next attempt should not overlap this one, and the lock lasts that long
                thread.join(Duration.ofNanos(stepNanos));
                finish(
                        receipt,
                        Map.of(
                                "action",
                                "release",
                                "reason",
                                tooLong ? "The job took longer than " + maxJobTime + "." : "The lock was lost."));
                thread.join();
                return;
            }
        }
        finish(receipt, isComplete.get() ? job.outcome() : ABORTED);
    }

    /** Returns false if the worker was aborted meanwhile. A handler may return normally when it is interrupted. */
    private boolean handle(Job<K, V> job) {
        try {
            handler.handle(job);
            return running.complete();
        } catch (Throwable failure) {
            if (!running.complete()) {
                return false;
            }
            job.failed(failure);
            ConsumerRecord<K, V> record = job.record();
            LOG.log(
                    System.Logger.Level.WARNING,
                    "The job at offset " + record.offset() + " of " + record.topicPartition() + " has failed",
                    failure);
            return true;
        }
    }

    /** @param left of the current lock */
    boolean extend(String receipt, Duration left) {
        try {
            return calls.acknowledge(
                    receipt,
                    Map.of("action", "extend", "lockMs", calls.lockTime().toMillis()),
                    left);
        } catch (JofkaException | IllegalStateException unconfirmed) {
            return false;
        }
    }

    private void finish(String receipt, Map<String, Object> outcome) {
        try {
            if (!calls.acknowledge(receipt, outcome, Duration.ZERO)) {
                LOG.log(
                        System.Logger.Level.WARNING,
                        "A job of queue " + calls.queue() + " has lost its lock, and runs again elsewhere");
            }
        } catch (JofkaException | IllegalStateException failure) {
            LOG.log(
                    System.Logger.Level.WARNING,
                    "A job of queue " + calls.queue() + " cannot be acknowledged, and may run again",
                    failure);
        }
    }
}
