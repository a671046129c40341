package io.jofka.node.queues.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThanOrEqualTo;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.hamcrest.Matchers.nullValue;

import io.jofka.node.common.Outcome;
import io.jofka.node.queues.proto.Ack;
import io.jofka.node.queues.proto.AckResult;
import io.jofka.node.queues.proto.Exchange;
import io.jofka.node.queues.proto.JobCommand;
import io.jofka.node.queues.proto.JobOutcome;
import io.jofka.node.queues.proto.JobSelection;
import io.jofka.node.queues.proto.Offset;
import io.jofka.node.queues.proto.OpenRun;
import io.jofka.node.queues.proto.Range;
import io.jofka.node.queues.proto.Reply;
import io.jofka.node.queues.proto.Request;
import io.jofka.node.queues.proto.State;
import io.jofka.node.queues.proto.StoredKey;
import io.jofka.node.queues.proto.StoredValue;
import io.jofka.node.shard.Effects;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Judges the committed steps of a coordinator. It knows the machine only by its requests, its replies and the records that
 * it stores.
 */
final class QueueLedger {
    /**
     * One call of the machine.
     *
     * @param request empty for time, metadata and a start
     */
    record Step(Request request, long wallMs, QueueSettings settings, Effects<Request, QueueRecord> effects) {
        /** The command of the request if that was accepted, or else one that selects nothing. A preview stands for a planted bug. */
        JobCommand command() {
            boolean isAccepted = effects.replies().stream()
                    .anyMatch(reply -> isOwnRequest(this, reply.ticket()) && reply.outcome() instanceof Outcome.Ok<?>);
            return !isAccepted
                    ? JobCommand.getDefaultInstance()
                    : request.hasPreview() ? request.getPreview() : request.getCommand();
        }
    }

    private record Address(int partition, long offset) {}

    /** A lock that a worker has been told of. */
    private record Granted(long lockId, long holder, long untilMs) {}

    final Map<StoredKey, StoredValue> stored = new HashMap<>();

    private final SimulatedTopic topic;
    private final Set<StoredKey> allSlots = new HashSet<>();
    private final Map<Address, Granted> locks = new HashMap<>();
    private final Set<Address> accepted = new HashSet<>();
    /** The records that an operator has run before their time. */
    private final Set<Long> hurried = new HashSet<>();

    /** When the records were last accepted that have not been removed since. */
    private final Map<Address, Long> acceptedMs = new HashMap<>();

    private final Set<Address> cancelled = new HashSet<>();

    /** Records that it has passed by a scan from before their truncation. It must return to them when it notices that. */
    private final Set<Address> passedUnseen = new HashSet<>();

    private final Set<Long> usedLocks = new HashSet<>();
    private Map<Address, OpenRun> open = new HashMap<>();
    private long[] positions = new long[SimulatedTopic.PARTITIONS];

    /** The offset that has a new record, while the coordinator has not noticed the truncation. */
    private @Nullable Address replaced;

    private long latestMs;
    private int peakRuns;

    QueueLedger(SimulatedTopic topic) {
        this.topic = topic;
    }

    long count(State state) {
        return open.values().stream()
                .filter(run -> run.getRange().getState() == state)
                .count();
    }

    /** Whether the record still waits, runs, or is dead. */
    boolean needs(int partition, long offset) {
        Address address = new Address(partition, offset);
        return open.containsKey(address) || (offset >= positions[partition] && !isGone(address));
    }

    /** Whether the step cancels this very record, or runs it now. */
    static boolean selects(Step step, int partition, long offset) {
        return step.command().getJobs().getNamedList().stream()
                .anyMatch(one -> one.getPartition().getPartition() == partition && one.getFirst() == offset);
    }

    static boolean isAboutOpenJobs(StoredKey key) {
        return key.hasSlot() || key.hasMember() || (key.hasPosition() && !EarlierOutcomes.owns(key));
    }

    /** Lets the coordinator notice that the log has another record at this offset. */
    void whileReplaced(int partition, long offset, Runnable notice) {
        replaced = new Address(partition, offset);
        notice.run();
        replaced = null;
        assertThat("2: skipped after a truncation", passedUnseen, is(Set.of()));
    }

    long position(int partition) {
        return positions[partition];
    }

