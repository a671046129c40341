package io.jofka.node.broker.replica;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.storage.LogSlice;
import java.util.List;
import java.util.function.Consumer;

/** Consumers in the rack of each follower. They ask it whatever its state, as consumers with an old redirect do. */
final class RackReader {
    private RackReader() {}

    /** Passes on what the followers return. None may reset the consumer, or be ahead of every leader. */
    static void read(
            ReplicaWorld world, int partition, long offset, Isolation isolation, Consumer<FetchOutcome.Data> check) {
        FetchPosition position = new FetchPosition(ReplicaController.id(partition), offset, 4_096);
        FetchRequest request = new FetchRequest(List.of(position), 0, 1 << 20, 0, isolation);
        for (ReplicaNode node : world.nodes.values()) {
            ReplicaBroker broker = node.broker();
            if (broker == null
                    || broker.current()
                            .partition(position.partition())
                            .filter(image -> image.leader() >= 0 && image.leader() != node.id)
                            .isEmpty()) {
                continue;
            }
            var _ = node.withHealthyDisk(() -> {
                FetchOutcome outcome = broker.fetch()
                        .fetchRackAware(request, id -> id == node.id)
                        .getFirst();
                if (outcome instanceof FetchOutcome.Data data) {
                    checkRecords(world, partition, isolation, data, check);
                } else if (!(outcome instanceof FetchOutcome.Rejected rejected)
                        || rejected.fault() != Fault.NOT_LEADER) {
                    throw new AssertionError("follower " + node.id + " answered " + outcome);
                }
                return outcome;
            });
        }
    }

    private static void checkRecords(
            ReplicaWorld world,
            int partition,
            Isolation isolation,
            FetchOutcome.Data data,
            Consumer<FetchOutcome.Data> check) {
        try (LogSlice slice = data.slice()) {
            if (slice.isEmpty()) {
                return;
            }
            long end = isolation == Isolation.READ_COMMITTED
                    ? data.offsets().lastStableOffset()
                    : data.offsets().highWatermark();
            if (slice.nextOffset() > end
                    || (world.feature.isEmpty() && slice.nextOffset() > world.checks.committed(partition))) {
                throw new AssertionError("a follower of partition " + partition + " exposed records up to "
                        + slice.nextOffset() + " at " + data.offsets());
            }
            check.accept(data);
            world.mark(Mark.FOLLOWER_READ);
        }
    }
}
