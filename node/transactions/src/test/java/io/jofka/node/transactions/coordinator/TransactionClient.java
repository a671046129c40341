package io.jofka.node.transactions.coordinator;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse.Committed;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.transactions.machine.ProducerEpoch;
import io.jofka.node.transactions.machine.TransactionRequest;
import io.jofka.node.transactions.machine.TransactionRequest.Add;
import io.jofka.node.transactions.machine.TransactionRequest.End;
import io.jofka.node.transactions.machine.TransactionRequest.Init;
import io.jofka.node.transactions.machine.TransactionResponse.Owner;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A program that writes transactions as Kafka's clients do: it repeats requests after errors that allow it, and starts
 * again after others.
 */
final class TransactionClient {
    private static final Set<Fault> RETRIED = EnumSet.of(
            Fault.NOT_COORDINATOR,
            Fault.COORDINATOR_NOT_AVAILABLE,
            Fault.COORDINATOR_LOAD_IN_PROGRESS,
            Fault.CONCURRENT_TRANSACTIONS,
            Fault.OUTCOME_UNKNOWN,
            Fault.PRECONDITION_FAILED,
            Fault.NOT_LEADER,
            Fault.NOT_ENOUGH_REPLICAS);

    /** One transaction, as the client knows it. */
    static final class Attempt {
        final String name;
        final int number;
        final List<String> acknowledged = new ArrayList<>();
        boolean hasOffset;
        boolean commitSent;
        Optional<Boolean> committed = Optional.empty();

        Attempt(String name, int number) {
            this.name = name;
            this.number = number;
        }

        @Override
        public String toString() {
            return name + " " + acknowledged + ", commit sent: " + commitSent + ", committed: " + committed;
        }
    }

    final List<Attempt> attempts = new ArrayList<>();
    final int number;
    private final TransactionWorld world;
    private final String id;
    /** Whether each transaction has an epoch of its own (KIP-890). */
    private final boolean raises;

    private final Map<Integer, Integer> sequences = new HashMap<>();
    private ProducerEpoch producer = new ProducerEpoch(-1, (short) -1);
    private long connectedNanos;
    boolean ended;

    TransactionClient(TransactionWorld world, int number, String id, boolean raises) {
        this.world = world;
        this.number = number;
        this.id = id;
        this.raises = raises;
    }

    private void later(Runnable next) {
        world.time.after(5 + world.random.nextInt(60), next);
    }

    /** Starts, as a new process or as one that recovers. */
    void start() {
        boolean recovers = producer.id() >= 0 && world.random.nextBoolean();
        coordinator(
                () -> new Init(
                        id, 500 + world.random.nextInt(5_000), recovers ? Optional.of(producer) : Optional.empty()),
                this::own);
    }

    private void own(Owner owner) {
        if (!owner.producer().equals(producer)) {
            sequences.clear();
        }
        producer = owner.producer();
        later(this::begin);
    }

    private void startAgain() {
        if (world.random.nextBoolean()) {
            producer = new ProducerEpoch(-1, (short) -1);
        }
        later(this::start);
    }

    @FunctionalInterface
    private interface Request {
        TransactionRequest<?> now();
    }

    @SuppressWarnings("unchecked")
    private <A> void coordinator(Request request, Consumer<A> next) {
        var _ = world.coordinator(request.now()).thenAccept(outcome -> {
            switch (outcome) {
                case Outcome.Ok<?>(Object response) -> next.accept((A) response);
                case Outcome.Rejected<?>(Fault fault, String _, String _) -> {
                    // without an answer, a client gives up the connection
                    connectedNanos = world.time.clock.nanos();
                    later(RETRIED.contains(fault) ? () -> coordinator(request, next) : this::startAgain);
                }
            }
        });
    }

    private void begin() {
        if (ended) {
            return;
        }
        Attempt attempt = new Attempt(number + "." + attempts.size(), attempts.size());
        attempts.add(attempt);
        List<Integer> targets = new ArrayList<>();
        for (int i = 0; i < TransactionWorld.PARTITIONS; i++) {
            if (world.random.nextBoolean()) {
                targets.add(i);
            }
        }
        boolean withOffset = targets.isEmpty() || world.random.nextBoolean();
        if (raises) {
            send(attempt, targets, withOffset);
        } else {
            PartitionSet all = PartitionSet.of(
                    targets.stream().map(TransactionWorld::partition).toList());
            List<String> groups = withOffset ? List.of(TransactionWorld.GROUP) : List.of();
            ProducerEpoch owner = producer;
            coordinator(
                    () -> new Add(id, owner, all, groups, OptionalLong.of(connectedNanos)),
                    _ -> send(attempt, targets, withOffset));
        }
    }

    private void send(Attempt attempt, List<Integer> targets, boolean withOffset) {
        if (world.random.nextInt(60) == 0) {
            // the process is killed
            startAgain();
        } else if (!targets.isEmpty()) {
            int partition = targets.getFirst();
            String text = attempt.name + ":" + partition;
            int sequence = sequences.getOrDefault(partition, 0);
            var _ = world.produce(id, partition, producer, sequence, text, raises)
                    .thenAccept(outcome -> {
                        switch (outcome) {
                            case ProduceOutcome.Appended _ -> {
                                sequences.put(partition, sequence + 1);
                                attempt.acknowledged.add(text);
                                send(attempt, targets.subList(1, targets.size()), withOffset);
                            }
                            case ProduceOutcome.Unknown _ -> later(() -> send(attempt, targets, withOffset));
                            case ProduceOutcome.Rejected rejection ->
                                later(
                                        RETRIED.contains(rejection.fault())
                                                ? () -> send(attempt, targets, withOffset)
                                                : this::startAgain);
                        }
                    });
        } else if (withOffset) {
            sendOffset(attempt);
        } else {
            end(attempt);
        }
    }

    private void sendOffset(Attempt attempt) {
        NewOffset offset = new NewOffset(TransactionWorld.partition(number), attempt.number, OptionalInt.empty(), "");
        CommitOffsets commit =
                new CommitOffsets(TransactionWorld.GROUP, "", -1, Optional.empty(), List.of(offset), false);
        var _ = world.commitOffset(id, producer, commit, raises).thenAccept(outcome -> {
            switch (outcome) {
                case Outcome.Ok<?>(Committed _) -> {
                    attempt.hasOffset = true;
                    if (world.random.nextInt(100) == 0) {
                        // the process is killed and never comes back: its transaction ends by its timeout
                        return;
                    }
                    end(attempt);
                }
                case Outcome.Ok<?> other -> throw new AssertionError(other);
                case Outcome.Rejected<?>(Fault fault, String _, String _) ->
                    later(RETRIED.contains(fault) ? () -> sendOffset(attempt) : this::startAgain);
            }
        });
    }

    private void end(Attempt attempt) {
        boolean commits = world.random.nextInt(3) > 0;
        attempt.commitSent = commits;
        ProducerEpoch owner = producer;
        this.<Owner>coordinator(() -> new End(id, owner, commits, raises, OptionalLong.of(connectedNanos)), next -> {
            attempt.committed = Optional.of(commits);
            own(next);
        });
    }
}
