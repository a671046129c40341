package io.jofka.tests.sdk;

import io.jofka.sdk.ConsumerRecord;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Which numbered record was acknowledged at and read from which offset. A record that a group gives twice has the same offset;
 * one that was stored twice has two. Thread-safe.
 */
final class Ledger {
    private static final long NOWHERE = -1;

    private final int keys;
    private final AtomicLongArray acknowledged;
    private final AtomicLongArray read;
    private final AtomicInteger seen = new AtomicInteger();
    private final AtomicInteger again = new AtomicInteger();
    private final List<String> wrong = new ArrayList<>();
    private int records;
    private int highest;

    /** Record {@code n} has the key {@code n % keys}, so that the numbers of a key rise. */
    Ledger(int records, int keys) {
        this.keys = keys;
        this.records = records;
        this.acknowledged = new AtomicLongArray(records);
        this.read = new AtomicLongArray(records);
        for (int i = 0; i < records; i++) {
            acknowledged.set(i, NOWHERE);
            read.set(i, NOWHERE);
        }
    }

    synchronized int records() {
        return records;
    }

    /** Whether the record with this number is to be sent. */
    synchronized boolean admit(int number) {
        if (number >= records) {
            return false;
        }
        highest = Math.max(highest, number);
        return true;
    }

    /** Lowers the number of records as far as those that were admitted allow. */
    synchronized void shortenTo(int wanted) {
        records = Math.max(wanted, highest + 1);
    }

    String key(int number) {
        return "key-" + number % keys;
    }

    void acknowledged(int number, long offset) {
        acknowledged.set(number, offset);
    }

    void read(ConsumerRecord<String, String> record) {
        int number = Integer.parseInt(String.valueOf(record.value()));
        if (read.compareAndSet(number, NOWHERE, record.offset())) {
            seen.incrementAndGet();
        } else if (read.get(number) == record.offset()) {
            again.incrementAndGet();
        } else {
            complain(number + " is stored at " + read.get(number) + " and at " + record.offset());
        }
    }

    void complain(String what) {
        synchronized (wrong) {
            wrong.add(what);
        }
    }

    /** Whether something has failed, so that waiting for the rest is of no use. */
    boolean isSpoilt() {
        synchronized (wrong) {
            return !wrong.isEmpty();
        }
    }

    /** Different records that were read. */
    int seen() {
        return seen.get();
    }

    /** Records that the group gave more than once, as it may after a member was lost. */
    int again() {
        return again.get();
    }

    /** Everything that must not be, at most a hundred of it. */
    List<String> faults() {
        List<String> faults = new ArrayList<>();
        synchronized (wrong) {
            faults.addAll(wrong);
        }
        for (int i = 0; i < records(); i++) {
            if (read.get(i) == NOWHERE) {
                faults.add(i + " is lost; it was acknowledged at " + acknowledged.get(i));
            } else if (acknowledged.get(i) != NOWHERE && acknowledged.get(i) != read.get(i)) {
                faults.add(i + " was acknowledged at " + acknowledged.get(i) + " and is at " + read.get(i));
            } else if (i >= keys && read.get(i) <= read.get(i - keys)) {
                faults.add(i + " stands before " + (i - keys) + ", which has the same key and was sent before");
            }
        }
        return faults.size() > 100 ? faults.subList(0, 100) : faults;
    }
}