    void commit(Step step) {
        latestMs = Math.max(latestMs, step.wallMs);
        step.effects.records().stream()
                .filter(record -> isAboutOpenJobs(record.key()))
                .forEach(record -> stored.compute(record.key(), (_, _) -> record.value()));
        Map<Address, OpenRun> before = open;
        long[] positionsBefore = positions;
        readStored(step);
        for (int partition = 0; partition < positions.length; partition++) {
            for (long offset = 0; offset < Math.max(positions[partition], positionsBefore[partition]); offset++) {
                Address address = new Address(partition, offset);
                boolean wasNew = offset >= positionsBefore[partition];
                noteEnding(step, address, before.get(address), wasNew);
                if (!wasNew && !before.containsKey(address) && isResent(step, address)) {
                    assertThat(
                            "14: resent " + address,
                            open.containsKey(address),
                            is(isAcceptedIn(step.command().getJobs(), address)));
                    accepted.removeIf(one -> one.equals(address) && open.containsKey(one));
                } else if (isReset(step, address)) {
                    accepted.remove(address);
                    locks.remove(address);
                    passedUnseen.remove(address);
                } else if (wasNew && !open.containsKey(address) && address.equals(replaced)) {
                    passedUnseen.add(address);
                } else {
                    checkChange(step, address, before.get(address), wasNew);
                }
            }
        }
        endLocks(step);
        for (Effects.Reply<Request> reply : step.effects.replies()) {
            if (reply.outcome() instanceof Outcome.Ok<?> ok && reply.ticket().hasExchange()) {
                checkReply(step, reply.ticket(), (Reply) ok.value(), before);
            } else if (reply.outcome() instanceof Outcome.Ok<?> ok
                    && reply.ticket().hasLookUp()) {
                checkOutcome(reply.ticket().getLookUp(), ((Reply) ok.value()).getOutcome());
            }
        }
    }

    private void checkOutcome(Offset record, JobOutcome outcome) {
        Address address = new Address(record.getPartition().getPartition(), record.getOffset());
        if (isGone(address) || open.containsKey(address) || address.offset >= positions[address.partition]) {
            return;
        }
        Long doneMs = acceptedMs.get(address);
        assertThat(
                "15: " + address + " is " + outcome,
                List.of(
                        outcome.getKind() == JobOutcome.Kind.DONE ? outcome.getMinute() : -1,
                        outcome.getKind() == JobOutcome.Kind.CANCELLED),
                is(List.of(doneMs == null ? -1 : doneMs / 60_000, cancelled.contains(address))));
    }

    private void noteEnding(Step step, Address address, @Nullable OpenRun before, boolean wasNew) {
        boolean ends = !open.containsKey(address)
                && before != null
                && !(isReset(step, address)
                        && before.getRange().getRepeat()
                        && before.getRange().getState().getNumber() < State.DYING_VALUE);
        if ((ends || wasNew)
                && !open.containsKey(address)
                && selects(step, address.partition, address.offset)
                && step.command().getVerb() == JobCommand.Verb.CANCEL) {
            cancelled.add(address);
        } else if (ends || wasNew) {
            cancelled.remove(address);
        }
        if (ends && before != null && acks(step, address, before, Ack.Action.ACCEPT) && !isRejectedAtClose(step)) {
            acceptedMs.put(address, step.wallMs);
        } else if (ends || wasNew || isRedrivenAfterFailure(before, open.get(address))) {
            acceptedMs.remove(address);
        }
    }

    /** Its last run has failed, so it no longer counts as done if a reset removes it. */
    private static boolean isRedrivenAfterFailure(@Nullable OpenRun before, @Nullable OpenRun after) {
        Set<State> failed = Set.of(State.DYING, State.DEAD);
        return before != null
                && after != null
                && failed.contains(before.getRange().getState())
                && !failed.contains(after.getRange().getState());
    }

    /** A member that leaves can end a record by the release of its last attempt, although its accept has failed. */
    private static boolean isRejectedAtClose(Step step) {
        return step.request.getExchange().getCloses()
                && step.effects.replies().stream()
                        .anyMatch(reply -> isOwnRequest(step, reply.ticket())
                                && reply.outcome() instanceof Outcome.Ok<?> ok
                                && !((Reply) ok.value()).getResultsList().contains(AckResult.APPLIED));
    }

    /** By identity: a repeat also ends the wait of its original, whose acknowledgements were applied in an earlier step. */
    @SuppressWarnings("ReferenceEquality")
    private static boolean isOwnRequest(Step step, Request ticket) {
        return ticket == step.request;
    }

    private boolean isAcceptedIn(JobSelection period, Address address) {
        long ms = acceptedMs.getOrDefault(address, -1L);
        return ms >= period.getSinceMs() / 60_000 * 60_000 && ms < Math.ceilDiv(period.getBeforeMs(), 60_000) * 60_000;
    }

    private static boolean isResent(Step step, Address address) {
        return step.command().getJobs().getOutcomesCount() > 0
                && step.command().getJobs().getRangesList().stream()
                        .anyMatch(range -> range.getPartition().getPartition() == address.partition
                                && range.getFirst() <= address.offset
                                && address.offset < range.getFirst() + range.getCount());
    }

