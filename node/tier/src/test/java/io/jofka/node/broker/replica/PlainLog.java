package io.jofka.node.broker.replica;

import io.jofka.api.batch.LogRecord;
import io.jofka.node.storage.Log.TimestampedOffset;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The model of a partition: every batch that was ever committed, without tiers, indexes or snapshots. */
final class PlainLog {
    private final TreeMap<Long, PlainBatch> batches = new TreeMap<>();
    private final TreeMap<Long, TimestampedOffset> records = new TreeMap<>();
    /** The size of the log up to the end of each batch, by that end. */
    private final TreeMap<Long, Long> sizes = new TreeMap<>(Map.of(0L, 0L));

    private long end;

    long end() {
        return end;
    }

    long bytesBelow(long offset) {
        return sizes.floorEntry(offset).getValue();
    }

    void add(PlainBatch batch) {
        batches.put(batch.base(), batch);
        sizes.put(batch.end(), bytesBelow(end) + batch.header().sizeBytes());
        for (LogRecord record : batch.records()) {
            records.put(
                    record.offset(),
                    new TimestampedOffset(
                            record.offset(),
                            record.timestampMs(),
                            batch.header().leaderEpoch()));
        }
        end = batch.end();
    }

    /** Only for unclean elections. */
    void truncate(long offset) {
        batches.values().removeIf(batch -> batch.end() > offset);
        records.tailMap(offset).clear();
        sizes.tailMap(offset, false).clear();
        end = offset;
    }

    boolean contains(PlainBatch batch) {
        return batch.equals(batches.get(batch.base()));
    }

    Optional<PlainBatch> at(long offset) {
        return Optional.ofNullable(batches.floorEntry(offset))
                .map(Map.Entry::getValue)
                .filter(batch -> batch.end() > offset);
    }

    /** Starts with the batch that contains the offset. */
    Collection<PlainBatch> from(long offset) {
        return batches.tailMap(at(offset).map(PlainBatch::base).orElse(offset)).values();
    }

    Optional<PlainBatch> lastOf(long producer) {
        for (PlainBatch batch : batches.descendingMap().values()) {
            if (batch.producer() == producer && !batch.header().isControl()) {
                return Optional.of(batch);
            }
        }
        return Optional.empty();
    }

    /** The marker that ends the transaction of a batch; empty while it is open. */
    Optional<PlainBatch> markerOf(PlainBatch data) {
        for (PlainBatch batch : from(data.end())) {
            if (batch.producer() == data.producer() && batch.header().isControl()) {
                return Optional.of(batch);
            }
        }
        return Optional.empty();
    }

    boolean isOpen(PlainBatch batch) {
        return batch.isTransactionalData() && markerOf(batch).isEmpty();
    }

    Collection<TimestampedOffset> records(long from, long to) {
        return records.subMap(from, Math.max(from, to)).values();
    }
}
