package io.jofka.node.queues.machine;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Request;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import io.jofka.node.shard.ShardMachine;
import io.jofka.node.shard.ShardMachine.ShardStats;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The queues of one shard. The metadata defines which queues exist; a queue is loaded with the shard, or with its first
 * request. Locks are stored like acknowledgements, so a new coordinator continues where the last one stopped.
 *
 * <p>Each step checks the invariants of {@link PartitionState}, {@link OpenRecords} and {@link Transitions}. If one fails, nothing of
 * the step is stored or answered, and the shard is loaded again from its log.
 *
 * @param <T> the caller's ticket
 */
public final class QueueMachine<T> implements ShardMachine<T, Request, QueueRecord, QueueTopics> {
    /** Interval at which a queue checks its sessions and logs, and reports its metrics. */
    public static final int TICK_MS = 5_000;

    /** Why a request fails during a rolling upgrade. */
    static final String OTHER_VERSION =
            "The coordinator of the queue runs another version of Jofka. Repeat the request when all nodes are upgraded.";

    /** Runs that one step changes, so that other requests are served in between. */
    static final int MAX_STEP_RUNS = 5_000;

    /** Minimum time that each lock has left after a change of the coordinator. */
    private static final int GRACE_MS = 10_000;

    private final QueueLimits limits;
    private final Map<Long, QueueDecisions<T>> queues = new TreeMap<>();
    private final TreeSet<QueueDecisions<T>> byDeadline = new TreeSet<>(
            Comparator.<QueueDecisions<T>>comparingLong(one -> one.deadlineMs).thenComparingLong(one -> one.queue.id));

    private long scans;
    private List<QueueRecord> records = new ArrayList<>();
    private List<Effects.Reply<T>> replies = new ArrayList<>();
    private List<QueueAction> actions = new ArrayList<>();

    public QueueMachine(QueueLimits limits) {
        this.limits = limits;
    }

    private QueueDecisions<T> queue(long id) {
        return queues.computeIfAbsent(id, _ -> new QueueDecisions<>(new QueueState(id, limits), () -> ++scans));
    }

    @Override
    public void replay(QueueRecord stored) {
        queue(stored.key().getQueue()).queue.replay(stored.key(), stored.value());
    }

    @Override
    public Effects<T, QueueRecord> start(ClockReading now, QueueTopics topics) {
        queues.values().forEach(one -> one.queue.loaded(now.wallMs() + GRACE_MS));
        return topicsChanged(now, topics);
    }

    @Override
    public Effects<T, QueueRecord> topicsChanged(ClockReading now, QueueTopics topics) {
        List.copyOf(queues.values()).forEach(one -> applyMetadata(one, now, topics));
        return effects();
    }

    private void applyMetadata(QueueDecisions<T> one, ClockReading now, QueueTopics topics) {
        if (!one.queue.isDefined() && !one.queue.isKnownTo(topics)) {
            return;
        }
        Optional<QueueTopics.Defined> defined = topics.queue(one.queue.id);
        if (defined.isPresent()) {
            one.queue.define(defined.get(), topics, now.wallMs());
            advance(one, now);
            return;
        }
        one.receivers.tickets().forEach(ticket -> reject(ticket, Fault.UNKNOWN_QUEUE, "The queue was deleted."));
        one.queue.delete();
        one.queue.store(records);
        queues.remove(one.queue.id);
        byDeadline.remove(one);
    }

    @Override
    public Effects<T, QueueRecord> decide(T ticket, Request request, ClockReading now, QueueTopics topics) {
        boolean isCurrent = topics.revision() >= request.getRevision();
        if (isCurrent
                && !queues.containsKey(request.getQueue())
                && topics.queue(request.getQueue()).isPresent()) {
            applyMetadata(queue(request.getQueue()), now, topics);
        }
        QueueDecisions<T> one = queues.get(request.getQueue());
        if (!isCurrent || (one != null && !one.queue.isDefined())) {
            reject(
                    ticket,
                    Fault.COORDINATOR_LOAD_IN_PROGRESS,
                    "The coordinator does not have the newest metadata yet.");
        } else if (one == null) {
            reject(ticket, Fault.UNKNOWN_QUEUE, "The queue was deleted.");
        } else {
            one.decide(ticket, request, now, topics, replies);
            advance(one, now);
        }
        return effects();
    }

    private void reject(T ticket, Fault fault, String detail) {
        replies.add(new Effects.Reply<>(ticket, Outcome.rejected(fault, detail)));
    }

    private void advance(QueueDecisions<T> one, ClockReading now) {
        byDeadline.remove(one);
        one.advance(now, replies, actions);
        byDeadline.add(one);
        one.queue.roundRobin.forEach(PartitionState::checkInvariants);
        one.queue.store(records);
    }

    @Override
    public long deadlineMs() {
        return byDeadline.isEmpty() ? Long.MAX_VALUE : byDeadline.first().deadlineMs;
    }

    @Override
    public Effects<T, QueueRecord> elapsed(ClockReading now, QueueTopics topics) {
        byDeadline.stream()
                .takeWhile(one -> one.deadlineMs <= now.ms())
                .toList()
                .forEach(one -> advance(one, now));
        return effects();
    }

    private Effects<T, QueueRecord> effects() {
        Effects<T, QueueRecord> effects = new Effects<>(records, replies, actions);
        records = new ArrayList<>();
        replies = new ArrayList<>();
        actions = new ArrayList<>();
        return effects;
    }

    @Override
    public List<T> resign() {
        queues.values().forEach(one -> one.queue.freeMemory());
        List<T> waiting = queues.values().stream()
                .flatMap(one -> one.receivers.tickets().stream())
                .toList();
        // the budget no longer counts them, and the machine may stay reachable
        queues.clear();
        byDeadline.clear();
        return waiting;
    }

    @Override
    public ShardStats stats() {
        return new ShardStats(queues.size(), 0, Long.MAX_VALUE);
    }
}
