package io.jofka.node.peer;

import io.jofka.node.common.Network;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Whether each node answered the latest call to it. Thread-safe. */
final class PeerContacts {
    private static final String ANSWERED = "";

    private final Map<Integer, String> latest = new ConcurrentHashMap<>();

    /** @param failure of the call; null if there was none */
    void recordResult(int node, @Nullable Throwable failure) {
        String outcome = failure == null || failure instanceof Network.Rejected
                ? ANSWERED
                : String.valueOf(failure.getMessage());
        if (!outcome.equals(latest.get(node))) {
            latest.put(node, outcome);
        }
    }

    /** Why a node did not answer; empty if it did. */
    Optional<String> failure(int node) {
        String outcome = latest.getOrDefault(node, "node " + node + " has not answered yet");
        return outcome.equals(ANSWERED) ? Optional.empty() : Optional.of(outcome);
    }
}
