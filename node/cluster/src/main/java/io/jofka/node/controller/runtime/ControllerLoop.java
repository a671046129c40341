package io.jofka.node.controller.runtime;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Clock;
import io.jofka.node.consensus.MetadataLog;
import io.jofka.node.consensus.MetadataLog.Committed;
import io.jofka.node.controller.FatalFaultListener;
import io.jofka.node.controller.MetadataHistory;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.PlannedLeaderChanges.Leadership;
import io.jofka.node.metadata.decide.MetadataMachine;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Owns the metadata state of this node: applies committed records and, on the active controller, decides commands.
 *
 * <p>One thread, one queue. All waiting commands are decided together, each based on the image that results from the
 * ones before it, and appended as one batch. The next batch is decided only when this one is committed and applied, so
 * no decision depends on uncommitted records of an earlier batch. Callers get their reply after the listeners of the
 * image have run.
 *
 * <p>A decision that replaces a running leader is dropped. Its command waits, without holding up others, until that leader has
 * paused its appends, and is then decided again.
 */
final class ControllerLoop implements MetadataLog.Listener {
    /** Maximum number of queued engine events before the engine has to wait. */
    private static final int QUEUE_CAPACITY = 1 << 16;

    /** Target size of one append, well below the engine's limit of 8 MiB; a single command is never split. */
    private static final int BATCH_BYTES = 1 << 20;

    private static final long TICK_MS = 500;
    private static final String SHUTDOWN_MESSAGE = "The node is shutting down";

    private final int nodeId;
    private final int maxWaiting;
    private final MetadataLog log;
    private final MetadataMachine machine;
    private final LocalMetadataImages images;
    private final ImageSnapshots snapshots;
    private final MetadataEvents events;
    private final Clock clock;
    private final FatalFaultListener faults;
    private final BlockingQueue<LoopEvent> queue = new LinkedBlockingQueue<>(QUEUE_CAPACITY);
    private final AtomicInteger waitingCount = new AtomicInteger();
    private final CompletableFuture<Integer> firstLeader = new CompletableFuture<>();
    private final Thread thread;
    private volatile boolean ended;
    /** Written only by the loop's thread. */
    private volatile int leader = -1;

    private volatile int term;
    private volatile Runnable leaderWatcher = () -> {};
    private volatile LeaderPauses pauses = (_, _, _) -> CompletableFuture.completedFuture(true);

    // confined to the loop's thread
    private final Deque<PendingCall<?>> waiting = new ArrayDeque<>();
    /** Calls that wait for leaders to pause. They count as waiting. */
    private final List<PendingCall<?>> pausing = new ArrayList<>();

    private final List<PendingCall<?>> inFlight = new ArrayList<>();
    private final AppliedMetadata applied;
    private boolean appending;
    private boolean stopped;

    ControllerLoop(
            int nodeId,
            int maxWaiting,
            MetadataLog log,
            MetadataMachine machine,
            MetadataOutputs outputs,
            Clock clock,
            FatalFaultListener faults) {
        this.nodeId = nodeId;
        this.maxWaiting = maxWaiting;
        this.log = log;
        this.machine = machine;
        this.images = outputs.images();
        this.snapshots = outputs.snapshots();
        this.events = outputs.events();
        this.applied = new AppliedMetadata(outputs);
        this.clock = clock;
        this.faults = faults;
        this.thread = Thread.ofPlatform().name("jofka-controller").daemon().unstarted(this::run);
    }

    void start() {
        thread.start();
        log.start(this);
    }

    /** Completes with the first known leader. Only if that is this node, all that was committed before is applied here. */
    CompletableFuture<Integer> firstLeader() {
        return firstLeader;
    }

    boolean hasEnded() {
        return ended;
    }

    /** The active controller known to this node, -1 if there is none. */
    int leader() {
        return leader;
    }

    List<Integer> voters() {
        return log.voters();
    }

    int term() {
        return term;
    }

