package io.jofka.sdk;

import io.jofka.sdk.consume.FetchedRecord;
import io.jofka.sdk.consume.PartitionName;
import java.util.AbstractList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The result of a poll, which notices a loop that ends early, by an exception or a {@code break}. The consumer neither
 * commits nor skips the records that such a loop has not reached. A list that the application copies, changes or uses
 * in another thread counts as read to its end, since its loop may still be running.
 */
final class PolledRecords<T> extends AbstractList<T> {
    private final List<T> records;
    private final List<FetchedRecord> sources;
    private final Thread pollingThread = Thread.currentThread();
    private final Set<PartitionName> sought = new HashSet<>();

    private volatile boolean isTracked = true;
    private boolean isIterated;
    private int reached;

    /** @param sources where each of the records is stored */
    PolledRecords(List<T> records, List<FetchedRecord> sources) {
        this.records = records;
        this.sources = sources;
    }

    /** The first offset in each partition that a loop has not reached. */
    Map<PartitionName, Long> unreached() {
        Map<PartitionName, Long> starts = new HashMap<>();
        if (isTracked && isIterated && reached > 0) {
            for (FetchedRecord source : sources.subList(reached, sources.size())) {
                starts.putIfAbsent(source.partition(), source.record().offset());
            }
            starts.keySet().removeAll(sought);
        }
        return starts;
    }

    /** The application has chosen where these partitions continue. */
    void sought(Set<PartitionName> partitions) {
        sought.addAll(partitions);
    }

    /** Counts all records as reached. */
    void stopTracking() {
        isTracked = false;
    }

    @Override
    public Iterator<T> iterator() {
        if (isInPollingThread()) {
            isIterated = true;
        }
        return super.iterator();
    }

    @Override
    public T get(int index) {
        T record = records.get(index);
        if (isInPollingThread()) {
            reached = Math.max(reached, index + 1);
        }
        return record;
    }

    private boolean isInPollingThread() {
        if (isTracked && !pollingThread.equals(Thread.currentThread())) {
            stopTracking();
        }
        return isTracked;
    }

    @Override
    public int size() {
        return records.size();
    }

    @Override
    public T set(int index, T record) {
        stopTracking();
        return records.set(index, record);
    }

    @Override
    public void add(int index, T record) {
        stopTracking();
        modCount++;
        records.add(index, record);
    }

    @Override
    public T remove(int index) {
        stopTracking();
        modCount++;
        return records.remove(index);
    }
}
