package io.jofka.node.queues.machine;

import io.jofka.node.queues.proto.Ack;
import io.jofka.node.queues.proto.AckResult;
import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.Partition;
import io.jofka.node.queues.proto.State;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.function.Predicate;

/** Ends or extends locks, at the request of workers or because their time is over. */
record Acknowledgements(QueueState queue, long nowMs) {
    /** Returns the result of each acknowledgement of a request. */
    List<AckResult> apply(Exchange request) {
        return request.getHolder() == 0 ? applyReceipts(request) : applyOfHolder(request);
    }

    /** Accepts consecutive records at once. If that fails for some, repeating each accept shows for which. */
    private List<AckResult> applyReceipts(Exchange request) {
        List<Ack> acks = request.getAcksList().stream()
                .map(ack -> ack.hasAttempt() ? queue.endpoint.judge(ack, nowMs) : ack)
                .toList();
        List<AckResult> results = new ArrayList<>(acks.size());
        for (int to = 1; to <= acks.size(); to++) {
            if (to == acks.size() || !continues(acks.get(to - 1), acks.get(to))) {
                List<Ack> row = acks.subList(results.size(), to);
                Ack.Builder whole =
                        row.getFirst().toBuilder().setLast(row.getLast().getLast());
                boolean applied = row.size() > 1 && apply(whole.build(), request) == AckResult.APPLIED;
                row.forEach(ack -> results.add(applied ? AckResult.APPLIED : apply(ack, request)));
            }
        }
        return results;
    }

    private static boolean continues(Ack before, Ack next) {
        return before.getAction() == Ack.Action.ACCEPT
                && next.getAction() == Ack.Action.ACCEPT
                && before.getLast() + 1 == next.getFirst()
                && before.getFiltered() == next.getFiltered()
                && before.getLockId() == next.getLockId()
                && before.getPartition().equals(next.getPartition());
    }

    private List<AckResult> applyOfHolder(Exchange request) {
        Map<Partition, AckResult> failed = new HashMap<>();
        for (Ack ack : request.getAcksList()) {
            AckResult result = checkHolder(ack, request.getHolder());
            if (result != AckResult.APPLIED) {
                failed.putIfAbsent(ack.getPartition(), result);
            }
        }
        List<AckResult> results = new ArrayList<>(request.getAcksCount());
        for (Ack ack : request.getAcksList()) {
            AckResult failure = failed.get(ack.getPartition());
            results.add(failure != null ? failure : apply(ack, request));
        }
        return results;
    }

    /** As in Kafka, a member must hold every record that it names, unless that is done and below the start offset. */
    private AckResult checkHolder(Ack ack, long holder) {
        PartitionState partition = queue.find(ack.getPartition());
        if (partition == null || ack.getLast() >= partition.position) {
            return AckResult.NEVER_ACQUIRED;
        }
        long notHeld = -1;
        long next = ack.getFirst();
        for (InFlightRange run : OpenRecords.between(partition, ack.getFirst(), ack.getLast())) {
            if (run.state != State.LOCKED || run.lock.holder() != holder) {
                return AckResult.LOCK_LOST;
            }
            notHeld = run.first > next ? run.first - 1 : notHeld;
            next = run.end();
        }
        notHeld = next <= ack.getLast() ? ack.getLast() : notHeld;
        return notHeld < 0 || notHeld < partition.start() ? AckResult.APPLIED : AckResult.LOCK_LOST;
    }

    private AckResult apply(Ack ack, Exchange request) {
        PartitionState partition = queue.find(ack.getPartition());
        if (partition == null || ack.getLast() >= partition.position) {
            return AckResult.NEVER_ACQUIRED;
        }
        List<InFlightRange> runs = OpenRecords.between(partition, ack.getFirst(), ack.getLast());
        boolean byHolder = request.getHolder() != 0;
        // a record that is done may have been finished by an earlier attempt of the same request
        boolean hasFinished = runs.size() != 1
                || runs.getFirst().first > ack.getFirst()
                || runs.getFirst().end() <= ack.getLast();
        boolean lost = ack.getAction() == Ack.Action.ACCEPT
                ? hasFinished && isAnyCancelled(partition, ack, runs)
                : runs.isEmpty() && ack.getAction() == Ack.Action.EXTEND;
        for (InFlightRange run : runs) {
            if (byHolder ? run.state == State.LOCKED : run.lock.id() == ack.getLockId()) {
                lost |= !apply(ack, run);
            } else {
                // an earlier attempt has released the record and locked it again
                boolean repeated = request.getLockId() != 0 && run.lock.id() == request.getLockId();
                lost |= !repeated || (ack.getAction() != Ack.Action.RELEASE && ack.getAction() != Ack.Action.GIVE_BACK);
            }
        }
        return lost && !byHolder ? AckResult.LOCK_LOST : AckResult.APPLIED;
    }

