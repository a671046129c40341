package io.jofka.node.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.common.Clock;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.Effects.Reply;
import io.jofka.node.shard.ShardAction;
import io.jofka.node.shard.ShardMachine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A running machine, from loading until the leadership ends or an append fails. Decisions made during appends are
 * collected and appended together; replies wait until everything before them is committed. Owned by one thread.
 */
final class LoadedShard<Q, R> {
    /** Maximum appends in flight. More would only make batches smaller, without reducing latency. */
    private static final int MAX_APPENDING = 4;
    /** A longer gap between two clock readings is taken to mean that the process was suspended. */
    private static final long MAX_STEP_NANOS = TimeUnit.SECONDS.toNanos(2);

    private final ShardMachine<PendingRequest<Q>, Q, R, ? super ClusterTopics> machine;
    private final ShardLog<R> log;
    private final ShardKind<Q, R> kind;
    private final Clock clock;
    private final CoordinatorMetrics metrics;
    private final Consumer<Runnable> onOwnerThread;
    /** Wall time at the start, from which time advances evenly: setting the clock must not end sessions. */
    private final long startMs;
    /** Excludes time in which the process was suspended, since it could not receive heartbeats. */
    private long awakeNanos;

    private long lastReadNanos;
    private final Deque<Append<Q>> appending = new ArrayDeque<>();
    private List<Reply<PendingRequest<Q>>> replies = new ArrayList<>();
    private List<ShardAction> actions = new ArrayList<>();
    private List<List<R>> decisions = new ArrayList<>();
    private ClusterTopics topics;
    private boolean failed;
    private boolean appendCommitted;
    /** Why an append was rejected, if the callers can do something about it. */
    private Optional<String> failureReason = Optional.empty();

    /** An append in progress, and the replies and actions that wait for it. */
    private static final class Append<Q> {
        private final List<Reply<PendingRequest<Q>>> replies;
        private final List<ShardAction> actions;
        private boolean committed;

        Append(List<Reply<PendingRequest<Q>>> replies, List<ShardAction> actions) {
            this.replies = replies;
            this.actions = actions;
        }
    }

    /** @param onOwnerThread takes work from any thread and runs it on the owner's, unless this shard is over by then */
    LoadedShard(
            ShardKind<Q, R> kind,
            ShardMachine<PendingRequest<Q>, Q, R, ? super ClusterTopics> loaded,
            ShardLog<R> log,
            ClusterTopics topics,
            Clock clock,
            CoordinatorMetrics metrics,
            Consumer<Runnable> onOwnerThread) {
        this.machine = loaded;
        this.log = log;
        this.kind = kind;
        this.topics = topics;
        this.clock = clock;
        this.metrics = metrics;
        this.onOwnerThread = onOwnerThread;
        this.startMs = clock.wallMs();
        this.lastReadNanos = clock.nanos();
        collect(machine.start(now(), topics));
    }

    private ClockReading now() {
        long nanos = clock.nanos();
        awakeNanos += Math.min(nanos - lastReadNanos, MAX_STEP_NANOS);
        lastReadNanos = nanos;
        return new ClockReading(startMs + TimeUnit.NANOSECONDS.toMillis(awakeNanos), clock.wallMs());
    }

    boolean isOver() {
        return failed || log.isOver();
    }

    /** Whether an append has been committed, which shows that the log accepts records. */
    boolean hasCommittedAppend() {
        return appendCommitted;
    }

    ShardMachine.ShardStats stats() {
        return machine.stats();
    }

    /** Time until {@link #elapsed} has something to do. */
    long idleMs() {
        return Math.max(0, machine.deadlineMs() - now().ms());
    }

    /** Skips requests whose caller has stopped waiting. */
    void decide(PendingRequest<Q> pending) {
        if (kind.isOutdated(pending.request(), log.epoch())) {
            pending.reject(Fault.NOT_COORDINATOR, "The coordinator of the " + kind.subject() + " has changed.");
        } else if (!pending.response().isDone()) {
            metrics.requests.increment();
            collect(machine.decide(pending, pending.request(), now(), topics));
        }
    }

    void elapsed() {
        collect(machine.elapsed(now(), topics));
    }

    void topicsChanged(ClusterTopics newest) {
        if (!newest.equals(topics)) {
            topics = newest;
            collect(machine.topicsChanged(now(), newest));
        }
    }

    private void collect(Effects<PendingRequest<Q>, R> effects) {
        if (!effects.records().isEmpty()) {
            decisions.add(effects.records());
        }
        replies.addAll(effects.replies());
        actions.addAll(effects.actions());
    }

    /** Appends the pending records, or sends replies that wait for no append. */
    void flush() {
        if (decisions.isEmpty()) {
            if (appending.isEmpty()) {
                sendReplies(replies);
                execute(actions);
            } else {
                appending.getLast().replies.addAll(replies);
                appending.getLast().actions.addAll(actions);
            }
            replies.clear();
            actions.clear();
        } else if (appending.size() < MAX_APPENDING) {
            boolean first = appending.isEmpty();
            Append<Q> append = new Append<>(replies, actions);
            appending.add(append);
            replies = new ArrayList<>();
            actions = new ArrayList<>();
            metrics.appends.increment();
            metrics.records.add(decisions.stream().mapToInt(List::size).sum());
            var outcome = log.append(decisions, clock.wallMs());
            decisions = new ArrayList<>();
            if (first && outcome.isDone()) {
                appended(append, outcome.resultNow());
            } else {
                var _ = outcome.thenAccept(done -> onOwnerThread.accept(() -> appended(append, done)));
            }
        }
    }

    /**
     * Called after an append. Replies are sent in order, since an earlier append may have failed without having
     * reported it yet.
     */
    private void appended(Append<Q> append, ProduceOutcome outcome) {
        if (outcome instanceof ProduceOutcome.Appended) {
            appendCommitted = true;
            append.committed = true;
            while (!appending.isEmpty() && appending.getFirst().committed) {
                Append<Q> done = appending.remove();
                sendReplies(done.replies);
                execute(done.actions);
            }
        } else {
            failed = true;
            if (outcome instanceof ProduceOutcome.Rejected rejected && rejected.fault() == Fault.DISK_FULL) {
                failureReason = Optional.of("cannot store changes because its disk is full.");
            }
        }
    }

    static <Q> void sendReplies(List<Reply<PendingRequest<Q>>> replies) {
        replies.forEach(reply -> reply.ticket().response().complete(reply.outcome()));
    }

    private void execute(List<ShardAction> committed) {
        committed.forEach(action -> kind.execute(
                action,
                log,
                result -> onOwnerThread.accept(() -> decide(new PendingRequest<>(result, new CompletableFuture<>())))));
    }

    /** Answers all remaining callers: their requests may be in the log. */
    void resign() {
        metrics.resignations.increment();
        List<PendingRequest<Q>> unanswered = new ArrayList<>(machine.resign());
        appending.forEach(append -> append.replies.forEach(reply -> unanswered.add(reply.ticket())));
        replies.forEach(reply -> unanswered.add(reply.ticket()));
        unanswered.forEach(pending -> pending.reject(Fault.OUTCOME_UNKNOWN, whyResigned()));
    }

    String whyResigned() {
        return "The coordinator of the " + kind.subject() + " " + failureReason.orElse("has changed.");
    }
}
