package io.jofka.sdk;

import io.jofka.api.model.ConvertedRecord;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.sdk.produce.BufferSpace;
import io.jofka.sdk.produce.CallbackQueue;
import io.jofka.sdk.produce.PendingRecord;
import io.jofka.sdk.produce.ProduceSettings;
import io.jofka.sdk.produce.RecordAccumulator;
import io.jofka.sdk.runtime.Threads;
import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Records for topics that may be typed. They wait for a node to encode them, many in one request. They reach the accumulator in their order,
 * and one that does not fit its schema fails alone. Thread-safe.
 */
final class EncodingQueue {
    private static final Duration DRAIN_TIME = Duration.ofMillis(5);

    private final RecordEncoder encoder;
    private final RecordAccumulator accumulator;
    private final ProduceSettings settings;
    private final BufferSpace space;
    private final CallbackQueue failures = new CallbackQueue();
    /** The number of records of each topic that have not reached the accumulator or failed. */
    private final Map<String, Integer> pendingByTopic = new ConcurrentHashMap<>();

    /** This and all fields below are guarded by the monitor. Records leave it when their request has ended. */
    private final Deque<Entry> waiting = new ArrayDeque<>();

    private long added;
    private long passed;
    private boolean isRunning;
    private boolean isClosed;

    /** @param members the parts to encode, as in the request */
    private record Entry(
            String topic, int partition, PendingRecord record, Map<String, Object> members, long endNanos) {
        /** The record is held both as bytes and as text. */
        long heldBytes() {
            return 3 * record.maxBytes();
        }
    }

    EncodingQueue(RecordEncoder encoder, RecordAccumulator accumulator, ProduceSettings settings) {
        this.encoder = encoder;
        this.accumulator = accumulator;
        this.settings = settings;
        this.space = new BufferSpace(settings.bufferBytes());
    }

    void add(String topic, int partition, PendingRecord record) {
        Entry entry = new Entry(
                topic, partition, record, encoder.members(record), Timeouts.endNanos(settings.deliveryTimeout()));
        space.reserve(entry.heldBytes(), settings.maxBlock().toNanos());
        synchronized (this) {
            if (isClosed) {
                throw new IllegalStateException("The producer is closed.");
            }
            waiting.add(entry);
            pendingByTopic.merge(topic, 1, Integer::sum);
            added++;
            if (!isRunning) {
                isRunning = true;
                Threads.virtual("jofka-encode", this::run).start();
            }
        }
    }

    /**
     * Whether a record for this topic may go straight to the accumulator without overtaking others. Waits a moment for those, or
     * a fast producer would never get off this path.
     */
    boolean awaitTopicDrained(String topic) {
        try {
            return !pendingByTopic.containsKey(topic)
                    || (flush(Timeouts.endNanos(DRAIN_TIME)) && !pendingByTopic.containsKey(topic));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    private void run() {
        for (List<Entry> entries = next(); !entries.isEmpty(); entries = next()) {
            try {
                List<ConvertedRecord> results = encode(entries);
                for (int i = 0; i < Math.min(results.size(), entries.size()); i++) {
                    if (takeFirst(entries.get(i))) {
                        append(entries.get(i), results.get(i));
                    }
                }
            } catch (RuntimeException | Error e) {
                entries.stream().filter(this::takeFirst).forEach(entry -> fail(entry, notSent(e)));
            }
        }
    }

    /** The first records as far as they have the same topic; empty if the thread has to end. */
    private synchronized List<Entry> next() {
        List<Entry> entries = new ArrayList<>();
        long bytes = 0;
        for (Entry entry : waiting) {
            bytes += entry.record().maxBytes();
            if (!entries.isEmpty()
                    && (!entry.topic().equals(entries.getFirst().topic())
                            || bytes > SchemaConversions.MAX_BYTES
                            || entries.size() == SchemaConversions.MAX_RECORDS)) {
                break;
            }
            entries.add(entry);
        }
        isRunning = !entries.isEmpty();
        return entries;
    }

    private List<ConvertedRecord> encode(List<Entry> entries) {
        Retries retries = new Retries(Timeouts.left(entries.getLast().endNanos()));
        return retries.call(() -> pendingCount() == 0
                ? List.of()
                : encoder.request(
                        entries.getFirst().topic(),
                        entries.stream().map(Entry::members).toList()));
    }

    private void append(Entry entry, ConvertedRecord result) {
        try {
            accumulator.append(
                    entry.topic(), entry.partition(), RecordEncoder.encoded(entry.topic(), entry.record(), result));
        } catch (RuntimeException | Error e) {
            fail(entry, notSent(e));
            return;
        }
        release(entry);
        settle();
    }

    private void fail(Entry entry, JofkaException why) {
        release(entry);
        failures.add(1, _ -> entry.record().callback().failed(why), this::settle);
    }

    private static JofkaException notSent(Throwable why) {
        return why instanceof JofkaException known && !known.isOutcomeUnknown()
                ? known
                : new UnreachableException("The record was not sent. " + why.getMessage(), why);
    }

    /** Takes the record if it is the first that waits. It is not if {@link #close} has taken it. */
    @SuppressWarnings("ReferenceEquality")
    private synchronized boolean takeFirst(Entry entry) {
        return waiting.peek() == entry && waiting.poll() != null;
    }

    private void release(Entry entry) {
        space.release(entry.heldBytes());
        pendingByTopic.computeIfPresent(entry.topic(), (_, count) -> count == 1 ? null : count - 1);
    }

    private synchronized void settle() {
        passed++;
        notifyAll();
    }

    /** Waits until all earlier records have reached the accumulator or failed; returns false after a timeout. */
    synchronized boolean flush(long endNanos) throws InterruptedException {
        long mark = added;
        while (passed < mark && endNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
        return passed >= mark;
    }

    synchronized long pendingCount() {
        return added - passed;
    }

    /** Rejects new records, and fails those that wait. */
    void close() {
        List<Entry> rest;
        synchronized (this) {
            isClosed = true;
            rest = List.copyOf(waiting);
            waiting.clear();
        }
        rest.forEach(entry -> fail(entry, new UnreachableException("The producer was closed.", null)));
    }
}
