package io.jofka.tests.queues;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Finds deliveries after a confirmed accept by their delivery counts. The time at which a worker sees a record proves
 * nothing, since the queue may have handed it out long before. Thread-safe.
 */
final class Deliveries {
    private record Delivery(String value, String worker, int count) {}

    /**
     * The first confirmed accept of a record.
     *
     * @param number how many other records had one before
     * @param lastCount count of the delivery that has finished the record
     */
    private record Accept(int number, int lastCount) {}

    private final List<Delivery> deliveries = new ArrayList<>();
    private final Map<String, Integer> highestSuccessfulCounts = new HashMap<>();
    private final Map<String, Accept> accepts = new HashMap<>();

    /** Must be called before the worker acknowledges the delivery. */
    synchronized void add(String value, String worker, int count, boolean succeeds) {
        deliveries.add(new Delivery(value, worker, count));
        if (succeeds) {
            highestSuccessfulCounts.merge(value, count, Math::max);
        }
    }

    /** An accept is confirmed for the last delivery, or if another worker has finished the record with a later one. */
    synchronized void accepted(String value) {
        accepts.putIfAbsent(value, new Accept(accepts.size(), highestSuccessfulCounts.getOrDefault(value, 0)));
    }

    /** Declares that the accept of a record has finished this delivery. */
    synchronized void allow(String value, int count) {
        accepts.computeIfPresent(value, (_, first) -> new Accept(first.number(), Math.max(first.lastCount(), count)));
    }

    /** Number of records with a confirmed accept. */
    synchronized int accepts() {
        return accepts.size();
    }

    /** Whether the accept of a record was already confirmed when {@link #accepts} returned this number. */
    synchronized boolean isAmongFirstAccepts(String value, int number) {
        Accept accept = accepts.get(value);
        return accept != null && accept.number() < number;
    }

    /** Describes the deliveries that followed the one that has finished their record. */
    synchronized List<String> afterAccept() {
        List<String> found = new ArrayList<>();
        for (Delivery delivery : deliveries) {
            Accept accept = accepts.get(delivery.value());
            if (accept != null && delivery.count() > accept.lastCount()) {
                found.add(delivery + " after the accept of delivery " + accept.lastCount());
            }
        }
        return found;
    }
}
