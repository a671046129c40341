package io.jofka.node.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Timeouts;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.ShardMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Coordinates one shard as long as this node leads it. One virtual thread loads its entries, for example groups, serves
 * them, and loads them again after a failed append. Requests wait during loading. Thread-safe. The thread must never be
 * interrupted: it may be writing to a log, whose file would be closed.
 */
final class ShardCoordinator<Q, R> implements AutoCloseable {
    private static final System.Logger LOGGER = System.getLogger(ShardCoordinator.class.getName());
    private static final int MAX_BATCH_COMMANDS = 1_000;
    /** How often an idle loop checks its leadership and counts its entries. */
    private static final int CHECK_MS = 1_000;

    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(CHECK_MS);

    private static final int FIRST_PAUSE_MS = 20;
    private static final int MAX_PAUSE_MS = 2_000;
    private static final int NOTHING_DUE = -1;

    /** Provides the shard's log. */
    @FunctionalInterface
    interface LogSource<R> {
        /** Returns the log once it is open; empty if this node does not lead it. */
        Optional<ShardLog<R>> open() throws InterruptedException;
    }

    private static final ShardMachine.ShardStats EMPTY_STATS = ShardMachine.ShardStats.NONE;

    private sealed interface Command<Q> {
        record Submitted<Q>(PendingRequest<Q> pending) implements Command<Q> {}

        record Appended<Q>(LoadedShard<Q, ?> by, Runnable then) implements Command<Q> {}

        /** Topics may have changed, or the loop may have been closed. */
        record Wake<Q>() implements Command<Q> {}
    }

    private final String name;
    private final ShardKind<Q, R> kind;
    private final LogSource<R> logs;
    private final Supplier<ClusterTopics> topics;
    private final Clock clock;
    private final CoordinatorMetrics metrics;
    /** Bounded by the limits on waiting requests and on concurrent appends. */
    private final BlockingQueue<Command<Q>> commands = new LinkedBlockingQueue<>();

    /** Commands taken from the queue while the shard was loading, in order; used only by the loop's thread. */
    private final List<Command<Q>> deferred = new ArrayList<>();

    private final AtomicInteger waiting = new AtomicInteger();
    private final Thread thread;
    private volatile ShardMachine.ShardStats stats = EMPTY_STATS;
    private final CountDownLatch closed = new CountDownLatch(1);
    /** The loop has ended and takes no more commands. */
    private volatile boolean ended;

    ShardCoordinator(
            int shard,
            ShardKind<Q, R> kind,
            LogSource<R> logs,
            Supplier<ClusterTopics> topics,
            Clock clock,
            CoordinatorMetrics metrics) {
        this.name = kind.topic() + "-" + shard;
        this.kind = kind;
        this.logs = logs;
        this.topics = topics;
        this.clock = clock;
        this.metrics = metrics;
        this.thread = Thread.ofVirtual().name(kind.subject() + "s-" + shard).unstarted(this::run);
    }

    ShardCoordinator<Q, R> start() {
        thread.start();
        return this;
    }

    void submit(PendingRequest<Q> pending) {
        if (waiting.incrementAndGet() > kind.maxWaiting()) {
            waiting.decrementAndGet();
            pending.reject(
                    Fault.OVERLOADED,
                    "Too many requests are waiting for the coordinator of the " + kind.subject() + ".");
            return;
        }
        var _ = pending.response().whenComplete((outcome, failure) -> waiting.decrementAndGet());
        commands.add(new Command.Submitted<>(pending));
        if (ended) {
            rejectAll();
        }
    }

    /** Wakes the loop after topics have changed. */
    void wake() {
        commands.add(new Command.Wake<>());
    }

    /** Stops coordinating. */
    @Override
    public void close() {
        closed.countDown();
        wake();
    }

    /** What the shard holds, as of about a second ago. */
    ShardMachine.ShardStats stats() {
        return stats;
    }

    private boolean isClosed() {
        return closed.getCount() == 0;
    }

    private void run() {
        int pauseMs = FIRST_PAUSE_MS;
        try {
            while (!isClosed()) {
                Optional<LoadedShard<Q, R>> loaded = load();
                if (loaded.isPresent()) {
                    serve(loaded.get());
                }
                // back off while no append succeeds: otherwise this node would do nothing but load groups
                pauseMs = loaded.filter(LoadedShard::hasCommittedAppend).isPresent()
                        ? FIRST_PAUSE_MS
                        : Math.min(2 * pauseMs, MAX_PAUSE_MS);
                var _ = closed.await(pauseMs, TimeUnit.MILLISECONDS);
            }
        } catch (InterruptedException bug) {
            throw new IllegalStateException("this thread must not be interrupted", bug);
        } finally {
            ended = true;
            deferred.forEach(command -> reject(command, Fault.NOT_COORDINATOR, notHere()));
            rejectAll();
        }
    }

    private String notHere() {
        return "This node no longer coordinates the " + kind.subject() + ".";
    }

    /** Rejects requests that were never processed. */
    private void rejectAll() {
        for (Command<Q> remaining = commands.poll(); remaining != null; remaining = commands.poll()) {
            reject(remaining, Fault.NOT_COORDINATOR, notHere());
        }
    }

