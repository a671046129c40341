package io.jofka.sdk.consume;

import io.jofka.api.batch.LogRecord;
import io.jofka.api.model.FetchPosition;
import io.jofka.sdk.error.JofkaException;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The partitions assigned to a consumer, its position in each, and the batches fetched ahead. A pure state machine: it
 * neither fetches nor waits. Not thread-safe.
 */
final class FetchBuffer {
    private final int aheadBytes;
    private final long maxBytes;
    private final Map<PartitionName, Spot> spots = new LinkedHashMap<>();
    private final ArrayDeque<Spot> turns = new ArrayDeque<>();

    /**
     * @param aheadBytes a partition with fewer buffered bytes than this is fetched
     * @param maxBytes fetching pauses while more bytes than this are buffered for partitions that are not paused
     */
    FetchBuffer(int aheadBytes, long maxBytes) {
        this.aheadBytes = aheadBytes;
        this.maxBytes = maxBytes;
    }

    /** The state of one partition. */
    static final class Spot {
        private final PartitionName partition;
        private final Deque<FetchedBatches> chunks = new ArrayDeque<>();
        private long next;
        private long fetchFrom;
        private long restartOffset;
        private long bytes;
        private boolean isPaused;
        private boolean isFetching;
        /** Whether a transaction may still change the committed offset at which reading starts. */
        private boolean awaitsOffset;
        /** Whether the application has to seek before there is a position. */
        private boolean awaitsSeek;
        /** Incremented by every change that makes a fetch in progress obsolete. */
        private int version;

        /** The topic to which the position belongs; null until a fetch has told it. */
        private @Nullable UUID topicId;

        /** Whether the topic was created again, and the assignment has yet to learn that. */
        private boolean isRestarted;

        private long end = -1;
        private long highWatermark = Long.MAX_VALUE;
        /** When the fetch was sent that found the high watermark. */
        private Instant observed = Instant.EPOCH;

        private @Nullable JofkaException failure;
        /** Whether the partition is fetched again once the failure was thrown. */
        private boolean isFailurePassing;

        private Spot(PartitionName partition, long next) {
            this.partition = partition;
            moveTo(next);
        }

        private boolean isAtEnd() {
            return end >= 0 && fetchFrom >= end;
        }

        private void moveTo(long offset) {
            next = offset;
            awaitsOffset = false;
            awaitsSeek = false;
            clear();
            fail(null, false);
        }

        private void fail(@Nullable JofkaException why, boolean isPassing) {
            failure = why;
            isFailurePassing = isPassing;
        }

        private void clear() {
            fetchFrom = next;
            chunks.clear();
            bytes = 0;
            version++;
            isFetching = false;
        }
    }

    /** A fetch in progress. Every fetch must be ended by one of the methods that take an order. */
    record Order(Spot spot, int version, long offset, boolean isAtEnd) {
        PartitionName partition() {
            return spot.partition;
        }
    }

    Set<PartitionName> partitions() {
        return Set.copyOf(spots.keySet());
    }

    boolean has(PartitionName partition) {
        return spots.containsKey(partition);
    }

    /** The end of what could be returned at the last fetch; -1 before the first. */
    long end(PartitionName partition) {
        return spot(partition).end;
    }

    void add(PartitionName partition, long offset) {
        remove(partition);
        Spot spot = new Spot(partition, offset);
        spots.put(partition, spot);
        turns.addLast(spot);
    }

    void remove(PartitionName partition) {
        Spot spot = spots.remove(partition);
        if (spot != null) {
            turns.remove(spot);
            spot.version++;
        }
    }

    /** Offset of the next record to return. */
    long position(PartitionName partition) {
        return spot(partition).next;
    }

    void seek(PartitionName partition, long offset) {
        Spot spot = spot(partition);
        // a step back to records that were just returned stays in their topic
        spot.topicId = offset <= spot.next && spot.failure == null ? spot.topicId : null;
        spot.moveTo(offset);
    }

    /** The partition is not fetched until a seek, and has no position to commit. */
    void awaitOffset(PartitionName partition) {
        spot(partition).awaitsOffset = true;
    }

    Set<PartitionName> awaitingOffsets() {
        return spots.values().stream()
                .filter(spot -> spot.awaitsOffset)
                .map(spot -> spot.partition)
                .collect(Collectors.toSet());
    }

