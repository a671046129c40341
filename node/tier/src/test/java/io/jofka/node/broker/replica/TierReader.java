package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService.Query;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.storage.Log.AbortedTransaction;
import io.jofka.node.storage.Log.EpochEnd;
import io.jofka.node.storage.Log.TimestampedOffset;
import io.jofka.node.storage.LogSlice;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Reads a partition from its start again and again, looks up offsets, and compares all answers with the model. */
final class TierReader {
    private static final long MS = ReplicaWorld.MS;
    private static final int ADDRESS = 50;
    private static final TimestampedOffset NONE = new TimestampedOffset(-1, -1, -1);

    private final TierWorld tier;
    private final ReplicaWorld world;
    private final TierHistory history;
    private final PlainLog model;
    private long position;
    private boolean lastPass;
    /** Repeated until it is answered. */
    private Query query = new Query.Earliest();

    TierReader(TierWorld tier, TierHistory history) {
        this.tier = tier;
        this.world = tier.world;
        this.history = history;
        this.model = history.log;
        next();
    }

    /** Starts a pass that skips nothing. */
    void rewind() {
        lastPass = true;
        position = 0;
    }

    boolean isAtEnd() {
        return position >= model.end();
    }

    private void next() {
        tier.atLeader(ADDRESS, history, broker -> {
            LeaderReplica leader = broker.leader(history.partition);
            if (leader != null && history.covers(leader.offsets().leaderEpoch())) {
                Isolation isolation =
                        world.random.nextInt(4) > 0 ? Isolation.READ_COMMITTED : Isolation.READ_UNCOMMITTED;
                fetch(broker, leader, isolation);
                if (!lastPass || world.random.nextInt(4) == 0) {
                    lookUp(broker, leader, isolation);
                    readFollowers(isolation);
                }
            }
        });
        if (!lastPass || !isAtEnd()) {
            world.after((1 + world.random.nextInt(lastPass ? 4 : 80)) * MS, this::next);
        }
    }

    private void fetch(ReplicaBroker broker, LeaderReplica leader, Isolation isolation) {
        if (!lastPass && (isAtEnd() || world.random.nextInt(8) == 0)) {
            position = world.random.nextLong(model.end() + 1);
        }
        boolean isCurrent = leader.offsets().leaderEpoch() == history.state().leaderEpoch();
        int lastEpoch = isCurrent && position > history.removable() && world.random.nextBoolean()
                ? model.at(position - 1)
                        .map(batch -> batch.header().leaderEpoch())
                        .orElse(-1)
                : -1;
        FetchPosition from = new FetchPosition(
                history.id(), position, -1, lastEpoch, 1 + world.random.nextInt(lastPass ? 10_000 : 1_500));
        switch (broker.fetch()
                .fetch(new FetchRequest(List.of(from), 0, 1 << 20, 0, isolation))
                .getFirst()) {
            case FetchOutcome.Data data -> {
                try (LogSlice _ = data.slice()) {
                    position = check(
                            position, data, isolation, position < leader.log().logStartOffset());
                }
            }
            case FetchOutcome.Diverged diverged ->
                throw history.violation(
                        "I5 a reader at " + position + " after epoch " + lastEpoch + " gets " + diverged);
            case FetchOutcome.Rejected rejected -> {
                tier.reachedIf(
                        rejected.fault() == Fault.REMOTE_UNAVAILABLE && !rejected.isLoading(),
                        TierPath.REMOTE_READ_FAILED);
                if (rejected.fault() == Fault.OFFSET_OUT_OF_RANGE && isCurrent) {
                    if (position >= history.removable()) {
                        throw history.violation(
                                "I5 a reader at " + position + " after epoch " + lastEpoch + " gets " + rejected);
                    }
                    position = rejected.offsets().logStartOffset();
                }
            }
        }
    }

    private void readFollowers(Isolation isolation) {
        long offset = world.random.nextLong(model.end() + 1);
        if (world.random.nextInt(3) == 0 && !history.hadUncleanElection()) {
            RackReader.read(
                    world,
                    history.partition,
                    offset,
                    isolation,
                    data -> tier.reachedIf(check(offset, data, isolation, false) > offset, TierPath.FOLLOWER_READ));
        }
    }

    /** Returns the offset after the batches. */
    private long check(long offset, FetchOutcome.Data data, Isolation isolation, boolean remote) {
        List<PlainBatch> batches = PlainBatch.split(data.slice().toBuffer());
        long next = offset;
        for (PlainBatch batch : batches) {
            if (!model.at(next).equals(Optional.of(batch))) {
                throw history.violation("I5 a reader at " + next + " gets " + batch + " instead of " + model.at(next));
            }
            if (isolation == Isolation.READ_COMMITTED && batch.isTransactionalData() && !history.isUndecided(batch)) {
                checkOutcome(batch, batches, data.aborted(), remote);
            }
            tier.reachedIf(remote, TierPath.REMOTE_READ);
            next = batch.end();
        }
        return next;
    }