    private void readStored(Step step) {
        open = new HashMap<>();
        positions = new long[positions.length];
        stored.forEach((key, value) -> {
            Range range = value.getRun().getRange();
            for (long offset = range.getFirst(); offset < range.getFirst() + range.getCount(); offset++) {
                assertThat(
                        "2: open twice",
                        open.put(new Address(range.getPartition().getPartition(), offset), value.getRun()),
                        nullValue());
            }
            if (key.hasPosition()) {
                positions[key.getPosition().getPartition()] =
                        value.getPosition().getOffset();
            }
        });
        open.keySet()
                .forEach(address ->
                        assertThat("2: open and new", address.offset, lessThan(positions[address.partition])));
        step.effects.records().stream()
                .map(QueueRecord::key)
                .filter(StoredKey::hasSlot)
                .forEach(allSlots::add);
        // within a step, each end of an acknowledged range may split a run that is then removed
        peakRuns = Math.max(peakRuns, open.size() + 2);
        assertThat(
                "7: keys",
                allSlots.size(),
                lessThanOrEqualTo(peakRuns + step.request.getExchange().getAcksCount()));
    }

    private static boolean isReset(Step step, Address address) {
        boolean sought = step.request.hasSeek()
                && step.effects.replies().stream()
                        .anyMatch(reply -> reply.ticket().hasSeek() && reply.outcome() instanceof Outcome.Ok<?>);
        return (sought
                        && step.request.getSeek().getOffsetsList().stream()
                                .anyMatch(to -> to.getPartition().getPartition() == address.partition))
                || step.request.getScanned().getPartitionsList().stream()
                        .anyMatch(scan -> scan.getDiverged()
                                && scan.getPartition().getPartition() == address.partition
                                && scan.getNext() <= address.offset);
    }

    private static boolean names(Ack ack, Address address) {
        return ack.getPartition().getPartition() == address.partition
                && ack.getFirst() <= address.offset
                && address.offset <= ack.getLast();
    }

    /** Whether the step has such an acknowledgement of the record's last lock. */
    private static boolean acks(Step step, Address address, OpenRun run, Ack.Action... actions) {
        Exchange exchange = step.request.getExchange();
        return exchange.getAcksList().stream()
                .anyMatch(ack -> names(ack, address)
                        && List.of(actions).contains(ack.getAction())
                        && (exchange.getHolder() == 0
                                ? ack.getLockId() == run.getLockId()
                                : exchange.getHolder() == run.getHolder()));
    }

    private void checkChange(Step step, Address address, @Nullable OpenRun before, boolean wasNew) {
        OpenRun after = open.get(address);
        if (selects(step, address.partition, address.offset)) {
            assertThat(
                    "11: changed under a lock " + address,
                    before != null && before.getRange().getState() == State.LOCKED,
                    is(false));
            assertThat(
                    "11: cancelled " + address, after == null, is(step.command().getVerb() == JobCommand.Verb.CANCEL));
            hurried.add(topic.at(address.partition, address.offset).id());
            return;
        }
        if (before == null) {
            assertThat("1: done and open again " + address, after == null || wasNew, is(true));
            assertThat("2: skipped " + address, after != null || !wasNew || isGone(address), is(true));
            return;
        }
        State was = before.getRange().getState();
        boolean redrives = step.command().getJobs().getStatesList().equals(List.of(State.DEAD)) && was == State.DEAD;
        boolean copied = step.settings.deadLetterTopic().isEmpty()
                || step.request
                        .getCopied()
                        .getRecordsList()
                        .contains(Offset.newBuilder()
                                .setPartition(SimulatedTopic.partition(address.partition))
                                .setOffset(address.offset)
                                .build());
        assertThat(
                "6: no copy of " + address,
                was != State.DYING
                        || copied
                        || (after != null && after.getRange().getState() == State.DYING),
                is(true));
        if (after == null) {
            boolean fails = acks(step, address, before, Ack.Action.REJECT)
                    || (was == State.LOCKED && before.getRange().getDeliveries() >= step.settings.maxDeliveries());
            boolean dropped = !step.settings.keepsDead()
                    && (was == State.DYING
                            || (fails && step.settings.deadLetterTopic().isEmpty()));
            assertThat(
                    "2: lost " + address,
                    dropped
                            || acks(step, address, before, Ack.Action.ACCEPT)
                            || (redrives && step.command().getVerb() == JobCommand.Verb.PURGE)
                            || address.offset < topic.start(address.partition),
                    is(true));
        } else if (!redrives) {
            int given = acks(step, address, before, Ack.Action.GIVE_BACK) && was == State.LOCKED ? 1 : 0;
            assertThat(
                    "4: count of " + address,
                    after.getRange().getDeliveries(),
                    greaterThanOrEqualTo(before.getRange().getDeliveries() - given));
            assertThat(
                    "2: revived " + address,
                    was != State.DEAD || after.getRange().getState() == State.DEAD,
                    is(true));
        }
    }