    /** A paused partition keeps its position and returns no records. */
    void pause(PartitionName partition, boolean paused) {
        spot(partition).isPaused = paused;
    }

    Set<PartitionName> paused() {
        return Set.copyOf(spots.values().stream()
                .filter(spot -> spot.isPaused)
                .map(spot -> spot.partition)
                .toList());
    }

    /** Number of records between the position and the end of what can be returned; -1 before the first fetch. */
    long lag(PartitionName partition) {
        Spot spot = spot(partition);
        return spot.end < 0 ? -1 : Math.max(0, spot.end - spot.next);
    }

    private Spot spot(PartitionName partition) {
        Spot spot = spots.get(partition);
        if (spot == null) {
            throw new IllegalStateException("Partition " + partition.partition() + " of topic '" + partition.topic()
                    + "' is not assigned to this consumer.");
        }
        return spot;
    }

    /** The position in each partition: the offset after the last record returned. */
    Map<PartitionName, Long> positions() {
        Map<PartitionName, Long> positions = new LinkedHashMap<>();
        spots.values().stream()
                .filter(spot -> !spot.awaitsOffset && !spot.awaitsSeek)
                .forEach(spot -> positions.put(spot.partition, spot.next));
        return positions;
    }

    /**
     * Starts a fetch for each partition that needs one. {@code possible} decides by the partition and whether it was
     * read to its end.
     */
    List<Order> orders(BiPredicate<PartitionName, Boolean> possible) {
        List<Order> orders = new ArrayList<>();
        // what a paused partition holds may stay until others were read
        long bytes = spots.values().stream()
                .filter(spot -> !spot.isPaused)
                .mapToLong(spot -> spot.bytes)
                .sum();
        if (bytes > maxBytes) {
            return orders;
        }
        for (Spot spot : spots.values()) {
            if (!spot.isFetching
                    && !spot.isPaused
                    && !spot.isRestarted
                    && !spot.awaitsOffset
                    && spot.failure == null
                    && spot.bytes < aheadBytes
                    && possible.test(spot.partition, spot.isAtEnd())) {
                spot.isFetching = true;
                orders.add(new Order(spot, spot.version, spot.fetchFrom, spot.isAtEnd()));
            }
        }
        return orders;
    }

    /** Whether the fetch still counts: the partition is still assigned, and its position was not changed. */
    boolean isCurrent(Order order) {
        return order.spot().version == order.version();
    }

    /**
     * Ends a fetch with its batches. Returns whether there are new records.
     *
     * @param end offset up to which records can be returned now
     */
    boolean fill(Order order, FetchedBatches chunk, long end) {
        Spot spot = order.spot();
        if (!isCurrent(order)) {
            return false;
        }
        spot.isFetching = false;
        spot.end = end;
        spot.fetchFrom = Math.max(spot.fetchFrom, chunk.nextOffset());
        if (chunk.sizeBytes() == 0) {
            if (spot.chunks.isEmpty()) {
                // there was nothing to return up to here, such as aborted records
                spot.next = Math.max(spot.next, chunk.nextOffset());
            }
            return false;
        }
        spot.chunks.addLast(chunk);
        spot.bytes += chunk.sizeBytes();
        return true;
    }

    /** Notes the high watermark that a fetch has found, which was sent at this time. */
    void observe(Order order, long highWatermark, Instant sent) {
        if (isCurrent(order)) {
            order.spot().highWatermark = highWatermark;
            order.spot().observed = sent;
        }
    }

    /** When the partition last had nothing beyond the position; empty if it has more. */
    Optional<Instant> caughtUpAt(PartitionName partition) {
        Spot spot = spot(partition);
        return spot.next >= spot.highWatermark ? Optional.of(spot.observed) : Optional.empty();
    }

    /** Notes the topic that a fetch has found. Returns whether the position belongs to an earlier topic of that name. */
    boolean changesTopic(Order order, UUID topicId) {
        if (!isCurrent(order)) {
            return false;
        }
        UUID before = order.spot().topicId;
        order.spot().topicId = before == null ? topicId : before;
        return before != null && !before.equals(topicId);
    }

    /** Ends a fetch that has found another topic. The position stays in the earlier one until {@link #takeRestarted}. */
    void restart(Order order, long offset) {
        order.spot().clear();
        order.spot().isRestarted = true;
        order.spot().restartOffset = offset;
    }