    private void reject(Command<Q> command, Fault fault, String detail) {
        if (command instanceof Command.Submitted<Q>(PendingRequest<Q> pending)) {
            pending.reject(fault, detail);
        }
    }

    private Optional<LoadedShard<Q, R>> load() throws InterruptedException {
        try {
            Optional<ShardLog<R>> log = logs.open();
            long sinceNanos = clock.nanos();
            ShardMachine<PendingRequest<Q>, Q, R, ? super ClusterTopics> machine = kind.machine();
            if (log.isEmpty() || !log.get().replay(machine::replay, machine::replayLoss, () -> answerReads(machine))) {
                return Optional.empty();
            }
            AtomicReference<LoadedShard<Q, R>> self = new AtomicReference<>();
            LoadedShard<Q, R> loaded = new LoadedShard<>(
                    kind,
                    machine,
                    log.get(),
                    topics.get(),
                    clock,
                    metrics,
                    then -> commands.add(new Command.Appended<>(Objects.requireNonNull(self.get()), then)));
            self.set(loaded);
            metrics.loads.record(clock.nanos() - sinceNanos, TimeUnit.NANOSECONDS);
            return Optional.of(loaded);
        } catch (InterruptedException stopping) {
            throw stopping;
        } catch (Throwable bug) {
            // data of a newer version, or a bug: another attempt or another node may succeed
            LOGGER.log(System.Logger.Level.ERROR, "Failed to load " + name, bug);
            return Optional.empty();
        }
    }

    /** While the log accepts no records, its committed state can still be read. */
    private void answerReads(ShardMachine<PendingRequest<Q>, Q, R, ? super ClusterTopics> machine) {
        commands.drainTo(deferred);
        List<Command<Q>> remaining = new ArrayList<>();
        for (Command<Q> command : deferred) {
            if (command instanceof Command.Submitted<Q>(PendingRequest<Q> pending)
                    && !pending.response().isDone()) {
                if (kind.isRead(pending.request())) {
                    ClockReading now = ClockReading.of(clock.wallMs());
                    LoadedShard.sendReplies(machine.decide(pending, pending.request(), now, topics.get())
                            .replies());
                } else {
                    remaining.add(command);
                }
            }
        }
        deferred.clear();
        deferred.addAll(remaining);
    }

    private void serve(LoadedShard<Q, R> loaded) throws InterruptedException {
        List<Command<Q>> batch = new ArrayList<>(deferred);
        deferred.clear();
        long countedNanos = clock.nanos() - CHECK_NANOS;
        int unprocessed = NOTHING_DUE;
        try {
            while (!isClosed() && !loaded.isOver()) {
                loaded.flush();
                if (clock.nanos() - countedNanos >= CHECK_NANOS) {
                    countedNanos = clock.nanos();
                    stats = loaded.stats();
                }
                Command<Q> first = next(batch.isEmpty() ? Math.min(loaded.idleMs(), CHECK_MS) : 0);
                if (first != null) {
                    batch.add(first);
                    commands.drainTo(batch, MAX_BATCH_COMMANDS);
                }
                loaded.topicsChanged(topics.get());
                batch.forEach(command -> execute(loaded, command));
                // expire sessions only after processing every command that arrived before
                unprocessed = loaded.idleMs() > 0
                        ? NOTHING_DUE
                        : unprocessed == NOTHING_DUE ? commands.size() : Math.max(0, unprocessed - batch.size());
                if (unprocessed == 0) {
                    loaded.elapsed();
                    unprocessed = NOTHING_DUE;
                }
                batch.clear();
            }
        } catch (InterruptedException stopping) {
            throw stopping;
        } catch (Throwable bug) {
            LOGGER.log(System.Logger.Level.ERROR, "The coordinator of " + name + " restarts after an error", bug);
        } finally {
            stats = EMPTY_STATS;
            resign(loaded);
            batch.forEach(command -> reject(command, Fault.OUTCOME_UNKNOWN, loaded.whyResigned()));
        }
    }

    /** An error must not end this thread, or the shard would never be loaded again. */
    private void resign(LoadedShard<Q, R> loaded) {
        try {
            loaded.resign();
        } catch (RuntimeException bug) {
            LOGGER.log(System.Logger.Level.ERROR, "The coordinator of " + name + " could not answer all callers", bug);
        }
    }

    /** Waits for a command; null, or a command without effect, if none arrives in time. */
    private @Nullable Command<Q> next(long waitMs) throws InterruptedException {
        Command<Q> known = commands.poll();
        if (known != null || waitMs <= 0) {
            return known;
        }
        Future<?> timeout = Timeouts.after(TimeUnit.MILLISECONDS.toNanos(waitMs), this::wake);
        try {
            return commands.take();
        } finally {
            timeout.cancel(false);
        }
    }

    private void execute(LoadedShard<Q, R> loaded, Command<Q> command) {
        switch (command) {
            case Command.Submitted<Q>(PendingRequest<Q> pending) -> loaded.decide(pending);
            case Command.Appended<Q>(LoadedShard<Q, ?> by, Runnable then) -> {
                if (by == loaded) {
                    then.run();
                }
            }
            case Command.Wake<Q>() -> {}
        }
    }
}
