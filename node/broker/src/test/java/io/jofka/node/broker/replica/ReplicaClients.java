package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.broker.replica.ReplicaWorld.Planted;
import io.jofka.node.common.Outcome;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.storage.LogSlice;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Producers, readers, and a client that deletes old records. */
public final class ReplicaClients {
    private static final long MS = ReplicaWorld.MS;
    private static final int ADDRESS = 50;
    private static final long WALL_MS = 1_767_225_600_000L;

    private final ReplicaWorld world;
    private final List<Producer> producers = new ArrayList<>();
    private boolean ending;

    /** @param deletes whether old records may be deleted */
    public ReplicaClients(ReplicaWorld world, boolean deletes) {
        this.world = world;
        int count = 1 + world.random.nextInt(3);
        for (int i = 1; i <= count; i++) {
            Producer producer = new Producer(i, world.random.nextInt(4));
            producers.add(producer);
            world.after(i * MS, producer::attempt);
        }
        read();
        if (world.random.nextInt(3) == 0 && deletes) {
            delete();
        }
    }

    /** Each producer stops after its next acknowledged batch. */
    public void end() {
        ending = true;
    }

    boolean isIdle() {
        return producers.stream().allMatch(producer -> producer.idle);
    }

    private int anyNode() {
        return 1 + world.random.nextInt(world.nodes.size());
    }

    private @Nullable ReplicaBroker broker(int id) {
        ReplicaNode node = world.nodes.get(id);
        return node == null ? null : node.broker();
    }

    private void read() {
        int partition = world.random.nextInt(world.checks.partitions());
        long committed = world.checks.committed(partition);
        long from = Math.max(world.checks.start(partition), committed - world.random.nextInt(6));
        PartitionImage state = world.controller.partition(partition);
        int id = state.leader() > 0 && world.random.nextInt(4) > 0 ? state.leader() : anyNode();
        world.send(ADDRESS, id, () -> {
            ReplicaBroker broker = broker(id);
            if (broker != null) {
                read(broker, partition, from, state.leaderEpoch());
                lookUp(broker, partition);
                RackReader.read(
                        world,
                        partition,
                        from,
                        Isolation.READ_UNCOMMITTED,
                        data -> ReplicaStore.records(data.slice().toBuffer())
                                .forEach((at, value) -> world.checks.observed(partition, at, value)));
            }
        });
        world.after((5 + world.random.nextInt(70)) * MS, this::read);
    }

    private void read(ReplicaBroker broker, int partition, long from, int epoch) {
        FetchPosition position = new FetchPosition(ReplicaController.id(partition), from, epoch, -1, 4_096);
        FetchOutcome outcome = broker.fetch()
                .fetch(new FetchRequest(List.of(position), 0, 1 << 20, 0, Isolation.READ_UNCOMMITTED))
                .getFirst();
        if (outcome instanceof FetchOutcome.Data data) {
            world.checks.fetched(partition, broker.node().id, Isolation.READ_UNCOMMITTED, data);
            try (LogSlice slice = data.slice()) {
                ReplicaStore.records(slice.toBuffer())
                        .forEach((at, value) -> world.checks.observed(partition, at, value));
            }
        } else if (outcome instanceof FetchOutcome.Rejected rejection
                && rejection.fault() == Fault.OFFSET_OUT_OF_RANGE) {
            world.checks.outOfRange(partition, from);
        }
    }

    private void lookUp(ReplicaBroker broker, int partition) {
        if (broker.offsets().offsets(ReplicaController.id(partition), -1)
                instanceof Outcome.Ok<PartitionOffsets>(PartitionOffsets offsets)) {
            world.checks.lookedUp(partition, offsets);
        }
    }

    /** Deletes records older than the last acknowledged one of each producer: no producer will retry them. */
    private void delete() {
        int partition = world.random.nextInt(world.checks.partitions());
        long before = producers.stream()
                .filter(producer -> producer.partition == partition)
                .mapToLong(producer -> producer.acknowledged)
                .min()
                .orElse(0);
        int leader = world.controller.partition(partition).leader();
        if (before > 0 && leader > 0) {
            world.checks.deleting(partition, before);
            world.send(ADDRESS, leader, () -> {
                ReplicaBroker broker = broker(leader);
                LeaderReplica replica = broker == null ? null : broker.leader(partition);
                if (replica != null) {
                    var _ = replica.deleteRecords(before).thenAccept(result -> {
                        if (result instanceof Outcome.Ok<Long>) {
                            world.checks.deleted(partition, before);
                            world.mark(Mark.LOG_START_ADVANCED);
                        }
                    });
                }
            });
        }
        world.after((100 + world.random.nextInt(600)) * MS, this::delete);
    }