    /** Sets what to call after each change of the leader or its term; it must not block. */
    void watchLeader(Runnable watcher) {
        leaderWatcher = watcher;
    }

    int waitingCalls() {
        return waitingCount.get();
    }

    /** Never blocks; the future never fails. */
    <A> CompletableFuture<ControllerReply<A>> call(MetadataCommand<A> command, boolean validateOnly, long timeoutMs) {
        return enqueue(new PendingCall<>(command, validateOnly, false, deadlineNanos(timeoutMs)));
    }

    /** Like {@link #call}, for a command that reacts to a failure: it does not wait for leaders to pause. */
    <A> CompletableFuture<ControllerReply<A>> failOver(MetadataCommand<A> command, long timeoutMs) {
        return enqueue(new PendingCall<>(command, false, true, deadlineNanos(timeoutMs)));
    }

    private long deadlineNanos(long timeoutMs) {
        return clock.nanos() + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
    }

    void setLeaderPauses(LeaderPauses leaderPauses) {
        pauses = leaderPauses;
    }

    private <A> CompletableFuture<ControllerReply<A>> enqueue(PendingCall<A> call) {
        if (waitingCount.incrementAndGet() > maxWaiting || !queue.offer(new LoopEvent.Call(call))) {
            waitingCount.decrementAndGet();
            call.fail(Fault.OVERLOADED, "Too many metadata changes are queued at the controller");
        } else if (ended) {
            call.fail(Fault.SHUTTING_DOWN, SHUTDOWN_MESSAGE);
        }
        return call.reply();
    }

    CompletableFuture<Long> snapshot() {
        CompletableFuture<Long> done = new CompletableFuture<>();
        put(new LoopEvent.TakeSnapshot(done));
        if (ended) {
            done.completeExceptionally(new IllegalStateException(SHUTDOWN_MESSAGE));
        }
        return done;
    }

    /** Completes with the applied index once everything that was committed before the call is applied. */
    CompletableFuture<Long> appliedIndex() {
        CompletableFuture<Long> done = new CompletableFuture<>();
        if (!queue.offer(new LoopEvent.CatchUp(done)) || ended) {
            done.completeExceptionally(new IllegalStateException("The controller loop is full or has ended"));
        }
        return done;
    }

    /** Stops the loop after its current turn; waiting callers receive an error. */
    void stop() throws InterruptedException {
        put(new LoopEvent.Stop());
        thread.join(TimeUnit.SECONDS.toMillis(10));
    }

    @Override
    public void loaded(long index, int atTerm, java.util.Iterator<byte[]> records) {
        put(new LoopEvent.Loaded(snapshots.load(index, atTerm, records)));
    }

    @Override
    public void committed(int atTerm, List<Committed> records) {
        put(new LoopEvent.Commit(atTerm, records));
    }

    @Override
    public void leader(int node, int atTerm) {
        put(new LoopEvent.Leader(node, atTerm));
    }

    @Override
    public void failed(Throwable fault) {
        fail("The metadata log failed", fault);
    }

    private void fail(String what, Throwable cause) {
        faults.fatal(what, cause);
        firstLeader.completeExceptionally(cause);
    }

