package io.jofka.sdk.consume;

import io.jofka.sdk.error.JofkaException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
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
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Implements {@code poll}: commits the records from earlier polls, updates the assignment and reads. For one thread,
 * except for {@link #wakeUp}. Commits are sent one after the other, in order, so that an older one never overwrites a
 * newer one.
 */
public final class Poller implements AutoCloseable {
    private static final Logger LOG = System.getLogger("io.jofka.sdk");
    private static final Executor COMMIT_THREAD =
            task -> Thread.ofVirtual().name("jofka-commit").start(task);

    private final Fetcher fetcher;
    private final Optional<Duration> autoCommit;
    private final Consumer<Map<PartitionName, Long>> onCommit;
    private final Map<PartitionName, Long> committed = new ConcurrentHashMap<>();
    private final UnconfirmedRecords unconfirmed = new UnconfirmedRecords();

    private volatile boolean isWoken;
    private @Nullable PartitionAssignment source;
    private long committedNanos = System.nanoTime();
    private CompletableFuture<Void> commits = CompletableFuture.completedFuture(null);
    private boolean isClosed;

    /** {@code onCommit} is called with offsets that were committed. */
    public Poller(Fetcher fetcher, Optional<Duration> autoCommit, Consumer<Map<PartitionName, Long>> onCommit) {
        this.fetcher = fetcher;
        this.autoCommit = autoCommit;
        this.onCommit = onCommit;
    }

    /** Releases the current partitions and switches to another assignment. */
    public void use(Function<Poller, PartitionAssignment> other) {
        checkOpen();
        leave();
        source = other.apply(this);
    }

    /** Like {@link #use}, but loads the partitions immediately, so that the caller can seek in them. */
    public void useNow(Function<Poller, PartitionAssignment> other) {
        use(other);
        PartitionAssignment now = source;
        if (now != null) {
            now.prepare();
        }
    }

    /** Wraps a listener so that, with auto-commit, revoked partitions are committed after it returns. */
    public AssignmentListener committing(AssignmentListener listener) {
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
        unconfirmed.polling();
        long end = System.nanoTime() + longest.toNanos();
        if (autoCommit.isPresent()
                && commits.isDone()
                && System.nanoTime() - committedNanos >= autoCommit.get().toNanos()) {
            committedNanos = System.nanoTime();
            commitAsync(uncommitted()).exceptionally(Poller::logFailure);
        }
        try {
            do {
                from.prepare();
                List<FetchedRecord> records = fetcher.poll(max, from.waitUntil(end));
                if (!records.isEmpty()) {
                    if (autoCommit.isEmpty()) {
                        unconfirmed.returned(records);
                    }
                    return records;
                }
            } while (!isWoken && end - System.nanoTime() > 0);
            isWoken = false;
            return List.of();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CancellationException("interrupted while polling");
        }
    }

    public void wakeUp() {
        isWoken = true;
        fetcher.wakeUp();
    }

    /** The offset after the last record returned from each partition. */
    public Map<PartitionName, Long> positions() {
        return fetcher.positions();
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
        to.commit(offsets, transaction);
    }

    /** The transaction with these offsets was committed. */
    public void confirm(Map<PartitionName, Long> offsets) {
        offsets.forEach((partition, offset) -> {
            committed.put(partition, offset);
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
        Map<PartitionName, Long> positions = new HashMap<>(fetcher.positions());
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
        CompletableFuture<Void> next = commits.handle((done, failed) -> failed)
                .thenAcceptAsync(
                        before -> {
                            to.commit(copy);
                            committed.putAll(copy);
                            onCommit.accept(copy);
                        },
                        COMMIT_THREAD);
        commits = next;
        return next;
    }

    private void tryCommit(Map<PartitionName, Long> offsets) {
        if (offsets.isEmpty()) {
            return;
        }
        try {
            commit(offsets);
        } catch (JofkaException e) {
            logFailure(e);
        }
    }

    /** Logs a failed commit. Whichever consumer gets the partition next reads the records again. */
    private static @Nullable Void logFailure(Throwable why) {
        LOG.log(Level.DEBUG, "Offsets were not committed: {0}", why.getMessage());
        return null;
    }

    private void leave() {
        PartitionAssignment from = source;
        if (from != null) {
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
                source = null;
            }
        }
    }

    private void checkOpen() {
        if (isClosed) {
            throw new IllegalStateException("The consumer is closed.");
        }
    }

    @Override
    public void close() {
        if (!isClosed) {
            isClosed = true;
            try {
                leave();
            } finally {
                fetcher.close();
            }
        }
    }
}
