package io.jofka.node.transactions.coordinator;

import io.jofka.node.common.Outcome;
import io.jofka.node.controller.TestMetadata;
import io.jofka.node.coordinator.ShardLog;
import io.jofka.node.server.Platform;
import io.jofka.node.shard.PartitionSet;
import io.jofka.node.transactions.machine.ProducerEpoch;
import io.jofka.node.transactions.machine.TransactionAction;
import io.jofka.node.transactions.machine.TransactionResponse;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;

/** The {@link MarkerGate} and {@link MarkerHolds} of a coordinator whose transactions a simulation decides. */
public final class SimulatedGate {
    public final MarkerHolds holds;
    private final MarkerGate gate;
    private int epoch;

    /** @param writer writes the markers of a transactional id, and then runs its second argument */
    @SuppressWarnings("FutureReturnValueIgnored") // the proxies return the futures to their callers
    public SimulatedGate(Platform platform, BiConsumer<String, Runnable> writer, BiConsumer<Integer, Runnable> timer) {
        gate = new MarkerGate(
                (decided, log, done) -> {
                    if (!log.isOver()) {
                        writer.accept(decided.transactionalId(), done);
                    }
                },
                timer::accept);
        holds = new MarkerHolds(
                platform,
                gate,
                TestMetadata.partial(
                        ClusterTransactions.class,
                        Map.of(
                                "list",
                                _ -> CompletableFuture.completedFuture(
                                        new Outcome.Ok<>(new TransactionResponse.Listing(List.of()))))));
    }

    /** The transaction has offsets of the group with the name of its id. */
    public void decide(String id, TransactionAction.Cause cause, Runnable done) {
        int own = epoch;
        ShardLog<?> log = TestMetadata.partial(ShardLog.class, Map.of("isOver", _ -> own != epoch));
        gate.write(
                new TransactionAction.WriteMarkers(
                        id, 1, new ProducerEpoch(1, (short) 0), true, PartitionSet.NONE, Set.of(id), cause),
                log,
                done);
    }

    public void move() {
        epoch++;
    }
}
