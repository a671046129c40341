package io.jofka.sdk.consume;

import io.jofka.api.model.FetchPosition;
import io.jofka.sdk.error.JofkaException;
import io.jofka.sdk.runtime.RateLimitedLog;
import io.jofka.sdk.runtime.Threads;
import io.jofka.sdk.runtime.Timeouts;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code poll}: commits the records from earlier polls, updates the assignment and reads. For one thread,
 * except for {@link #wakeUp} and {@link #beginClose}. Commits are sent one after the other, in order, so that an older one never overwrites a
 * newer one. Only a later poll, a commit or a seek confirms records: a consumer may be closed because handling them has failed.
 */
public final class Poller implements AutoCloseable {
    private static final Executor COMMIT_THREAD = Threads.platformExecutor("jofka-commit");
    private static final long RETRY_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final Fetcher fetcher;
    private final Optional<Duration> autoCommit;
    private final ObjIntConsumer<PartitionName> onRead;
    private final Consumer<Map<PartitionName, Long>> onCommit;
    private final Map<PartitionName, Long> committed = new ConcurrentHashMap<>();
    private final UnconfirmedRecords unconfirmed = new UnconfirmedRecords();

    /** In each partition, the first offset of the last poll that no commit or seek has confirmed. */
    private final Map<PartitionName, Long> lastPoll = new HashMap<>();

    private final RateLimitedLog outages = new RateLimitedLog();
    private final RateLimitedLog failedCommits = new RateLimitedLog();

    private volatile boolean isWoken;
    /** While the partitions are given up, also commits of the application leave out the last poll. */
    private boolean isLeaving;

    private @Nullable PartitionAssignment source;
    private long committedNanos = System.nanoTime();
    private CompletableFuture<Void> commits = CompletableFuture.completedFuture(null);
    private volatile boolean isClosed;

    /**
     * @param onRead is called with the number of records that a poll returns from a partition
     * @param onCommit is called with offsets that were committed
     */
    public Poller(
            Fetcher fetcher,
            Optional<Duration> autoCommit,
            ObjIntConsumer<PartitionName> onRead,
            Consumer<Map<PartitionName, Long>> onCommit) {
        this.onRead = onRead;
        this.fetcher = fetcher;
        this.autoCommit = autoCommit;
        this.onCommit = onCommit;
    }

    /** Releases the current partitions and switches to another assignment. */
    public void setAssignment(Function<Poller, PartitionAssignment> other) {
        checkOpen();
        leave();
        source = other.apply(this);
    }

    /** Like {@link #setAssignment}, but loads the partitions immediately, so that the caller can seek in them. */
    public void setAndLoadAssignment(Function<Poller, PartitionAssignment> other) {
        setAssignment(other);
        PartitionAssignment now = source;
        if (now != null) {
            now.prepare();
        }
    }

    /** Wraps a listener so that, with auto-commit, revoked partitions are committed after it returns. */
    public AssignmentListener withCommitOnRevoke(AssignmentListener listener) {
        return new AssignmentListener() {
            @Override
            public void assigned(Set<PartitionName> partitions) {
                listener.assigned(partitions);
            }

            @Override
            public void revoked(Set<PartitionName> partitions) {
                listener.revoked(partitions);
                if (autoCommit.isPresent()) {
                    Map<PartitionName, Long> positions = uncommitted();
                    positions.keySet().retainAll(partitions);
                    tryCommit(positions);
                }
                forget(partitions);
            }

            @Override
            public void lost(Set<PartitionName> partitions) {
                forget(partitions);
                listener.lost(partitions);
            }
        };
    }

    /** Returns up to {@code max} records; empty after a timeout or {@link #wakeUp}. */
    public List<FetchedRecord> poll(int max, Duration longest) {
        checkOpen();
        PartitionAssignment from = source;
        if (from == null) {
            throw new IllegalStateException("The consumer has no subscription and no assignment.");
        }
        if (Thread.currentThread().isInterrupted()) {
            // the interrupt may have cut the handling of the last records short
            throw interrupted();
        }
        unconfirmed.onPoll();
        lastPoll.clear();
        long end = Timeouts.endNanos(longest);
        if (autoCommit.isPresent()
                && commits.isDone()
                && System.nanoTime() - committedNanos >= autoCommit.get().toNanos()) {
            committedNanos = System.nanoTime();
            commitAsync(uncommitted()).exceptionally(this::logFailure);
        }
        try {
            do {
                List<FetchedRecord> records = next(from, max, end);
                if (!records.isEmpty()) {
                    try {
                        noteReturned(records);
                    } catch (RuntimeException | Error e) {
                        fetcher.rewind(records);
                        throw e;
                    }
                    return records;
                }
            } while (!isWoken && !isClosed && (end - System.nanoTime() > 0 || from.isJoining()));
            isWoken = false;
            return List.of();
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private List<FetchedRecord> next(PartitionAssignment from, int max, long endNanos) throws InterruptedException {
        boolean isReady;
        try {
            isReady = from.prepare();
        } catch (JofkaException failure) {
            if (!failure.isTransient()) {
                throw failure;
            }
            pauseAfter(failure, endNanos);
            return List.of();
        }
        if (isReady) {
            return fetcher.poll(max, from.waitUntil(endNanos));
        }
        fetcher.awaitWakeUp(from.waitUntil(endNanos));
        return List.of();
    }

    /** Warns of a transient failure, and pauses briefly, at most until {@code endNanos}. */
    public void pauseAfter(JofkaException failure, long endNanos) {
        outages.warn("A consumer cannot continue yet; retrying. " + failure.getMessage());
        long now = System.nanoTime();
        try {
            fetcher.awaitWakeUp(now + Math.min(RETRY_PAUSE_NANOS, endNanos - now));
        } catch (InterruptedException e) {
            throw interrupted();
        }
    }

    private static CancellationException interrupted() {
        Thread.currentThread().interrupt();
        return new CancellationException("interrupted while polling");
    }

    @SuppressWarnings("ReferenceEquality")
    private void noteReturned(List<FetchedRecord> records) {
        int from = 0;
        for (int i = 1; i <= records.size(); i++) {
            FetchedRecord first = records.get(from);
            // the records of a partition follow each other, and share the object of its name
            if (i == records.size() || records.get(i).partition() != first.partition()) {
                lastPoll.putIfAbsent(first.partition(), first.record().offset());
                onRead.accept(first.partition(), i - from);
                from = i;
            }
        }
        if (autoCommit.isEmpty()) {
            unconfirmed.onRecordsReturned(lastPoll);
        }
    }

    public void wakeUp() {
        isWoken = true;
        fetcher.wakeUp();
    }

    /** The offsets to commit now: in each partition the one after the last record returned, unless the consumer is leaving. */
    public Map<PartitionName, Long> positions() {
        Map<PartitionName, Long> positions = fetcher.positions();
        if (isLeaving) {
            lastPoll.forEach((partition, first) -> positions.computeIfPresent(partition, (same, at) -> first));
        }
        return positions;
    }

    private void forget(Set<PartitionName> partitions) {
        fetcher.positions().forEach((partition, position) -> {
            if (partitions.contains(partition) && position.equals(committed.get(partition))) {
                unconfirmed.confirm(partition, position, false);
            }
        });
        committed.keySet().removeAll(partitions);
        unconfirmed.lose(partitions);
    }

    /** Continues at these offsets. */
    public void seek(Map<PartitionName, Long> offsets) {
        fetcher.seek(offsets);
        lastPoll.keySet().removeAll(offsets.keySet());
        offsets.forEach((partition, offset) -> {
            Long done = committed.remove(partition);
            if (done != null) {
                unconfirmed.skipTo(partition, done);
            }
            unconfirmed.seek(partition, offset);
        });
    }

    /** Without auto-commit: the position in each partition that has returned records since the last commit. */
    public Map<PartitionName, Long> unconfirmedPositions() {
        Map<PartitionName, Long> positions = new HashMap<>(fetcher.positions());
        positions.keySet().retainAll(unconfirmed.partitions());
        return positions;
    }

    public UnconfirmedRecords unconfirmed() {
        return unconfirmed;
    }

    /** Commits offsets as part of a transaction, which takes the body of the request. */
    public void commit(Map<PartitionName, Long> offsets, Consumer<Map<String, Object>> transaction) {
        PartitionAssignment to = source;
        if (to == null) {
            throw new IllegalStateException("The consumer has no subscription and no assignment.");
        }
        to.commit(fetcher.withBuffer(buffer -> buffer.withTopicIds(offsets)), transaction);
    }

    /** The transaction with these offsets was committed. */
    public void confirm(Map<PartitionName, Long> offsets) {
        offsets.forEach((partition, offset) -> {
            committed.put(partition, offset);
            lastPoll.replace(partition, offset);
            unconfirmed.confirm(
                    partition,
                    offset,
                    fetcher.partitions().contains(partition) && fetcher.position(partition) > offset);
        });
        onCommit.accept(offsets);
    }

    /** Returns all records again that are not committed. */
    public void rewind() {
        committed.forEach(unconfirmed::skipTo);
        Map<PartitionName, Long> starts = unconfirmed.rewind();
        starts.keySet().retainAll(fetcher.partitions());
        fetcher.seek(starts);
    }

    private Map<PartitionName, Long> uncommitted() {
        Map<PartitionName, Long> positions = positions();
        positions.entrySet().removeIf(at -> at.getValue().equals(committed.get(at.getKey())));
        return positions;
    }

    public void commit(Map<PartitionName, Long> offsets) {
        try {
            commitAsync(offsets).join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof JofkaException known ? known : e;
        }
    }

    /** Commits in another thread. */
    public CompletableFuture<Void> commitAsync(Map<PartitionName, Long> offsets) {
        PartitionAssignment to = source;
        if (to == null) {
            throw new IllegalStateException("The consumer has no subscription and no assignment.");
        }
        Map<PartitionName, Long> copy = Map.copyOf(offsets);
        copy.forEach(lastPoll::replace);
        List<FetchPosition> positions = fetcher.withBuffer(buffer -> buffer.withTopicIds(copy));
        CompletableFuture<Void> next = commits.handle((done, failed) -> failed)
                .thenAcceptAsync(
                        before -> {
                            to.commit(positions);
                            committed.putAll(copy);
                            onCommit.accept(copy);
                        },
                        COMMIT_THREAD);
        commits = next;
        return next;
    }

    /** Commits, and only warns if that fails. */
    public void tryCommit(Map<PartitionName, Long> offsets) {
        if (offsets.isEmpty()) {
            return;
        }
        try {
            commit(offsets);
        } catch (JofkaException e) {
            logFailure(e);
        } catch (CompletionException e) {
            if (!(e.getCause() instanceof IllegalStateException)) {
                throw e;
            }
            // the client was closed first
            logFailure(e);
        }
    }

    /** Logs a failed commit. Whichever consumer gets the partition next reads the records again. */
    public @Nullable Void logFailure(Throwable why) {
        Throwable cause = why instanceof CompletionException && why.getCause() != null ? why.getCause() : why;
        failedCommits.warn("Offsets were not committed, so records may be read again. " + cause.getMessage());
        return null;
    }

    private void leave() {
        PartitionAssignment from = source;
        if (from != null && !isLeaving) {
            isLeaving = true;
            // an interrupt would cut the requests short
            boolean isInterrupted = Thread.interrupted();
            if (autoCommit.isPresent()) {
                Map<PartitionName, Long> positions = uncommitted();
                tryCommit(positions);
                // once only, so that a cluster that does not answer delays the end by one deadline
                committed.putAll(positions);
            }
            try {
                from.close();
            } finally {
                forget(fetcher.partitions());
                fetcher.clear();
                committed.clear();
                lastPoll.clear();
                source = null;
                isLeaving = false;
                if (isInterrupted) {
                    Thread.currentThread().interrupt();
                }
            }
        }
    }

    private void checkOpen() {
        if (isClosed) {
            throw new IllegalStateException("The consumer is closed.");
        }
    }

    /** Ends a poll that is in progress, and rejects further ones. */
    public void beginClose() {
        isClosed = true;
        wakeUp();
    }

    @Override
    public void close() {
        isClosed = true;
        try {
            leave();
        } finally {
            fetcher.close();
        }
    }
}
