package io.jofka.node.queues.coordinator;

import io.jofka.node.broker.FetchService;
import io.jofka.node.common.Network;
import io.jofka.node.queues.machine.Ids;
import io.jofka.node.queues.proto.Scan;
import io.jofka.node.queues.proto.ScanPosition;
import io.jofka.node.queues.proto.ScanResult;
import io.jofka.node.server.Platform;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/** Sends the scans of coordinators to the leaders of their partitions. Thread-safe; never blocks. */
final class ScanCalls {
    private static final Network.Call CALL = new Network.Call("QUEUE_SCAN", Network.Lane.BULK);
    private static final int GRACE_MS = 2_000;
    private static final int PAUSE_MS = 200;

    private final Platform platform;
    private final LogScanner here;
    private final Executor threads;
    private final Executor afterPause;

    /** @param local reads the partitions that this node leads */
    ScanCalls(Platform platform, FetchService local, Executor threads) {
        this.platform = platform;
        this.here = new LogScanner(local::fetchReady, platform.images());
        this.threads = threads;
        this.afterPause = CompletableFuture.delayedExecutor(PAUSE_MS, TimeUnit.MILLISECONDS, threads);
        platform.net()
                .serve(
                        CALL,
                        (_, bytes) -> CompletableFuture.completedFuture(
                                here.scan(Ids.parse(Scan.parser(), bytes)).toByteArray()));
    }

    /** Reports each partition once. Failures are reported after a pause, since the next attempt follows at once. */
    void scan(Scan scan, Consumer<ScanResult> results) {

        Map<Integer, Scan.Builder> byLeader = new HashMap<>();
        for (ScanPosition position : scan.getPositionsList()) {
            int leader = platform.leader(Ids.of(position.getPartition()));
            byLeader.computeIfAbsent(leader, _ -> scan.toBuilder().clearPositions())
                    .addPositions(position);
        }
        byLeader.forEach((leader, part) -> {
            var _ = call(leader, part.build())
                    .exceptionally(_ -> failed(part.build(), "The leader of a partition cannot be reached."))
                    .thenAccept(result -> report(result, results));
        });
    }

    private CompletableFuture<ScanResult> call(int leader, Scan scan) {
        if (leader < 0) {
            return CompletableFuture.completedFuture(failed(scan, "A partition has no leader."));
        }
        return leader == platform.nodeId()
                ? CompletableFuture.supplyAsync(() -> here.scan(scan), threads)
                : platform.net()
                        .call(leader, CALL, scan.toByteArray(), scan.getWaitMs() + GRACE_MS)
                        .thenApply(bytes -> Ids.parse(ScanResult.parser(), bytes));
    }

    private static ScanResult failed(Scan scan, String problem) {
        ScanResult.Builder result = ScanResult.newBuilder();
        scan.getPositionsList()
                .forEach(position ->
                        result.addPartitions(LogScanner.unchanged(position).setProblem(problem)));
        return result.build();
    }

    private void report(ScanResult result, Consumer<ScanResult> results) {
        ScanResult.Builder read = ScanResult.newBuilder();
        ScanResult.Builder failed = ScanResult.newBuilder();
        result.getPartitionsList().forEach(one -> (one.getProblem().isEmpty() ? read : failed).addPartitions(one));
        if (read.getPartitionsCount() > 0) {
            results.accept(read.build());
        }
        if (failed.getPartitionsCount() > 0) {
            afterPause.execute(() -> results.accept(failed.build()));
        }
    }
}
