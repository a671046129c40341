package io.jofka.sdk;

import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.runtime.RateLimitedLog;
import io.jofka.sdk.runtime.Timeouts;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** Runs the handler of a worker for one record, and acknowledges it. Thread-safe; blocks. */
record JobRunner<K, V>(
        ClientContext context,
        QueueCalls calls,
        RecordReader<K, V> reader,
        Job.Handler<K, V> handler,
        RateLimitedLog outages,
        AtomicLong unreadable) {
    /** The more jobs a worker cannot read, the longer they wait, so that they do not keep it from the others. */
    private static final long DELAY_PER_JOB_MS = 50;

    private static final long MAX_DELAY_MS = 600_000;
    private static final Logger LOG = System.getLogger(Worker.class.getName());

    JobRunner(
            ClientContext context,
            QueueCalls calls,
            RecordReader<K, V> reader,
            Job.Handler<K, V> handler,
            RateLimitedLog outages) {
        this(context, calls, reader, handler, outages, new AtomicLong());
    }

    /** @param isClosing ends the attempts to acknowledge while no node responds */
    void run(Map<String, @Nullable Object> members, LockedJob lock, BooleanSupplier isClosing) {
        String topic = String.valueOf(members.get("topic"));
        Map<String, Object> result = Job.GIVEN_BACK;
        Map<String, Object> cancellation;
        try {
            if (lock.begin()) {
                result = handle(JsonRecord.stored(topic, members), (int) JsonRecord.number(members, "deliveryCount"));
            }
        } finally {
            cancellation = lock.end();
        }
        // a handler may return normally when it is interrupted, so its result does not count then
        Map<String, Object> outcome = cancellation == null ? result : cancellation;
        if (cancellation != null) {
            LOG.log(
                    Level.WARNING,
                    "A job of queue " + calls.queue() + " was interrupted. " + cancellation.get("reason"));
        }
        acknowledge(lock.receipt(), outcome, isClosing);
        if (!outcome.containsKey("count")) {
            Object action = outcome.get("action");
            context.countHandled(
                    calls.queue(),
                    topic,
                    "accept".equals(action) ? "handled" : "reject".equals(action) ? "dead" : "failed",
                    1);
        }
    }

    private Map<String, Object> handle(FetchedRecord stored, int deliveryCount) {
        String name = "The job at offset " + stored.record().offset() + " of " + stored.partition();
        Job<K, V> job;
        try {
            job = new Job<>(reader.batch(List.of(stored)).read(0), deliveryCount);
        } catch (Throwable failure) {
            if (RecordReader.isUnreadable(failure) && !reader.isValidBySchema(stored)) {
                // during an upgrade, another worker may have a class that can hold it
                boolean isRetried = reader.mapsObjects();
                LOG.log(
                        Level.WARNING,
                        "A job of queue " + calls.queue() + (isRetried ? " is released. " : " is rejected. ")
                                + failure.getMessage());
                return Map.of(
                        "action", isRetried ? "release" : "reject", "reason", String.valueOf(failure.getMessage()));
            }
            outages.warn(name + " cannot be read now, and is given back: " + failure);
            return RecordReader.isUnreadable(failure)
                    ? Map.of(
                            "action",
                            "release",
                            "count",
                            false,
                            "reason",
                            "The class of a worker cannot hold the record.",
                            "delayMs",
                            Math.min(MAX_DELAY_MS, 1_000 + DELAY_PER_JOB_MS * unreadable.getAndIncrement()))
                    : Job.GIVEN_BACK;
        }
        TraceContext.Scope trace = TraceContext.enter(job.record());
        try (trace) {
            handler.handle(job);
            if (Thread.currentThread().isInterrupted()) {
                job.failed(new InterruptedException("The handler was interrupted."));
            }
        } catch (Throwable failure) {
            job.failed(failure);
            LOG.log(Level.WARNING, name + " has failed", failure);
        }
        return job.outcome();
    }

    /** A late acknowledgement is valid unless the record was delivered again, so it is worth waiting for a node. */
    private void acknowledge(String receipt, Map<String, Object> outcome, BooleanSupplier isClosing) {
        Retries retries = new Retries(Timeouts.FOREVER);
        while (true) {
            try {
                if (!calls.acknowledge(List.of(QueueCalls.ack(receipt, outcome)), Duration.ZERO)
                        .getFirst()) {
                    LOG.log(Level.WARNING, "A job of queue " + calls.queue() + " has lost its lock, and runs again");
                }
                return;
            } catch (JofkaException | IllegalStateException failure) {
                boolean isTransient = failure instanceof JofkaException request
                        && (request.isTransient() || calls.nodes().outage().isPresent());
                if (!isTransient || isClosing.getAsBoolean() || !retries.pause()) {
                    LOG.log(
                            Level.WARNING,
                            "A job of queue " + calls.queue() + " cannot be acknowledged, and may run again",
                            failure);
                    return;
                }
                outages.warn(
                        "Cannot acknowledge a job of queue " + calls.queue() + "; retrying: " + failure.getMessage());
            }
        }
    }
}