    /** Sends one batch at a time. An idempotent producer retries through any node until it is acknowledged. */
    private final class Producer {
        final int number;
        final int partition;
        private final boolean idempotent;
        private final boolean all;
        boolean idle;
        /** Offset of its newest batch that was acknowledged with acks=all, or 0. */
        long acknowledged;

        private int sequence;
        private int count = 1;
        private int tries;

        Producer(int number, int kind) {
            this.number = number;
            this.idempotent = kind > 1;
            this.all = kind > 0;
            this.partition = number % world.checks.partitions();
        }

        private void attempt() {
            int attempt = ++tries;
            int first = sequence;
            String[] values = new String[count];
            for (int i = 0; i < count; i++) {
                values[i] = (idempotent ? "" : ReplicaChecks.UNORDERED) + number + "-" + (first + i);
            }
            int leader = world.controller.partition(partition).leader();
            int id = leader < 0 || world.random.nextInt(5) == 0 ? anyNode() : leader;
            long producerId =
                    1_000 + number + (world.planted == Planted.RETRY_UNDER_ANOTHER_PRODUCER_ID ? 1_000L * attempt : 0);
            boolean lowerAcks = world.planted == Planted.ACKNOWLEDGED_BEFORE_REPLICATION;
            world.send(ADDRESS + number, id, () -> {
                ReplicaBroker broker = broker(id);
                if (broker != null) {
                    long nowMs = WALL_MS + world.now / MS;
                    var batch = Batches.ofOwnKeys(idempotent ? producerId : -1, first, nowMs, values);
                    var _ = broker.produce()
                            .produce(
                                    ReplicaController.id(partition),
                                    batch,
                                    new ProduceOptions(all && !lowerAcks ? Acks.ALL : Acks.LEADER, 60_000, false))
                            .thenAccept(outcome -> answered(broker, id, attempt, values, outcome));
                }
            });
            world.after(250 * MS, () -> received(attempt, new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "late")));
        }

        /** Called on the node. The response is lost if the node has stopped since. */
        private void answered(ReplicaBroker from, int id, int attempt, String[] values, ProduceOutcome outcome) {
            if (broker(id) != from) {
                return;
            }
            if (outcome instanceof ProduceOutcome.Appended done && all) {
                for (int i = 0; i < values.length; i++) {
                    world.checks.observed(partition, done.baseOffset() + i, values[i]);
                }
                acknowledged = Math.max(acknowledged, done.baseOffset());
                if (done.duplicate()) {
                    world.mark(Mark.DUPLICATE_ANSWERED);
                }
                if (from.leader(partition) == null) {
                    world.mark(Mark.ORPHANED_APPEND_ACKNOWLEDGED);
                }
            }
            if (outcome instanceof ProduceOutcome.Rejected rejection && attempt == tries) {
                rejected(rejection, id);
            }
            world.send(id, ADDRESS + number, () -> received(attempt, outcome));
        }

        private void received(int attempt, ProduceOutcome outcome) {
            if (attempt != tries) {
                return;
            }
            tries++;
            boolean retry = !(outcome instanceof ProduceOutcome.Appended)
                    && (idempotent || outcome instanceof ProduceOutcome.Rejected);
            if (!retry) {
                sequence += count;
                count = 1 + world.random.nextInt(3);
            }
            if (ending && !retry) {
                idle = true;
            } else {
                world.after((5 + world.random.nextInt(30)) * MS, this::attempt);
            }
        }

        /** A stale leader may reject anything, because it may lack the producer's last batches. */
        private void rejected(ProduceOutcome.Rejected rejection, int by) {
            if (rejection.detail().equals(OrphanedAppend.GONE)) {
                world.mark(Mark.ORPHANED_APPEND_LOST);
            } else if (rejection.fault() == Fault.NOT_LEADER) {
                world.mark(Mark.STALE_LEADER_REJECTED);
            } else if (rejection.fault() == Fault.NOT_ENOUGH_REPLICAS) {
                world.mark(Mark.NOT_ENOUGH_IN_SYNC_REPLICAS);
            } else if (!RETRIABLE.contains(rejection.fault())
                    && world.controller.partition(partition).leader() == by) {
                throw new AssertionError("producer " + number + " was rejected by node " + by + ": " + rejection);
            }
        }
    }

    /** Faults after which a producer retries. Any other would stop a producer that behaves correctly. */
    private static final Set<Fault> RETRIABLE = Set.of(
            Fault.LEADER_NOT_AVAILABLE,
            Fault.SHUTTING_DOWN,
            Fault.UNKNOWN_TOPIC_OR_PARTITION,
            Fault.STORAGE_OFFLINE,
            Fault.DISK_FULL,
            Fault.RECORD_TOO_LARGE);
}