    /** Lets the partitions of topics that were created again continue at their start, and returns them. */
    Set<PartitionName> takeRestarted() {
        Set<PartitionName> restarted = new HashSet<>();
        for (Spot spot : spots.values()) {
            if (spot.isRestarted) {
                spot.isRestarted = false;
                spot.topicId = null;
                spot.moveTo(spot.restartOffset);
                restarted.add(spot.partition);
            }
        }
        return restarted;
    }

    /** Names the topics that were read, so that these offsets are never committed in later ones. */
    List<FetchPosition> withTopicIds(Map<PartitionName, Long> offsets) {
        List<FetchPosition> all = new ArrayList<>();
        offsets.forEach((partition, offset) -> {
            Spot spot = spots.get(partition);
            all.add(new FetchPosition(
                    partition.topic(),
                    partition.partition(),
                    offset,
                    spot == null || spot.topicId == null ? null : spot.topicId.toString()));
        });
        return all;
    }

    /** Ends a fetch without a result. */
    void giveUp(Order order) {
        if (isCurrent(order)) {
            order.spot().isFetching = false;
        }
    }

    /** Ends a fetch with an error that {@link #take} throws. The partition is not fetched again until a seek. */
    void fail(Order order, JofkaException why) {
        fail(order, why, false);
    }

    private void fail(Order order, JofkaException why, boolean isPassing) {
        if (isCurrent(order)) {
            order.spot().isFetching = false;
            order.spot().fail(why, isPassing);
        }
    }

    /** Ends a fetch with an error that {@link #take} throws once. Then the partition is fetched again. */
    void failOnce(Order order, JofkaException why) {
        fail(order, why, true);
    }

    /** Makes {@link #take} throw this error. The partition is not fetched until a seek, and has no position to commit. */
    void refuse(PartitionName partition, JofkaException why) {
        spot(partition).awaitsSeek = true;
        spot(partition).fail(why, false);
    }

    /** Ends a fetch whose offset is not in the log; reading continues at another offset. */
    void moveTo(Order order, long offset) {
        if (isCurrent(order)) {
            order.spot().moveTo(offset);
        }
    }

    /**
     * Returns up to {@code max} records and advances the positions. Partitions take turns; the records of each are in
     * order.
     *
     * @throws JofkaException if a partition cannot be read any further and there are no other records to return
     */
    List<FetchedRecord> take(int max) {
        List<FetchedRecord> records = new ArrayList<>(Math.min(max, 512));
        try {
            return take(max, records);
        } catch (Error e) {
            untake(records);
            throw e;
        }
    }

    /** Moves the positions back before records that nobody has got, so that no commit passes them. */
    void untake(List<FetchedRecord> records) {
        for (int i = records.size() - 1; i >= 0; i--) {
            spot(records.get(i).partition()).moveTo(records.get(i).record().offset());
        }
    }

    private List<FetchedRecord> take(int max, List<FetchedRecord> records) {
        Spot failed = null;
        for (int turn = turns.size(); turn > 0 && records.size() < max; turn--) {
            Spot spot = turns.removeFirst();
            turns.addLast(spot);
            if (!spot.isPaused) {
                try {
                    take(spot, max, records);
                } catch (JofkaException damaged) {
                    spot.clear();
                    spot.fail(damaged, false);
                } catch (Error e) {
                    // the batch is read in part
                    spot.clear();
                    throw e;
                }
                failed = failed == null && spot.chunks.isEmpty() && spot.failure != null ? spot : failed;
            }
        }
        if (records.isEmpty() && failed != null && failed.failure != null) {
            JofkaException why = failed.failure;
            if (failed.isFailurePassing) {
                failed.fail(null, false);
            }
            throw why;
        }
        return records;
    }

    private static void take(Spot spot, int max, List<FetchedRecord> records) {
        while (records.size() < max && !spot.chunks.isEmpty()) {
            FetchedBatches chunk = spot.chunks.getFirst();
            LogRecord record = chunk.next(spot.next);
            if (record == null) {
                spot.chunks.removeFirst();
                spot.bytes -= chunk.sizeBytes();
                spot.next = Math.max(spot.next, chunk.nextOffset());
            } else {
                records.add(new FetchedRecord(spot.partition, record));
                spot.next = record.offset() + 1;
            }
        }
    }
}
