package io.jofka.node.transactions.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.sim.PinnedSeeds;
import io.jofka.api.sim.Seeds;
import io.jofka.node.common.Outcome;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.WhilePending;
import io.jofka.node.groups.message.GroupResponse.Offsets;
import io.jofka.node.transactions.coordinator.TransactionClient.Attempt;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/**
 * Producers of both protocols write transactions over several partitions and offsets of a group, while leaders and
 * coordinators move and messages are delayed, repeated and lost. {@code -Dseed=} runs one seed, {@code -Dseeds=}
 * sets their number, {@code -Dfirst=} the first one.
 */
public final class TransactionSim {
    private static final int FAULTY_MS = 20_000;
    private static final int QUIET_MS = 30_000;

    /** Reads committed records while transactions run. */
    private static final class Reader {
        final List<String> seen = new ArrayList<>();
        private long offset;

        void read(SimulatedPartition partition) {
            if (partition.stableOffset() > offset) {
                seen.addAll(partition.read(offset));
                offset = partition.stableOffset();
            }
        }
    }

    private static final class Run {
        private final long seed;
        private final TransactionWorld world;
        private final List<TransactionClient> clients = new ArrayList<>();
        private final List<Reader> readers = new ArrayList<>();

        Run(long seed) {
            this.seed = seed;
            this.world = new TransactionWorld(seed);
            List<String> ids = List.of("a", "b", "shared", "shared");
            for (int i = 0; i < ids.size(); i++) {
                TransactionClient client = new TransactionClient(world, i, ids.get(i), i % 2 == 0);
                clients.add(client);
                client.start();
            }
            world.partitions.forEach(_ -> readers.add(new Reader()));
            world.time.every(40, () -> {
                int partition = world.random.nextInt(readers.size());
                readers.get(partition).read(world.partitions.get(partition));
            });
            world.time.every(100, this::fault);
        }

        private void fault() {
            if (world.faulty) {
                switch (world.random.nextInt(20)) {
                    case 0 -> world.transactions.move();
                    case 1 -> world.groups.move();
                    case 2, 3 ->
                        world.partitions
                                .get(world.random.nextInt(world.partitions.size()))
                                .move();
                    case 4 -> {
                        // twice in a row
                        world.groups.move();
                        world.groups.move();
                    }
                    default -> {}
                }
            }
        }

        /** Runs a history; returns the number of committed transactions. */
        private int run() {
            world.time.runUntil(FAULTY_MS);
            world.faulty = false;
            world.time.runUntil(FAULTY_MS + 2_000);
            clients.forEach(client -> client.ended = true);
            world.time.runUntil(FAULTY_MS + QUIET_MS);
            Map<String, Integer> visible = new HashMap<>();
            Map<String, Integer> recordsByAttempt = new HashMap<>();
            for (int i = 0; i < readers.size(); i++) {
                SimulatedPartition partition = world.partitions.get(i);
                int number = i;
                check(() -> "partition " + number + " has an open transaction: " + partition, partition.isStable());
                readers.get(i).read(partition);
                List<String> all = partition.read(0);
                all.forEach(text -> visible.merge(text, 1, Integer::sum));
                assertThat("seed " + seed + ": a reader of partition " + i, readers.get(i).seen, is(all));
            }
            visible.keySet()
                    .forEach(text -> recordsByAttempt.merge(text.substring(0, text.indexOf(':')), 1, Integer::sum));
            int committed = 0;
            for (TransactionClient client : clients) {
                for (Attempt attempt : client.attempts) {
                    committed += check(attempt, visible, recordsByAttempt.getOrDefault(attempt.name, 0)) ? 1 : 0;
                }
                checkOffset(client);
            }
            return committed;
        }

        private void check(Supplier<String> what, boolean good) {
            if (!good) {
                assertThat("seed " + seed + ": " + what.get(), good, is(true));
            }
        }

        /** Returns whether the transaction is committed. */
        private boolean check(Attempt attempt, Map<String, Integer> visible, int shown) {
            check(
                    () -> "repeated records of " + attempt,
                    attempt.acknowledged.stream().allMatch(text -> visible.getOrDefault(text, 1) == 1));
            if (attempt.committed.orElse(shown > 0)) {
                check(() -> "committed by nobody: " + attempt, attempt.commitSent);
                check(() -> "not all is visible: " + attempt, shown == attempt.acknowledged.size());
                return true;
            }
            check(() -> "aborted, but visible: " + attempt, shown == 0);
            return false;
        }

        private void checkOffset(TransactionClient client) {
            Outcome<?> fetched = Objects.requireNonNull(world.groups
                    .ask(
                            new FetchOffsets(
                                    TransactionWorld.GROUP,
                                    Optional.empty(),
                                    -1,
                                    Optional.empty(),
                                    WhilePending.REFUSE),
                            false)
                    .getNow(null));
            check(() -> "an offset is still pending: " + fetched, fetched instanceof Outcome.Ok<?>);
            long offset = ((Offsets) ((Outcome.Ok<?>) fetched).value())
                    .offsets().stream()
                            .filter(one -> one.offset().partition().partition() == client.number)
                            .mapToLong(one -> one.offset().offset())
                            .findFirst()
                            .orElse(-1);
            long last = client.attempts.stream()
                    .filter(attempt -> attempt.hasOffset && attempt.committed.orElse(false))
                    .mapToLong(attempt -> attempt.number)
                    .max()
                    .orElse(-1);
            check(
                    () -> "offset " + offset + " of client " + client.number + " is lost, committed was " + last,
                    offset >= last);
            if (offset >= 0) {
                Attempt of = client.attempts.get((int) offset);
                check(() -> "offset of an aborted transaction: " + of, of.committed.orElse(of.commitSent));
            }
        }
    }

    /** What the coordinator answers in the first histories. */
    public static List<Outcome<?>> outcomes(int seeds) {
        List<Outcome<?>> all = new ArrayList<>();
        for (long seed = 1; seed <= seeds; seed++) {
            Run run = new Run(seed);
            run.run();
            all.addAll(run.world.outcomes);
        }
        return all;
    }

    @Test
    void everyTransactionIsVisibleAsAWholeOrNotAtAll() {
        Seeds.of(1_000).forEach(seed -> new Run(seed).run());
    }

    @Test
    void transactionsAreCommitted() {
        PinnedSeeds.assertReach(
                List.of("a commit"), seed -> new Run(seed).run() > 0 ? List.of("a commit") : List.of(), 1);
    }
}
