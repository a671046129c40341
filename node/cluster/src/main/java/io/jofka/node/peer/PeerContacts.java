package io.jofka.node.peer;

import io.jofka.node.common.Network;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/** Whether each node answered the latest call to it. Thread-safe. */
final class PeerContacts {
    private static final System.Logger LOGGER = System.getLogger(PeerContacts.class.getName());
    private static final String ANSWERED = "";

    /** The nodes whose failed handshake has been logged since they last answered. */
    private final Set<Integer> logged = ConcurrentHashMap.newKeySet();

    private final Map<Integer, String> latest = new ConcurrentHashMap<>();

    /** @param failure of the call; null if there was none */
    void recordResult(int node, @Nullable Throwable failure) {
        String outcome = failure == null || failure instanceof Network.Rejected
                ? ANSWERED
                : String.valueOf(failure.getMessage());
        if (!outcome.equals(latest.get(node))) {
            latest.put(node, outcome);
            if (outcome.equals(ANSWERED)) {
                logged.remove(node);
            } else if (failure instanceof Network.FailedHandshake && logged.add(node)) {
                LOGGER.log(System.Logger.Level.WARNING, outcome);
            }
        }
    }

    /** Why a node did not answer; empty if it did. */
    Optional<String> failure(int node) {
        String outcome = latest.getOrDefault(node, "node " + node + " has not answered yet");
        return outcome.equals(ANSWERED) ? Optional.empty() : Optional.of(outcome);
    }
}
