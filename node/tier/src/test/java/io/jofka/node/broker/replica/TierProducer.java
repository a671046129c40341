package io.jofka.node.broker.replica;

import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.storage.Log;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.LongStream;

/** An idempotent producer. It repeats batches that are acknowledged, too, as if their responses had been lost. */
final class TierProducer {
    private static final long MS = ReplicaWorld.MS;
    private static final int ADDRESS = 51;
    private static final Set<Fault> RETRIABLE = Set.of(
            Fault.NOT_LEADER,
            Fault.NOT_ENOUGH_REPLICAS,
            Fault.LEADER_NOT_AVAILABLE,
            Fault.SHUTTING_DOWN,
            Fault.UNKNOWN_TOPIC_OR_PARTITION,
            Fault.STORAGE_OFFLINE,
            Fault.DISK_FULL);

    private final TierWorld tier;
    private final ReplicaWorld world;
    private final TierHistory history;
    /** Such a producer seldom sends a new batch, so that only the store knows it. */
    private final boolean dormant;

    private long id;
    private int sequence;
    private List<Long> timestamps = List.of();
    private int attempts;
    private boolean idle;

    TierProducer(TierWorld tier, TierHistory history, boolean dormant) {
        this.tier = tier;
        this.world = tier.world;
        this.history = history;
        this.dormant = dormant;
        this.id = dormant ? 2_000 : 1_000;
        nextBatch();
        attempt();
    }

    boolean isIdle() {
        return idle;
    }

    /** Timestamps are out of order, and often equal. */
    private void nextBatch() {
        sequence += timestamps.size();
        timestamps = LongStream.range(0, 1 + world.random.nextInt(3))
                .mapToObj(_ -> (tier.wallMs() + world.random.nextInt(-100, world.random.nextInt(30) == 0 ? 1_500 : 100))
                        / 20
                        * 20)
                .toList();
    }

    private ByteBuffer batch() {
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1).producer(id, (short) 0, sequence);
        timestamps.forEach(
                timestampMs -> builder.append(timestampMs, null, Batches.bytes(id + "-" + sequence), List.of()));
        return builder.build(0, -1);
    }

    private void attempt() {
        int attempt = ++attempts;
        tier.atLeader(ADDRESS, history, broker -> {
            if (attempt == attempts) {
                LeaderReplica leader = broker.leader(history.partition);
                boolean isCurrent = leader != null
                        && leader.offsets().leaderEpoch() == history.state().leaderEpoch();
                var _ = broker.produce()
                        .produce(history.id(), batch(), new ProduceOptions(Acks.ALL, 60_000, false))
                        .thenAccept(outcome -> world.send(
                                broker.node().id, ADDRESS, () -> received(attempt, broker, isCurrent, outcome)));
            }
        });
        world.after(200 * MS, () -> {
            if (attempt == attempts) {
                attempt();
            }
        });
    }

    private void received(int attempt, ReplicaBroker from, boolean isCurrent, ProduceOutcome outcome) {
        if (attempt != attempts || tier.isDeleted()) {
            return;
        }
        attempts++;
        if (outcome instanceof ProduceOutcome.Appended done) {
            acknowledged(from, done);
            idle = tier.isEnding();
            if (world.random.nextInt(12) < (dormant ? 1 : 11)) {
                nextBatch();
            }
        } else if (outcome instanceof ProduceOutcome.Rejected rejected
                && isCurrent
                && !RETRIABLE.contains(rejected.fault())) {
            if (rejected.fault() != Fault.SEQUENCE_GAP || !history.hadUncleanElection()) {
                throw history.violation("I5 node " + from.node().id + " rejects a correct producer: " + rejected);
            }
            id++;
            sequence = 0;
        }
        if (!idle) {
            world.after((10 + world.random.nextInt(dormant ? 300 : 60)) * MS, this::attempt);
        }
    }

    private void acknowledged(ReplicaBroker from, ProduceOutcome.Appended done) {
        Optional<PlainBatch> stored = history.log.at(done.baseOffset());
        if (!history.hadUncleanElection()
                && stored.filter(batch ->
                                batch.producer() == id && batch.header().baseSequence() == sequence)
                        .isEmpty()) {
            throw history.violation(
                    "I5 sequence " + sequence + " of " + id + " got " + done + ", where the log has " + stored);
        }
        Log local = from.log(history.partition);
        tier.reachedIf(
                done.duplicate()
                        && local != null
                        && done.lastOffset() < local.logStartOffset()
                        && done.baseOffset() >= history.removable(),
                TierPath.RETRY_OF_REMOTE_BATCH);
    }
}