    /** Kafka's clients hide a producer's batches from the first offset up to a marker; the REST API uses both offsets. */
    private void checkOutcome(
            PlainBatch batch, List<PlainBatch> response, List<AbortedTransaction> aborted, boolean remote) {
        boolean expected = history.markerOf(batch)
                .orElseThrow(
                        () -> history.violation("I5 a committed read returns " + batch + " of an open transaction"))
                .isAbortMarker();
        boolean byMarker = false;
        boolean byRange = false;
        for (AbortedTransaction one : aborted) {
            if (one.producerId() == batch.producer() && one.firstOffset() < batch.end()) {
                byRange |= one.lastOffset() >= batch.base();
                byMarker |= response.stream()
                        .noneMatch(other -> other.producer() == batch.producer()
                                && other.base() >= one.firstOffset()
                                && other.base() < batch.base()
                                && other.isAbortMarker());
            }
        }
        if (byMarker != expected || byRange != expected) {
            throw history.violation("I5 " + batch + " is " + (expected ? "aborted" : "committed") + ", but a "
                    + (remote ? "remote" : "local") + " read from "
                    + response.getFirst().base() + " lists " + aborted);
        }
        tier.reachedIf(remote, expected ? TierPath.REMOTE_ABORTED_READ : TierPath.REMOTE_COMMITTED_READ);
    }

    private void lookUp(ReplicaBroker broker, LeaderReplica leader, Isolation isolation) {
        // the lookup may apply a pending log start
        Outcome<TimestampedOffset> outcome = broker.offsets().find(history.id(), query, isolation, -1);
        PartitionOffsets offsets = leader.offsets();
        long end = isolation == Isolation.READ_COMMITTED ? offsets.lastStableOffset() : offsets.highWatermark();
        Collection<TimestampedOffset> records = model.records(offsets.logStartOffset(), end);
        if (outcome instanceof Outcome.Ok<TimestampedOffset>(var found)) {
            TimestampedOffset expected = switch (query) {
                case Query.AtTime at ->
                    records.stream()
                            .filter(record -> record.timestampMs() >= at.timestampMs())
                            .findFirst()
                            .orElse(NONE);
                case Query.MaxTimestamp _ ->
                    records.stream()
                            .reduce(NONE, (best, record) -> record.timestampMs() > best.timestampMs() ? record : best);
                // the protocol permits an unknown epoch, so the start needs no store
                default ->
                    new TimestampedOffset(
                            offsets.logStartOffset(),
                            -1,
                            found.leaderEpoch() < 0
                                    ? -1
                                    : records.stream().findFirst().orElse(found).leaderEpoch());
            };
            if (!found.equals(expected)) {
                throw history.violation("I5 " + query + " below " + end + " finds " + found + " instead of " + expected
                        + " in " + offsets + ", local from " + leader.log().logStartOffset());
            }
            tier.reachedIf(
                    found.timestampMs() >= 0 && found.offset() < leader.log().logStartOffset(),
                    TierPath.REMOTE_TIME_LOOKUP);
            query = anyQuery();
        }
        if (position >= offsets.logStartOffset()
                && offsets.leaderEpoch() == history.state().leaderEpoch()) {
            model.at(position).ifPresent(batch -> checkEpochEnd(broker, batch));
        }
    }

    private Query anyQuery() {
        long timeMs = tier.wallMs() - world.random.nextLong(world.now / MS + 1);
        return switch (world.random.nextInt(5)) {
            case 0 -> new Query.MaxTimestamp();
            case 1 -> new Query.Earliest();
            default -> new Query.AtTime(timeMs / 10 * 10);
        };
    }

    /** An end that is too low makes consumers report a truncation. */
    private void checkEpochEnd(ReplicaBroker broker, PlainBatch batch) {
        int epoch = batch.header().leaderEpoch();
        Optional<PlainBatch> next = model.from(batch.end()).stream()
                .filter(later -> later.header().leaderEpoch() > epoch)
                .findFirst();
        if (broker.offsets().endOffsetFor(history.id(), epoch, -1) instanceof Outcome.Ok<EpochEnd>(var found)
                && (found.epoch() != epoch
                        || (next.isPresent()
                                ? found.endOffset() != next.get().base()
                                : found.endOffset() < model.end()))) {
            throw history.violation("I5 epoch " + epoch + " ends before " + next + ", but the leader says " + found);
        }
    }
}
