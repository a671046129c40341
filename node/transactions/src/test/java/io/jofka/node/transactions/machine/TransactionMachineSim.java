package io.jofka.node.transactions.machine;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.equalTo;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.api.sim.PinnedSeeds;
import io.jofka.api.sim.Seeds;
import io.jofka.node.common.Outcome;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.transactions.machine.TransactionAction.WriteMarkers;
import io.jofka.node.transactions.machine.TransactionRequest.Add;
import io.jofka.node.transactions.machine.TransactionRequest.End;
import io.jofka.node.transactions.machine.TransactionRequest.Init;
import io.jofka.node.transactions.machine.TransactionResponse.Open;
import io.jofka.node.transactions.machine.TransactionResponse.Owner;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/**
 * Producers of both protocols that compete for transactional ids, with coordinators that move, transactions that time
 * out, epochs that run out and late messages. {@code -Dseed=} runs one seed, {@code -Dseeds=} sets their number.
 */
final class TransactionMachineSim {
    private static final List<String> IDS = List.of("a", "b");

    private record Name(String id, long number) {}

    private static final class Run {
        private final long seed;
        private final Random random;
        private final Transactions coordinator = new Transactions();
        private final List<Client> clients = new ArrayList<>();
        /** The producer of each transaction, and the partitions that it was told are part of it. */
        private final Map<Name, Client> producers = new HashMap<>();

        private final Map<Name, PartitionSet> acknowledged = new HashMap<>();
        private final Map<Name, WriteMarkers> outcomes = new HashMap<>();
        /** Messages that may arrive once more at any time. */
        private final List<End> late = new ArrayList<>();

        private int committed;

        Run(long seed) {
            this.seed = seed;
            this.random = new Random(seed);
            for (int i = 0; i < 4; i++) {
                clients.add(new Client(IDS.get(i % IDS.size()), random.nextBoolean()));
            }
        }

        private void check(boolean good, String what) {
            assertThat("seed " + seed + ": " + what, good, is(true));
        }

        /** Sends one request at a time and repeats it until it has an answer. */
        private final class Client {
            final String id;
            final boolean raisesEpoch;
            Optional<ProducerEpoch> producer = Optional.empty();
            boolean ready;
            /** 0 if no transaction is open. */
            long number;

            @Nullable
            TransactionRequest<?> sent;

            int ticket;

            Client(String id, boolean raisesEpoch) {
                this.id = id;
                this.raisesEpoch = raisesEpoch;
            }

            void act() {
                TransactionRequest<?> pending = sent;
                if (pending == null) {
                    send(next());
                } else {
                    coordinator.response(ticket).ifPresent(response -> answered(pending, response));
                }
            }

            void send(TransactionRequest<?> request) {
                sent = request;
                ticket = coordinator.send(request);
            }

            private TransactionRequest<?> next() {
                if (!ready || random.nextInt(40) == 0) {
                    ready = false;
                    number = 0;
                    return new Init(id, 1 + random.nextInt(30_000), producer);
                }
                ProducerEpoch owner = producer.orElseThrow();
                return number == 0 || random.nextBoolean()
                        ? new Add(id, owner, Transactions.partitions(random.nextInt(200)), List.of())
                        : new End(id, owner, random.nextInt(3) > 0, raisesEpoch);
            }

            private void answered(TransactionRequest<?> request, Outcome<?> response) {
                sent = null;
                switch (response) {
                    case Outcome.Ok<?>(Open(long open)) -> opened((Add) request, open);
                    case Outcome.Ok<?>(Owner(ProducerEpoch owner)) -> {
                        if (request instanceof End end) {
                            ended(end);
                        }
                        producer = Optional.of(owner);
                        ready = true;
                    }
                    case Outcome.Ok<?> other -> throw new AssertionError("unexpected " + other);
                    case Outcome.Rejected<?>(Fault fault, String _, String _) -> {
                        if (fault == Fault.CONCURRENT_TRANSACTIONS) {
                            send(request);
                            return;
                        }
                        // recovers, or starts again as another process
                        ready = false;
                        number = 0;
                        if (fault == Fault.FENCED_TRANSACTIONAL_ID && request instanceof Init) {
                            producer = Optional.empty();
                        }
                    }
                }
            }

            private void opened(Add add, long open) {
                Name name = new Name(id, open);
                check(number == 0 || number == open, "a transaction was replaced by another one while it was open");
                number = open;
                check(producers.computeIfAbsent(name, _ -> this) == this, "two producers share " + name);
                acknowledged.merge(name, add.partitions(), (one, other) -> {
                    List<io.jofka.node.common.TopicPartition> both = new ArrayList<>();
                    one.forEach(both::add);
                    other.forEach(both::add);
                    return PartitionSet.of(both);
                });
            }

            private void ended(End end) {
                Name name = new Name(id, number);
                if (number > 0) {
                    WriteMarkers outcome = outcomes.get(name);
                    check(
                            outcome != null && outcome.commit() == end.commit(),
                            "another outcome than answered: " + name);
                    committed += end.commit() ? 1 : 0;
                }
                number = 0;
                if (raisesEpoch) {
                    late.add(end);
                }
            }
        }

        private void step() {
            switch (random.nextInt(20)) {
                case 0 -> {
                    List<Integer> unanswered = coordinator.move();
                    clients.stream()
                            .filter(client -> client.sent != null && unanswered.contains(client.ticket))
                            .forEach(client -> client.send(java.util.Objects.requireNonNull(client.sent)));
                }
                case 1, 2, 3 -> coordinator.pass(random.nextInt(3_000));
                case 4, 5, 6, 7 -> coordinator.writeMarkers();
                case 8 -> {
                    if (!late.isEmpty()) {
                        coordinator.send(late.get(random.nextInt(late.size())));
                    }
                }
                default -> clients.get(random.nextInt(clients.size())).act();
            }
            coordinator.markers.forEach(this::decided);
            assertThat("seed " + seed, coordinator.replayedState(), equalTo(coordinator.state()));
        }

        private void decided(WriteMarkers decision) {
            Name name = new Name(decision.transactionalId(), decision.number());
            WriteMarkers before = outcomes.putIfAbsent(name, Transactions.again(decision));
            check(before == null || before.equals(Transactions.again(decision)), "two decisions for " + name);
            for (var partition : acknowledged.getOrDefault(name, PartitionSet.NONE)) {
                check(decision.partitions().contains(partition), partition + " gets no marker of " + name);
            }
        }
    }

    /** The coordinator at the end of a history. */
    static Transactions coordinator(long seed) {
        return run(seed).coordinator;
    }

    private static Run run(long seed) {
        Run sim = new Run(seed);
        for (int i = 0; i < 600; i++) {
            sim.step();
        }
        sim.coordinator.pass(60_000);
        sim.coordinator.writeMarkers();
        for (String id : IDS) {
            Outcome<?> response = sim.coordinator.ask(new Init(id, 1_000, Optional.empty()));
            sim.check(response instanceof Outcome.Ok<?>, "a new producer must be able to start: " + response);
        }
        return sim;
    }

    @Test
    void everyTransactionHasOneOutcomeAndItsProducerKnowsIt() {
        Seeds.of(200).forEach(TransactionMachineSim::run);
    }

    @Test
    void transactionsAreCommitted() {
        PinnedSeeds.assertReach(
                List.of("a commit"), seed -> run(seed).committed > 0 ? List.of("a commit") : List.of(), 1);
    }
}