    private boolean isGone(Address address) {
        // until it has noticed a truncation, the coordinator goes by what it has scanned before
        if (address.offset < topic.start(address.partition) || address.offset >= topic.end(address.partition)) {
            return true;
        }
        SimulatedTopic.Entry entry = topic.at(address.partition, address.offset);
        return entry.aborted() || topic.isCompacted(entry);
    }

    /** Forgets the locks that their workers have given up, or that may have expired. */
    private void endLocks(Step step) {
        Exchange exchange = step.request.getExchange();
        locks.entrySet().removeIf(lock -> {
            Granted granted = lock.getValue();
            boolean byHolder = exchange.getHolder() != 0 && exchange.getHolder() == granted.holder;
            return granted.untilMs <= step.wallMs
                    || (byHolder && exchange.getCloses())
                    || exchange.getAcksList().stream()
                            .anyMatch(ack ->
                                    names(ack, lock.getKey()) && (byHolder || ack.getLockId() == granted.lockId));
        });
    }

    private void checkReply(Step step, Request request, Reply reply, Map<Address, OpenRun> before) {
        Exchange exchange = request.getExchange();
        for (int i = 0; i < exchange.getAcksCount() && isOwnRequest(step, request); i++) {
            Ack ack = exchange.getAcks(i);
            Address address = new Address(ack.getPartition().getPartition(), ack.getFirst());
            OpenRun run = open.get(address);
            if (reply.getResults(i) == AckResult.APPLIED && ack.getAction() == Ack.Action.ACCEPT) {
                accepted.add(address);
            } else if (reply.getResults(i) == AckResult.APPLIED
                    && ack.getAction() == Ack.Action.EXTEND
                    && run != null) {
                locks.put(address, new Granted(run.getLockId(), run.getHolder(), step.wallMs + step.settings.lockMs()));
            }
        }
        boolean repeated = reply.getRangesCount() > 0 && !usedLocks.add(exchange.getLockId());
        int records = 0;
        for (Range range : reply.getRangesList()) {
            for (long offset = range.getFirst(); offset < range.getFirst() + range.getCount(); offset++, records++) {
                Address address = new Address(range.getPartition().getPartition(), offset);
                OpenRun earlier = before.get(address);
                assertThat(
                        "3: lock not stored",
                        Objects.requireNonNull(open.get(address), "3: not open").getLockId(),
                        is(exchange.getLockId()));
                if (!repeated
                        || earlier == null
                        || earlier.getLockId() != exchange.getLockId()
                        || earlier.getRange().getState() != State.LOCKED) {
                    checkDelivery(step, address, range, earlier);
                    locks.put(address, new Granted(exchange.getLockId(), exchange.getHolder(), range.getTimeMs()));
                }
            }
        }
        assertThat("more than asked", exchange.getWholeBatches() || records <= exchange.getMaxRecords(), is(true));
    }

    private void checkDelivery(Step step, Address address, Range range, @Nullable OpenRun earlier) {
        SimulatedTopic.Entry entry = topic.at(address.partition, address.offset);
        assertThat("1: accepted and delivered " + address, accepted.contains(address), is(false));
        assertThat("3: locked twice " + address, locks.get(address), nullValue());
        assertThat("4: deliveries", range.getDeliveries(), lessThanOrEqualTo(step.settings.maxDeliveries()));
        assertThat(
                "5: early " + address, hurried.contains(entry.id()) ? 0 : entry.dueMs(), lessThanOrEqualTo(latestMs));
        assertThat("5: aborted or paused", entry.aborted() || step.settings.paused(), is(false));
        if (earlier != null
                && earlier.getRange().getState() == State.DELAYED
                && !selects(step, address.partition, address.offset)) {
            assertThat(
                    "5: before its back-off " + address, earlier.getRange().getTimeMs(), lessThanOrEqualTo(latestMs));
        }
        if (entry.key() != 0 && step.settings.orderedByKey()) {
            open.forEach((other, run) -> {
                State state = run.getRange().getState();
                boolean same = other.partition == address.partition
                        && other.offset != address.offset
                        && run.getKeyHash() == entry.key();
                boolean holds = state == State.LOCKED
                        || (other.offset < address.offset && state != State.DEAD && state != State.DYING);
                assertThat("3: " + other + " holds the key of " + address, same && holds, is(false));
            });
        }
    }
}