    private boolean isAnyCancelled(PartitionState partition, Ack ack, List<InFlightRange> open) {
        return queue.outcomes
                .between(partition, ack.getFirst(), ack.getLast() + 1)
                .filter(ended -> ended.is(JobOutcome.Kind.CANCELLED))
                .anyMatch(ended ->
                        open.stream().noneMatch(run -> run.first <= ended.first() && run.end() >= ended.end()));
    }

    /** The lock may have ended, but nobody else has got the records since. Returns false if it is too late. */
    private boolean apply(Ack ack, InFlightRange whole) {

        boolean changes = switch (ack.getAction()) {
            case ACCEPT -> whole.state != State.DYING;
            case REJECT -> whole.isUnfinished();
            case RELEASE, GIVE_BACK, EXTEND, EXPIRE -> whole.state == State.LOCKED;
            case UNRECOGNIZED -> false;
        };
        if (!changes) {
            return ack.getAction() != Ack.Action.ACCEPT && ack.getAction() != Ack.Action.EXTEND;
        }
        InFlightRange run = queue.open.splitOut(whole, ack.getFirst(), ack.getLast());
        int lockMs = queue.settings().lockMs();
        OptionalLong durationMs = ack.hasDurationMs()
                ? OptionalLong.of(Math.max(ack.getDurationMs(), ack.getKeepsBackoff() ? backoffMs(run) : 0))
                : OptionalLong.empty();
        switch (ack.getAction()) {
            case ACCEPT ->
                queue.finish(run, ack.getFiltered() ? JobOutcome.Kind.EXCLUDED : JobOutcome.Kind.DONE, nowMs);
            case REJECT ->
                failPermanently(run, ack.getReason().isEmpty() ? "A worker rejected the record." : ack.getReason());
            case RELEASE ->
                release(
                        run,
                        durationMs,
                        ack.getReason().isEmpty() ? "A worker released the record." : ack.getReason(),
                        false);
            case GIVE_BACK -> giveBack(run, durationMs.orElse(0), ack.getReason());
            case EXTEND -> queue.open.change(run, () -> run.timeMs = nowMs + durationMs.orElse(lockMs));
            case EXPIRE -> expire(run);
            case UNRECOGNIZED -> {}
        }
        return true;
    }

    void expire(InFlightRange run) {

        run.partition.expired += run.isCopied ? 0 : run.count;
        queue.markDirty(run.partition);
        queue.finish(run, JobOutcome.Kind.EXPIRED, nowMs);
    }

    /** Releases the locked records that match. */
    void releaseAll(Predicate<InFlightRange> matches, String reason) {
        for (InFlightRange run : queue.open.locks.stream().filter(matches).toList()) {
            release(run, OptionalLong.empty(), reason, false);
        }
    }

    /** Releases the locked records that match, without counting their deliveries. */
    void giveBackAll(Predicate<InFlightRange> matches) {
        for (InFlightRange run : queue.open.locks.stream().filter(matches).toList()) {
            giveBack(run, 0, "");
        }
    }

    /** An empty reason keeps the earlier one. */
    private void giveBack(InFlightRange run, long delayMs, String reason) {
        queue.open.change(run, () -> {
            run.deliveries--;
            run.hasLockExpired &= reason.isEmpty();
            delay(run, delayMs, reason.isEmpty() ? run.reason : reason);
        });
    }

    void expireLock(InFlightRange run) {
        release(run, OptionalLong.empty(), "The lock expired.", true);
    }

    /** Ends a failed delivery. */
    private void release(InFlightRange run, OptionalLong delayMs, String reason, boolean hasLockExpired) {
        if (run.deliveries >= queue.settings().maxDeliveries()) {
            failPermanently(run, reason);
            return;
        }
        queue.open.change(run, () -> {
            run.hasLockExpired = hasLockExpired;
            delay(run, delayMs.orElseGet(() -> backoffMs(run)), reason);
        });
    }

    private long backoffMs(InFlightRange run) {
        return queue.settings().delayMs(run.deliveries, run.lock.id() + run.first);
    }

    private void delay(InFlightRange run, long delayMs, String reason) {
        run.reason = reason;
        run.state = delayMs > 0 ? State.DELAYED : State.READY;
        run.timeMs = nowMs + delayMs;
    }

    private void failPermanently(InFlightRange run, String reason) {
        if (queue.settings().deadLetterTopic().isEmpty()) {
            markDeadOrDiscard(run, reason);
        } else {
            setFailedState(run, State.DYING, reason);
        }
    }

    /** Ends a record that has failed for good and needs no copy, or has one. */
    void markDeadOrDiscard(InFlightRange run, String reason) {
        if (queue.settings().keepsDead()) {
            setFailedState(run, State.DEAD, reason);
        } else {
            queue.open.change(run, () -> run.reason = reason);
            queue.finish(run, JobOutcome.Kind.DISCARDED, nowMs);
        }
    }

    private void setFailedState(InFlightRange run, State state, String reason) {
        queue.open.change(run, () -> {
            run.state = state;
            run.reason = reason;
            run.timeMs = nowMs;
        });
    }
}
