package io.jofka.node.transactions.coordinator;

import static io.jofka.node.rest.ProblemException.valueOrThrow;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Network;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.server.Platform;
import io.jofka.node.transactions.machine.TransactionFilter;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Operates the {@link MarkerGate} of all coordinators for a backup. Thread-safe; blocks, and throws problems that are worth a retry. */
public final class MarkerHolds {
    private static final Network.Call CALL = new Network.Call("MARKER_HOLD", Network.Lane.BULK);
    private static final int TIMEOUT_MS = 5_000;
    private static final byte WATCH = 0;
    private static final byte HOLD = 1;
    private static final byte RELEASE = 2;
    private static final TransactionFilter NONE = new TransactionFilter(Set.of(), "", 0);

    private final Platform platform;
    private final MarkerGate gate;
    private final ClusterTransactions transactions;

    MarkerHolds(Platform platform, MarkerGate gate, ClusterTransactions transactions) {
        this.platform = platform;
        this.gate = gate;
        this.transactions = transactions;
        platform.net().serve(CALL, (_, request) -> handleRequest(request));
    }

    /**
     * Reads something while no transaction ends. The caller must check that the coordinators are still those of the image.
     *
     * @param prepare reads what it can before the hold
     * @param read gets the groups whose offsets transactions have changed since {@code prepare} began
     */
    public <T> T readWhileHeld(ClusterImage image, int leaseMs, Runnable prepare, Function<Set<String>, T> read) {
        // a coordinator answers once it has begun to finish the transactions of its predecessor
        var _ = valueOrThrow(transactions.list(NONE, TIMEOUT_MS).join());
        List<Integer> nodes = image.topic(TransactionKind.TOPIC).stream()
                .flatMap(topic -> topic.partitions().stream())
                .map(PartitionImage::leader)
                .distinct()
                .toList();
        long backup = platform.node().random().nextLong();
        T result;
        List<CompletableFuture<byte[]>> released;
        try {
            require(send(nodes, WATCH, backup, leaseMs));
            prepare.run();
            result = read.apply(require(send(nodes, HOLD, backup, leaseMs)));
        } finally {
            released = send(nodes, RELEASE, backup, leaseMs);
        }
        require(released);
        return result;
    }

    private List<CompletableFuture<byte[]>> send(List<Integer> nodes, byte step, long backup, int leaseMs) {
        byte[] request = ByteBuffer.allocate(1 + Long.BYTES + Integer.BYTES)
                .put(step)
                .putLong(backup)
                .putInt(leaseMs)
                .array();
        return nodes.stream()
                .map(node -> node == platform.nodeId()
                        ? handleRequest(request)
                        : platform.net().call(node, CALL, request, TIMEOUT_MS))
                .toList();
    }

    /** Returns the groups of all answers. */
    private static Set<String> require(List<CompletableFuture<byte[]>> responses) {
        Set<String> groups = new HashSet<>();
        for (CompletableFuture<byte[]> response : responses) {
            String text = new String(response.exceptionally(_ -> new byte[0]).join(), StandardCharsets.UTF_8);
            if (text.isEmpty()) {
                throw new ProblemException(
                        Fault.COORDINATOR_NOT_AVAILABLE,
                        "A transaction coordinator could not hold its commits for the backup. It is busy, or waits for a partition.");
            }
            text.lines().skip(1).forEach(line -> groups.add(URLDecoder.decode(line, StandardCharsets.UTF_8)));
        }
        return groups;
    }

    /** Empty after a failure; otherwise a line, followed by one for each group. */
    private CompletableFuture<byte[]> handleRequest(byte[] request) {
        ByteBuffer in = ByteBuffer.wrap(request);
        byte step = in.get();
        long backup = in.getLong();
        CompletableFuture<Optional<Set<String>>> result = step == HOLD
                ? gate.hold(backup, in.getInt())
                : CompletableFuture.completedFuture(
                        (step == WATCH ? gate.watch(backup) : gate.release(backup))
                                ? Optional.of(Set.of())
                                : Optional.empty());
        return result.thenApply(found -> found.map(groups -> groups.stream()
                        .map(group -> URLEncoder.encode(group, StandardCharsets.UTF_8) + "\n")
                        .collect(Collectors.joining("", "ok\n", "")))
                .orElse("")
                .getBytes(StandardCharsets.UTF_8));
    }
}
