package io.jofka.node.broker.replica;

import io.jofka.node.common.Network;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Carries the calls for copies of damaged batches. They block, so the simulation delivers them at once, or not. */
final class RepairCalls implements Network {
    private final ReplicaWorld world;
    private final int self;
    private final ServedCall served = new ServedCall();

    RepairCalls(ReplicaWorld world, int self) {
        this.world = world;
        this.self = self;
    }

    /** Starts the periodic work of a broker's repair thread. */
    static void repairAndScrub(ReplicaBroker broker, Repairs repairs, Supplier<Stream<MaintainedLog>> logs) {
        Scrubber scrubber = new Scrubber(broker);
        scrubber.setInterval(1_000);
        broker.every(100 * ReplicaWorld.MS, () -> {
            scrubber.findDeletedFiles(logs.get());
            repairs.repairDamaged(logs.get());
            scrubber.step(logs.get(), 1 << 20);
        });
    }

    @Override
    public CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs) {
        ReplicaNode other = Objects.requireNonNull(world.nodes.get(node));
        ReplicaBroker broker = other.broker();
        if (broker == null || other.isPaused() || !world.reach(self, node)) {
            return CompletableFuture.failedFuture(new NoResponse("no response"));
        }
        try {
            return broker.copies().served.handler().handle(self, request);
        } catch (IllegalStateException notOpened) {
            return CompletableFuture.failedFuture(new Rejected(String.valueOf(notOpened.getMessage())));
        }
    }

    @Override
    public void serve(Call call, Handler handler) {
        served.serve(call, handler);
    }
}
