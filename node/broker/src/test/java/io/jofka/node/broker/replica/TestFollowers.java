package io.jofka.node.broker.replica;

import io.jofka.node.common.Clock;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.sim.SimulatedContext;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The followers of node 1 without the rest of a broker. */
final class TestFollowers {
    private TestFollowers() {}

    /** @param bugs gets what is reported, failed directories included */
    static FollowerReplicas of(LogStore store, Clock clock, Executor openers, List<Throwable> bugs) {
        return new FollowerReplicas(
                store,
                new LeaderOpener(1, context(store, clock, bugs), (_, _) -> false),
                openers,
                (type, message, details) -> {},
                bugs::add);
    }

    static BrokerContext context(LogStore store, Clock clock, List<Throwable> bugs) {
        return new BrokerContext(
                SimulatedContext.of(1, clock),
                BrokerConfig.defaults(),
                store,
                new ControllerServices(
                        new UUID(5, 1),
                        new TestImages(),
                        new EffectiveConfigs(1, Map.of()),
                        () -> CompletableFuture.failedFuture(new IllegalStateException("no producer ids")),
                        (partition, leaderEpoch, partitionEpoch, isr, joining, rejection) -> {}),
                Runnable::run,
                bugs::add,
                (fault, detail) -> bugs.add(new AssertionError(detail)));
    }
}
