package io.jofka.node.consensus;

import io.jofka.node.common.Network;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/**
 * Checks whether another voter can take over from a controller that is shutting down: one that is running and not
 * shutting down itself. A voter that does not respond in time counts as one.
 */
record SuccessorCheck(List<Integer> others, Network net) {
    private static final int REQUEST_TIMEOUT_MS = 500;

    /** Whether there is a possible successor. Blocks for up to 500 ms. */
    boolean hasSuccessor() {
        List<CompletableFuture<byte[]>> calls = others.stream()
                .map(node -> net.call(node, Network.Call.VOTER_HISTORY, new byte[0], REQUEST_TIMEOUT_MS))
                .toList();
        return calls.stream().anyMatch(SuccessorCheck::canTakeOver);
    }

    private static boolean canTakeOver(CompletableFuture<byte[]> response) {
        try {
            response.get();
            return true;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        } catch (ExecutionException e) {
            return !(e.getCause() instanceof Network.Unreachable || e.getCause() instanceof Network.Rejected);
        }
    }
}
