package io.jofka.node.transactions.machine;

import io.jofka.node.transactions.machine.TransactionRecord.Head;
import java.util.Set;

/**
 * Selects transactional ids.
 *
 * @param states empty for all
 * @param prefix of the transactional id
 * @param startedBeforeMs only transactions that are open since then; {@link Long#MAX_VALUE} for all transactional ids
 */
public record TransactionFilter(Set<TransactionState> states, String prefix, long startedBeforeMs) {
    /**
     * Begins the transactional ids that nodes use for single requests. Lists show them only if the prefix asks for them,
     * or among the long transactions, since they hold up readers like any other. They expire soon.
     */
    public static final String REQUEST_ID_PREFIX = "__request.";

    public static final TransactionFilter ALL = new TransactionFilter(Set.of(), "", Long.MAX_VALUE);

    public boolean matches(Head head) {
        return (states.isEmpty() || states.contains(head.state()))
                && head.transactionalId().startsWith(prefix)
                && (prefix.startsWith("__")
                        || startedBeforeMs != Long.MAX_VALUE
                        || !head.transactionalId().startsWith(REQUEST_ID_PREFIX))
                && (startedBeforeMs == Long.MAX_VALUE
                        || (head.state().isOpen() && head.startedMs() <= startedBeforeMs));
    }
}
