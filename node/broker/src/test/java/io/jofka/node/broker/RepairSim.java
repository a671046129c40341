package io.jofka.node.broker;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.api.sim.PinnedSeeds;
import io.jofka.api.sim.Seeds;
import io.jofka.node.broker.replica.FileDamage;
import io.jofka.node.broker.replica.ReplicaClients;
import io.jofka.node.broker.replica.ReplicaController;
import io.jofka.node.broker.replica.ReplicaFaults;
import io.jofka.node.broker.replica.ReplicaLogging;
import io.jofka.node.broker.replica.ReplicaNode;
import io.jofka.node.broker.replica.ReplicaTransactions;
import io.jofka.node.broker.replica.ReplicaWorld;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.storage.DamagedRecords;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogIntegrity;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * {@code ReplicaSim} with the damaged files of {@link FileDamage}, in every second seed with transactions, and in every
 * fourth with compaction too. Clients read only right records, and in the end all replicas are equal and complete.
 */
class RepairSim {
    private static final long MS = ReplicaWorld.MS;

    @BeforeAll
    static void quiet() {
        ReplicaLogging.quiet();
    }

    @AfterAll
    static void loud() {
        ReplicaLogging.loud();
    }

    @Test
    void damageIsRepairedAndNeverSpreads() {
        Seeds.of(200, 70, 284, 1053, 1683, 1757, 2541, 3865, 10759, 11092, 11834, 11930, 12729, 16909)
                .forEach(seed -> run(seed, UnaryOperator.identity()));
    }

    /** Each bug is a method of {@link LogIntegrity} that does nothing, or always answers the same. */
    @ParameterizedTest
    @CsvSource({"needsRepair,false,damaged,12", "isEndConfirmed,true,A1,1", "restoreAborted,,G1a,18"})
    @Tag("slow")
    void plantedBugIsFound(String method, @Nullable Boolean response, String violation, long pinned) {
        UnaryOperator<Log> planted = log -> replacing(
                Log.class, log, "integrity", replacing(LogIntegrity.class, log.integrity(), method, response));
        PinnedSeeds.assertFinds(method, violation, seed -> run(seed, planted), pinned);
    }

    private static <T> T replacing(Class<T> type, T real, String name, @Nullable Object response) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (_, method, arguments) -> {
                    try {
                        return method.getName().equals(name) ? response : method.invoke(real, arguments);
                    } catch (InvocationTargetException e) {
                        throw Objects.requireNonNull(e.getCause());
                    }
                }));
    }

    static void run(long seed, UnaryOperator<Log> logs) {
        ReplicaWorld world = new ReplicaWorld(seed, ReplicaWorld.Planted.NOTHING, false, true);
        world.logs = logs;
        Optional<ReplicaTransactions> transactions =
                seed % 2 == 0 ? Optional.of(new ReplicaTransactions(world)) : Optional.empty();
        if (seed % 4 == 0) {
            world.controller.set("cleanup.policy", "compact");
            world.controller.set("min.cleanable.dirty.ratio", "0");
        }
        ReplicaClients clients = new ReplicaClients(world, transactions.isEmpty());
        ReplicaFaults faults = new ReplicaFaults(world);
        FileDamage damage = new FileDamage(world);
        for (int round = 0; round < 10; round++) {
            world.runUntil(world.now + 200 * MS);
            damage.strike(world.random.nextInt(world.checks.partitions()));
        }
        faults.end();
        clients.end();
        transactions.ifPresent(ReplicaTransactions::end);
        Supplier<String> unsettled = () -> world.checks.unsettled()
                + transactions.map(ReplicaTransactions::unsettled).orElse("")
                + unrepaired(world);
        // a pass of the scrubber has to begin and end, and pauses between attempts to repair are up to 10 s
        for (int second = 0; second < 3 || (second < 30 && !unsettled.get().isEmpty()); second++) {
            world.runUntil(world.now + 1_000 * MS);
            IntStream.range(0, world.checks.partitions()).forEach(partition -> electIfNobodyCanLead(world, partition));
        }
        assertThat(unsettled.get(), is(""));
        world.hasDamage = false;
        world.checks.verifyLogs();
        transactions.ifPresent(ReplicaTransactions::verify);
    }

    private static String unrepaired(ReplicaWorld world) {
        for (int partition = 0; partition < world.checks.partitions(); partition++) {
            for (ReplicaNode node : world.nodes.values()) {
                Log log = node.log(partition);
                try {
                    if (log != null) {
                        log.scan(log.logStartOffset(), _ -> true);
                    }
                } catch (DamagedRecords e) {
                    return "node " + node.id + " is still damaged: " + e.getMessage();
                }
            }
        }
        return "";
    }

    /** What an operator does after the last in-sync replica has resigned. */
    private static void electIfNobodyCanLead(ReplicaWorld world, int partition) {
        PartitionImage state = world.controller.partition(partition);
        if (state.isr().isEmpty() && state.eligible().isEmpty()) {
            int best = LeaderElections.best(state.replicas().stream()
                    .map(id -> new LeaderElections.Candidate(
                            id,
                            Optional.ofNullable(node(world, id).log(partition))
                                    .map(log -> new ReplicaDescriptions.LogEnd(
                                            log.logStartOffset(), log.logEndOffset(), log.latestEpoch(), 0))))
                    .toList());
            world.controller.order(
                    new MetadataCommand.ElectLeaders(
                            MetadataCommand.ElectLeaders.Election.UNCLEAN,
                            List.of(ReplicaController.id(partition)),
                            List.of(best)),
                    _ -> {});
        }
    }

    private static ReplicaNode node(ReplicaWorld world, int id) {
        return Objects.requireNonNull(world.nodes.get(id));
    }
}
