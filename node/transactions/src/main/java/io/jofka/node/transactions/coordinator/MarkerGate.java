package io.jofka.node.transactions.coordinator;

import io.jofka.node.coordinator.ShardLog;
import io.jofka.node.transactions.machine.TransactionAction;
import io.jofka.node.transactions.machine.TransactionAction.WriteMarkers;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Holds back the markers of this node's transactions while a backup reads its cut, so that each transaction has all its
 * markers within the cut, or none. A backup watches, holds and releases. Thread-safe; never blocks.
 */
final class MarkerGate implements TransactionKind.Markers {
    private static final int WATCH_MS = 120_000;
    private static final int MAX_WATCHES = 16;

    private record MarkerTask(WriteMarkers decided, ShardLog<?> log, Runnable done) {}

    private final TransactionKind.Markers writer;
    private final MarkerWriter.DelayedRunner pause;
    private final Map<Long, MarkerTask> running = new HashMap<>();
    private final List<MarkerTask> held = new ArrayList<>();
    /** By backup: the groups whose offsets transactions have changed. */
    private final Map<Long, Set<String>> watches = new HashMap<>();

    private CompletableFuture<Boolean> drained = CompletableFuture.completedFuture(false);
    private OptionalLong holder = OptionalLong.empty();
    private long started;

    MarkerGate(TransactionKind.Markers writer, MarkerWriter.DelayedRunner pause) {
        this.writer = writer;
        this.pause = pause;
    }

    @Override
    public synchronized void write(WriteMarkers decided, ShardLog<?> log, Runnable done) {
        MarkerTask ending = new MarkerTask(decided, log, done);
        if (decided.cause() == TransactionAction.Cause.EARLIER_DECISION) {
            // another coordinator may have written some of its markers
            holder.ifPresent(this::release);
        }
        if (holder.isPresent()) {
            held.add(ending);
        } else {
            start(ending);
        }
    }

    private void start(MarkerTask ending) {
        long number = started++;
        running.put(number, ending);
        watches.values().forEach(groups -> groups.addAll(ending.decided().groups()));
        writer.write(ending.decided(), ending.log(), () -> {
            finished(number);
            ending.done().run();
        });
    }

    private synchronized void finished(long number) {
        running.remove(number);
        if (running.isEmpty()) {
            drained.complete(true);
        }
    }

    /** Forgets the transactions that other coordinators have taken over. */
    synchronized void forgetMoved() {
        running.values().removeIf(ending -> ending.log().isOver());
    }

    /** Returns false if too many backups are running. */
    synchronized boolean watch(long backup) {
        if (watches.size() >= MAX_WATCHES) {
            return false;
        }
        forgetMoved();
        Set<String> groups = watches.computeIfAbsent(backup, _ -> new HashSet<>());
        running.values().forEach(ending -> groups.addAll(ending.decided().groups()));
        pause.thenRun(WATCH_MS, () -> release(backup));
        return true;
    }

    /** Completes when no marker is being written, with the groups that have changed since the watch. Empty if the hold has failed. */
    synchronized CompletableFuture<Optional<Set<String>>> hold(long backup, int leaseMs) {
        Set<String> groups = watches.get(backup);
        if (groups == null || holder.isPresent()) {
            return CompletableFuture.completedFuture(Optional.empty());
        }
        holder = OptionalLong.of(backup);
        drained = running.isEmpty() ? CompletableFuture.completedFuture(true) : new CompletableFuture<>();
        pause.thenRun(leaseMs, () -> release(backup));
        Set<String> changed = Set.copyOf(groups);
        return drained.thenApply(isHeld -> Optional.of(changed).filter(_ -> isHeld));
    }

    /** Returns whether the hold has lasted until now. */
    synchronized boolean release(long backup) {
        watches.remove(backup);
        if (!holder.equals(OptionalLong.of(backup))) {
            return false;
        }
        holder = OptionalLong.empty();
        drained.complete(false);
        List<MarkerTask> waiting = List.copyOf(held);
        held.clear();
        waiting.forEach(this::start);
        return true;
    }
}