    private void put(LoopEvent event) {
        try {
            queue.put(event);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void run() {
        try {
            while (!stopped) {
                runOnce(TICK_MS);
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | Error e) {
            fail("The controller loop failed", e);
        } finally {
            ended = true;
            failAll();
        }
    }

    /**
     * Handles queued events, then decides commands and takes a snapshot if possible. Simulations call this instead of
     * running the loop's thread.
     */
    void runOnce(long waitMs) throws InterruptedException {
        LoopEvent first = queue.poll(waitMs, TimeUnit.MILLISECONDS);
        if (first != null) {
            List<LoopEvent> drained = new ArrayList<>();
            drained.add(first);
            queue.drainTo(drained);
            drained.forEach(this::handle);
        }
        expire();
        decideWaiting();
        snapshots.takeIfDue(images.image());
    }

    private void handle(LoopEvent event) {
        switch (event) {
            case LoopEvent.Call(PendingCall<?> call) -> waiting.add(call);
            case LoopEvent.Paused paused -> onPaused(paused.call(), paused.isReplicated());
            case LoopEvent.Loaded(MetadataImage image) -> applied.load(image);
            case LoopEvent.Commit commit -> applied.apply(commit, firstLeader::isDone);
            case LoopEvent.Leader change -> changeLeader(change);
            case LoopEvent.Appended appended -> completeInFlight(appended);
            case LoopEvent.TakeSnapshot(CompletableFuture<Long> done) -> snapshots.take(images.image(), done);
            case LoopEvent.CatchUp(CompletableFuture<Long> done) ->
                done.complete(Math.max(applied.image().index(), images.image().index()));
            case LoopEvent.Stop _ -> stopped = true;
        }
    }

    MetadataHistory history() {
        return applied.history();
    }

    private void changeLeader(LoopEvent.Leader change) {
        leader = change.node();
        term = change.term();
        events.leader(leader, term);
        if (leader == nodeId && applied.image().clusterId().isEmpty()) {
            nameCluster();
        } else if (leader >= 0) {
            firstLeader.complete(leader);
        }
        leaderWatcher.run();
    }

    /** Records the cluster id; the first command in a new cluster. */
    private void nameCluster() {
        var _ = call(new MetadataCommand.NameCluster(log.clusterId()), false, TICK_MS * 20)
                .thenAccept(reply -> {
                    if (reply instanceof ControllerReply.Done<?>) {
                        firstLeader.complete(nodeId);
                    }
                });
    }

    private void decideWaiting() {
        if (leader >= 0 && leader != nodeId && !waiting.isEmpty()) {
            List<PendingCall<?>> rejected = List.copyOf(waiting);
            waiting.clear();
            reject(rejected, "Node " + leader + " is the controller");
        }
        if (appending || leader != nodeId || waiting.isEmpty()) {
            return;
        }
        MetadataImage image = applied.image();
        AppendBatch batch = new AppendBatch();
        while (!waiting.isEmpty() && batch.bytes() < BATCH_BYTES) {
            PendingCall<?> call = waiting.element();
            if (!call.isAllowedOn(image)) {
                reject(List.of(waiting.remove()), "The controller is starting");
                continue;
            }
            List<MetadataRecord> records = call.decide(machine, image);
            List<byte[]> encoded = AppendBatch.encode(records);
            if (!batch.fits(encoded)) {
                // decided again for the next batch
                break;
            }
            waiting.remove();
            if (awaitsPause(call, image, records)) {
                continue;
            }
            waitingCount.decrementAndGet();
            if (records.isEmpty() && batch.isEmpty()) {
                call.done(image.index());
                continue;
            }
            if (!records.isEmpty()) {
                batch.add(encoded);
                image = PendingCall.replayed(image, records, term);
            }
            // even without records of its own, its answer may depend on those of an earlier call in this batch
            inFlight.add(call);
            if (call.isUnfinished()) {
                // its next part must come before any other command
                break;
            }
        }
        if (!batch.isEmpty()) {
            append(batch.records());
        }
    }

    /** Whether the call has to wait for leaders to pause; it is then set aside. */
    private boolean awaitsPause(PendingCall<?> call, MetadataImage image, List<MetadataRecord> records) {
        // a node that has asked to leave sends no more heartbeats, and has not failed
        if (call.isFailover() && pausing.stream().noneMatch(call::hasSameCommand)) {
            return false;
        }
        Set<Leadership> leaders = call.nextPause(machine, image, records);
        if (leaders.isEmpty()) {
            return false;
        }
        pausing.add(call);
        // if the queue is full, the call expires
        var _ = pauses.pause(leaders, image.index(), call.reply())
                .handle((isReplicated, failure) ->
                        queue.offer(new LoopEvent.Paused(call, failure != null || isReplicated)));
        return true;
    }

    private void onPaused(PendingCall<?> call, boolean isReplicated) {
        if (!pausing.remove(call)) {
            return;
        }
        if (isReplicated || !call.isOptional()) {
            waiting.add(call);
        } else {
            waitingCount.decrementAndGet();
            call.fail(Fault.LEADER_NOT_AVAILABLE, "A replica may lack records with acks=1; nothing was changed");
        }
    }

    private void append(List<byte[]> batch) {
        appending = true;
        var _ = log.append(term, batch)
                .whenComplete((index, failure) -> put(new LoopEvent.Appended(failure == null ? index : -1, failure)));
    }

    private void completeInFlight(LoopEvent.Appended appended) {
        appending = false;
        Throwable failure = appended.failure();
        if (failure == null) {
            if (applied.image().index() < appended.index()) {
                throw new IllegalStateException("index " + appended.index() + " was committed but not applied");
            }
            List<PendingCall<?>> unfinished = inFlight.stream()
                    .filter(call -> !call.done(appended.index()))
                    .toList();
            waitingCount.addAndGet(unfinished.size());
            unfinished.reversed().forEach(waiting::addFirst);
        } else {
            Fault fault = fault(failure);
            String detail = String.valueOf(failure.getMessage());
            inFlight.forEach(call -> call.fail(fault, detail));
        }
        inFlight.clear();
    }

    private static Fault fault(Throwable failure) {
        Throwable cause = failure.getCause() == null ? failure : failure.getCause();
        return switch (cause) {
            case MetadataLog.NotLeader _ -> Fault.NOT_CONTROLLER;
            case MetadataLog.TooLarge _ -> Fault.POLICY_VIOLATION;
            default -> Fault.OUTCOME_UNKNOWN;
        };
    }

    private void expire() {
        long now = clock.nanos();
        expire(waiting, now, "No controller accepted the change in time; nothing was changed");
        expire(pausing, now, "The replicas did not catch up with their leader in time; nothing was changed");
        for (PendingCall<?> call : inFlight) {
            if (!call.isDone() && call.deadlineNanos - now <= 0) {
                call.fail(Fault.OUTCOME_UNKNOWN, "The change was not committed in time, but may still be");
            }
        }
    }

    private void expire(Collection<PendingCall<?>> calls, long nowNanos, String detail) {
        List<PendingCall<?>> late = calls.stream()
                .filter(call -> call.deadlineNanos - nowNanos <= 0)
                .toList();
        calls.removeAll(late);
        reject(late, detail);
    }

    /** Updates the count before replying, so that a caller can submit its next command immediately. */
    private void reject(List<PendingCall<?>> calls, String detail) {
        waitingCount.addAndGet(-calls.size());
        calls.forEach(call -> call.fail(Fault.NOT_CONTROLLER, detail));
    }

    private void failAll() {
        inFlight.forEach(call -> call.fail(Fault.OUTCOME_UNKNOWN, SHUTDOWN_MESSAGE));
        waiting.addAll(pausing);
        pausing.clear();
        waiting.forEach(call -> call.fail(Fault.SHUTTING_DOWN, SHUTDOWN_MESSAGE));
        waiting.clear();
        LoopEvent left = queue.poll();
        while (left != null) {
            if (left instanceof LoopEvent.Call(PendingCall<?> call)) {
                call.fail(Fault.SHUTTING_DOWN, SHUTDOWN_MESSAGE);
            } else if (left instanceof LoopEvent.TakeSnapshot(CompletableFuture<Long> done)) {
                done.completeExceptionally(new IllegalStateException(SHUTDOWN_MESSAGE));
            } else if (left instanceof LoopEvent.CatchUp(CompletableFuture<Long> done)) {
                done.completeExceptionally(new IllegalStateException(SHUTDOWN_MESSAGE));
            }
            left = queue.poll();
        }
    }
}
