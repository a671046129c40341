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
    private final Map<PartitionName, PartitionState> states = new LinkedHashMap<>();
    private final ArrayDeque<PartitionState> roundRobin = new ArrayDeque<>();

    /**
     * @param aheadBytes a partition with fewer buffered bytes than this is fetched
     * @param maxBytes fetching pauses while more bytes than this are buffered for partitions that are not paused
     */
    FetchBuffer(int aheadBytes, long maxBytes) {
        this.aheadBytes = aheadBytes;
        this.maxBytes = maxBytes;
    }

    /** The state of one partition. */
    static final class PartitionState {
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
        private boolean isTopicRecreated;

        private long end = -1;
        private long highWatermark = Long.MAX_VALUE;
        /** When the fetch was sent that found the high watermark. */
        private Instant observed = Instant.EPOCH;

        private @Nullable JofkaException failure;
        /** Whether the partition is fetched again once the failure was thrown. */
        private boolean isFailureTransient;

        private PartitionState(PartitionName partition, long next) {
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
            isFailureTransient = isPassing;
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
    record InFlightFetch(PartitionState state, int version, long offset, boolean isAtEnd) {
        PartitionName partition() {
            return state.partition;
        }
    }

    Set<PartitionName> partitions() {
        return Set.copyOf(states.keySet());
    }

    boolean has(PartitionName partition) {
        return states.containsKey(partition);
    }

    /** The end of what could be returned at the last fetch; -1 before the first. */
    long end(PartitionName partition) {
        return stateOf(partition).end;
    }

    void add(PartitionName partition, long offset) {
        remove(partition);
        PartitionState state = new PartitionState(partition, offset);
        states.put(partition, state);
        roundRobin.addLast(state);
    }

    void remove(PartitionName partition) {
        PartitionState state = states.remove(partition);
        if (state != null) {
            roundRobin.remove(state);
            state.version++;
        }
    }

    /** Offset of the next record to return. */
    long position(PartitionName partition) {
        return stateOf(partition).next;
    }

    void seek(PartitionName partition, long offset) {
        PartitionState state = stateOf(partition);
        // a step back to records that were just returned stays in their topic
        state.topicId = offset <= state.next && state.failure == null ? state.topicId : null;
        state.moveTo(offset);
    }

    /** The partition is not fetched until a seek, and has no position to commit. */
    void awaitOffset(PartitionName partition) {
        stateOf(partition).awaitsOffset = true;
    }

    Set<PartitionName> awaitingOffsets() {
        return states.values().stream()
                .filter(state -> state.awaitsOffset)
                .map(state -> state.partition)
                .collect(Collectors.toSet());
    }

    /** A paused partition keeps its position and returns no records. */
    void pause(PartitionName partition, boolean paused) {
        stateOf(partition).isPaused = paused;
    }

    Set<PartitionName> paused() {
        return Set.copyOf(states.values().stream()
                .filter(state -> state.isPaused)
                .map(state -> state.partition)
                .toList());
    }

    /** Number of records between the position and the end of what can be returned; -1 before the first fetch. */
    long lag(PartitionName partition) {
        PartitionState state = stateOf(partition);
        return state.end < 0 ? -1 : Math.max(0, state.end - state.next);
    }

    private PartitionState stateOf(PartitionName partition) {
        PartitionState state = states.get(partition);
        if (state == null) {
            throw new IllegalStateException("Partition " + partition.partition() + " of topic '" + partition.topic()
                    + "' is not assigned to this consumer.");
        }
        return state;
    }

    /** The position in each partition: the offset after the last record returned. */
    Map<PartitionName, Long> positions() {
        Map<PartitionName, Long> positions = new LinkedHashMap<>();
        states.values().stream()
                .filter(state -> !state.awaitsOffset && !state.awaitsSeek)
                .forEach(state -> positions.put(state.partition, state.next));
        return positions;
    }

    /**
     * Starts a fetch for each partition that needs one. {@code possible} decides by the partition and whether it was
     * read to its end.
     */
    List<InFlightFetch> beginFetches(BiPredicate<PartitionName, Boolean> possible) {
        List<InFlightFetch> fetches = new ArrayList<>();
        // what a paused partition holds may stay until others were read
        long bytes = states.values().stream()
                .filter(state -> !state.isPaused)
                .mapToLong(state -> state.bytes)
                .sum();
        if (bytes > maxBytes) {
            return fetches;
        }
        for (PartitionState state : states.values()) {
            if (!state.isFetching
                    && !state.isPaused
                    && !state.isTopicRecreated
                    && !state.awaitsOffset
                    && state.failure == null
                    && state.bytes < aheadBytes
                    && possible.test(state.partition, state.isAtEnd())) {
                state.isFetching = true;
                fetches.add(new InFlightFetch(state, state.version, state.fetchFrom, state.isAtEnd()));
            }
        }
        return fetches;
    }

    /** Whether the fetch still counts: the partition is still assigned, and its position was not changed. */
    boolean isCurrent(InFlightFetch fetch) {
        return fetch.state().version == fetch.version();
    }

    /**
     * Ends a fetch with its batches. Returns whether there are new records.
     *
     * @param end offset up to which records can be returned now
     */
    boolean fill(InFlightFetch fetch, FetchedBatches chunk, long end) {
        PartitionState state = fetch.state();
        if (!isCurrent(fetch)) {
            return false;
        }
        state.isFetching = false;
        state.end = end;
        state.fetchFrom = Math.max(state.fetchFrom, chunk.nextOffset());
        if (chunk.sizeBytes() == 0) {
            if (state.chunks.isEmpty()) {
                // there was nothing to return up to here, such as aborted records
                state.next = Math.max(state.next, chunk.nextOffset());
            }
            return false;
        }
        state.chunks.addLast(chunk);
        state.bytes += chunk.sizeBytes();
        return true;
    }

    /** Notes the high watermark that a fetch has found, which was sent at this time. */
    void updateHighWatermark(InFlightFetch fetch, long highWatermark, Instant sent) {
        if (isCurrent(fetch)) {
            fetch.state().highWatermark = highWatermark;
            fetch.state().observed = sent;
        }
    }

    /** When the partition last had nothing beyond the position; empty if it has more. */
    Optional<Instant> caughtUpAt(PartitionName partition) {
        PartitionState state = stateOf(partition);
        return state.next >= state.highWatermark ? Optional.of(state.observed) : Optional.empty();
    }

    /** Notes the topic that a fetch has found. Returns whether the position belongs to an earlier topic of that name. */
    boolean changesTopic(InFlightFetch fetch, UUID topicId) {
        if (!isCurrent(fetch)) {
            return false;
        }
        UUID before = fetch.state().topicId;
        fetch.state().topicId = before == null ? topicId : before;
        return before != null && !before.equals(topicId);
    }

    /** Ends a fetch that has found another topic. The position stays in the earlier one until {@link #takeRecreated}. */
    void restart(InFlightFetch fetch, long offset) {
        fetch.state().clear();
        fetch.state().isTopicRecreated = true;
        fetch.state().restartOffset = offset;
    }

    /** Lets the partitions of topics that were created again continue at their start, and returns them. */
    Set<PartitionName> takeRecreated() {
        Set<PartitionName> restarted = new HashSet<>();
        for (PartitionState state : states.values()) {
            if (state.isTopicRecreated) {
                state.isTopicRecreated = false;
                state.topicId = null;
                state.moveTo(state.restartOffset);
                restarted.add(state.partition);
            }
        }
        return restarted;
    }

    /** Names the topics that were read, so that these offsets are never committed in later ones. */
    List<FetchPosition> withTopicIds(Map<PartitionName, Long> offsets) {
        List<FetchPosition> all = new ArrayList<>();
        offsets.forEach((partition, offset) -> {
            PartitionState state = states.get(partition);
            all.add(new FetchPosition(
                    partition.topic(),
                    partition.partition(),
                    offset,
                    state == null || state.topicId == null ? null : state.topicId.toString()));
        });
        return all;
    }

    /** Ends a fetch without a result. */
    void cancelFetch(InFlightFetch fetch) {
        if (isCurrent(fetch)) {
            fetch.state().isFetching = false;
        }
    }

    /** Ends a fetch with an error that {@link #take} throws. The partition is not fetched again until a seek. */
    void fail(InFlightFetch fetch, JofkaException why) {
        fail(fetch, why, false);
    }

    private void fail(InFlightFetch fetch, JofkaException why, boolean isPassing) {
        if (isCurrent(fetch)) {
            fetch.state().isFetching = false;
            fetch.state().fail(why, isPassing);
        }
    }

    /** Ends a fetch with an error that {@link #take} throws once. Then the partition is fetched again. */
    void failOnce(InFlightFetch fetch, JofkaException why) {
        fail(fetch, why, true);
    }

    /** Makes {@link #take} throw this error. The partition is not fetched until a seek, and has no position to commit. */
    void reject(PartitionName partition, JofkaException why) {
        stateOf(partition).awaitsSeek = true;
        stateOf(partition).fail(why, false);
    }

    /** Ends a fetch whose offset is not in the log; reading continues at another offset. */
    void moveTo(InFlightFetch fetch, long offset) {
        if (isCurrent(fetch)) {
            fetch.state().moveTo(offset);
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
            rewind(records);
            throw e;
        }
    }

    /** Moves the positions back before records that nobody has got, so that no commit passes them. */
    void rewind(List<FetchedRecord> records) {
        for (int i = records.size() - 1; i >= 0; i--) {
            stateOf(records.get(i).partition()).moveTo(records.get(i).record().offset());
        }
    }

    private List<FetchedRecord> take(int max, List<FetchedRecord> records) {
        PartitionState failed = null;
        for (int turn = roundRobin.size(); turn > 0 && records.size() < max; turn--) {
            PartitionState state = roundRobin.removeFirst();
            roundRobin.addLast(state);
            if (!state.isPaused) {
                try {
                    take(state, max, records);
                } catch (JofkaException damaged) {
                    state.clear();
                    state.fail(damaged, false);
                } catch (Error e) {
                    // the batch is read in part
                    state.clear();
                    throw e;
                }
                failed = failed == null && state.chunks.isEmpty() && state.failure != null ? state : failed;
            }
        }
        if (records.isEmpty() && failed != null && failed.failure != null) {
            JofkaException why = failed.failure;
            if (failed.isFailureTransient) {
                failed.fail(null, false);
            }
            throw why;
        }
        return records;
    }

    private static void take(PartitionState state, int max, List<FetchedRecord> records) {
        while (records.size() < max && !state.chunks.isEmpty()) {
            FetchedBatches chunk = state.chunks.getFirst();
            LogRecord record = chunk.next(state.next);
            if (record == null) {
                state.chunks.removeFirst();
                state.bytes -= chunk.sizeBytes();
                state.next = Math.max(state.next, chunk.nextOffset());
            } else {
                records.add(new FetchedRecord(state.partition, record));
                state.next = record.offset() + 1;
            }
        }
    }
}
