package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.TransactionAdmission;
import io.jofka.node.broker.TransactionAdmission.Response;
import io.jofka.node.broker.TransactionMarkers.Marker;
import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;

/** A producer of transactions, with the part of the coordinator that decides them and writes their markers. */
final class ReplicaTransactionalProducer {
    private static final long MS = ReplicaWorld.MS;
    private static final long WALL_MS = 1_767_225_600_000L;
    private static final int COORDINATOR_EPOCH = 1;
    private static final int TIMEOUT_MS = 5_000;

    final long id;
    private final ReplicaWorld world;
    private final int address;
    /** Whether each transaction has an epoch of its own, and batches add their partition to it (KIP-890). */
    private final boolean raises;

    private final Map<Integer, List<String>> committed = new HashMap<>();
    private final Map<Integer, Integer> sequences = new HashMap<>();
    private final Map<Integer, List<String>> values = new HashMap<>();
    private final Set<Integer> partitions = new HashSet<>();
    private final Set<String> current = new HashSet<>();
    private final Set<String> aborted = new HashSet<>();
    private short epoch;
    private long number;
    private int counter;
    private int attempts;
    private boolean open;
    private boolean ending;
    private boolean idle;

    ReplicaTransactionalProducer(ReplicaWorld world, int address, long id) {
        this.world = world;
        this.address = address;
        this.id = id;
        this.raises = world.random.nextBoolean();
    }

    void end() {
        ending = true;
    }

    boolean isIdle() {
        return idle;
    }

    /** The values of committed transactions in this partition. */
    List<String> committed(int partition) {
        return committed.getOrDefault(partition, List.of());
    }

    /** Whether compaction may remove this value. */
    boolean hasAborted(String value) {
        return aborted.contains(value);
    }

    // ---------------------------------------------------------------- the coordinator

    Response admit(int partition, TransactionAdmission.Producer producer) {
        if (producer.epoch() != epoch) {
            return new Response.Rejected(Fault.FENCED_PRODUCER, "the epoch is " + epoch);
        }
        if (!open || (!producer.adds() && !partitions.contains(partition))) {
            return new Response.Rejected(Fault.INVALID_TXN_STATE, "not in the open transaction");
        }
        partitions.add(partition);
        return new Response.Admitted(number);
    }

    private void decide(boolean commit, boolean abandoned) {
        open = false;
        if (commit) {
            values.forEach((partition, sent) ->
                    committed.computeIfAbsent(partition, _ -> new ArrayList<>()).addAll(sent));
        }
        if (!commit) {
            aborted.addAll(current);
        }
        current.clear();
        if (raises || abandoned) {
            epoch++;
            sequences.clear();
        }
        Marker marker = new Marker(id, epoch, number, commit, COORDINATOR_EPOCH);
        Set<Integer> missing = new HashSet<>(partitions);
        List.copyOf(missing).forEach(partition -> write(marker, partition, missing));
        written(missing);
    }

    /** Repeats the marker until the partition has it; late repetitions may arrive in later transactions. */
    private void write(Marker marker, int partition, Set<Integer> missing) {
        if (!missing.contains(partition) || marker.number() != number) {
            return;
        }
        PartitionImage state = world.controller.partition(partition);
        atLeader(state.leader(), (broker, node) -> {
            var _ = broker.markers()
                    .write(ReplicaController.id(partition), state.leaderEpoch(), marker, TIMEOUT_MS)
                    .thenAccept(outcome -> {
                        if (outcome instanceof ProduceOutcome.Appended done) {
                            world.mark(done.duplicate() ? Mark.MARKER_REPEATED : Mark.MARKER_WRITTEN);
                            world.send(node, address, () -> {
                                if (marker.number() == number && missing.remove(partition)) {
                                    written(missing);
                                }
                            });
                        }
                    });
        });
        world.after((20 + world.random.nextInt(150)) * MS, () -> write(marker, partition, missing));
    }

    private void written(Set<Integer> missing) {
        if (missing.isEmpty()) {
            number++;
            if (ending) {
                idle = true;
            } else {
                world.after((1 + world.random.nextInt(30)) * MS, this::begin);
            }
        }
    }

    // ---------------------------------------------------------------- the client

    void begin() {
        open = true;
        values.clear();
        partitions.clear();
        send(1 + world.random.nextInt(4));
    }

    /** Sends one batch after the other, then ends the transaction. */
    private void send(int batches) {
        if (batches == 0) {
            decide(world.random.nextInt(3) > 0, false);
            return;
        }
        int partition = world.random.nextInt(world.checks.partitions());
        if (!raises) {
            partitions.add(partition);
        }
        List<String> sent = new ArrayList<>();
        for (int i = 1 + world.random.nextInt(3); i > 0; i--) {
            String value = "t" + id + "-" + counter++;
            sent.add(value);
            current.add(value);
        }
        attempt(partition, sent, batches);
    }

    private void attempt(int partition, List<String> sent, int batches) {
        int attempt = ++attempts;
        short current = epoch;
        int sequence = sequences.getOrDefault(partition, 0);
        PartitionImage state = world.controller.partition(partition);
        int target = world.random.nextInt(6) == 0 ? 1 + world.random.nextInt(world.nodes.size()) : state.leader();
        atLeader(target, (broker, node) -> {
            var batch = Batches.transactional(id, current, sequence, WALL_MS + world.now / MS, sent);
            var transaction = new ProduceService.Transaction(Long.toString(id), raises);
            var _ = broker.produce()
                    .produce(
                            ReplicaController.id(partition),
                            batch,
                            new ProduceOptions(Acks.ALL, TIMEOUT_MS, false, Optional.of(transaction)))
                    .thenAccept(outcome -> world.send(node, address, () -> {
                        if (attempt == attempts && outcome instanceof ProduceOutcome.Appended) {
                            attempts++;
                            sequences.merge(partition, sent.size(), Integer::sum);
                            values.computeIfAbsent(partition, _ -> new ArrayList<>())
                                    .addAll(sent);
                            send(batches - 1);
                        }
                    }));
        });
        world.after((50 + world.random.nextInt(250)) * MS, () -> {
            if (attempt != attempts) {
                return;
            }
            if (world.random.nextInt(8) == 0) {
                attempts++;
                world.mark(Mark.TRANSACTION_ABANDONED);
                decide(false, true);
            } else {
                attempt(partition, sent, batches);
            }
        });
    }

    private void atLeader(int leader, BiConsumer<ReplicaBroker, Integer> call) {
        if (leader > 0) {
            world.send(address, leader, () -> {
                ReplicaNode node = world.nodes.get(leader);
                ReplicaBroker broker = node == null ? null : node.broker();
                if (broker != null) {
                    call.accept(broker, leader);
                }
            });
        }
    }

    @Override
    public String toString() {
        return id + " in epoch " + epoch + ", transaction " + number + (open ? ", open" : ", ending") + " in "
                + partitions;
    }
}
