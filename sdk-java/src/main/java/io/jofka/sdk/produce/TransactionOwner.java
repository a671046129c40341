package io.jofka.sdk.produce;

import io.jofka.api.fault.Fault;
import io.jofka.api.model.Transaction;
import io.jofka.sdk.error.ProblemException;
import io.jofka.sdk.error.UnknownOutcomeException;
import io.jofka.sdk.error.UnreachableException;
import io.jofka.sdk.http.HttpRequest;
import io.jofka.sdk.http.Nodes;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/** Owns a transactional id. Every request may be repeated, at any node. For one thread at a time; blocks. */
public final class TransactionOwner {
    private final Nodes nodes;
    private final String address;
    private final Map<String, Object> settings;
    private TransactionIdentity identity;
    private boolean hasSentCommit;

    /** Takes over the transactional id. */
    public TransactionOwner(Nodes nodes, String id, Duration timeout) {
        this.nodes = nodes;
        this.address = "/api/v1/transactions/" + HttpRequest.encoded(id);
        this.settings = Map.of("timeoutMs", timeout.toMillis());
        this.identity = send("PUT", "", settings);
    }

    private TransactionIdentity send(String method, String call, Map<String, Object> body) {
        Transaction owned = nodes.call(
                        HttpRequest.of(method, address + call).asRepeatable().json(body))
                .as(Transaction.class);
        String cursor = owned.cursor();
        if (cursor == null) {
            throw new UnreachableException("The response has no cursor, so it does not come from a node.", null);
        }
        return new TransactionIdentity(cursor, owned.producerId(), (short) owned.producerEpoch());
    }

    /** For the batches of the present transaction. */
    public TransactionIdentity identity() {
        return identity;
    }

    /** Adds offsets of a group; the body lacks only the cursor. */
    public void add(Map<String, Object> offsets) {
        Map<String, Object> body = new HashMap<>(offsets);
        body.put("cursor", identity.cursor());
        nodes.call(HttpRequest.of("POST", address + "/offsets").asRepeatable().json(body));
    }

    public void commit() {
        hasSentCommit = true;
        identity = send("POST", "/commit", Map.of("cursor", identity.cursor()));
        hasSentCommit = false;
    }

    /**
     * Makes sure that the transaction has ended.
     *
     * @param retakes whether to take the id again if it has expired. That needs a transaction that is certainly not committed
     * @return whether it was committed: the response to {@link #commit} may have been lost
     */
    public boolean abort(boolean retakes) {
        try {
            identity = send("POST", "/abort", Map.of("cursor", identity.cursor()));
            hasSentCommit = false;
            return false;
        } catch (ProblemException e) {
            if (retakes && e.is(Fault.INVALID_PRODUCER_ID_MAPPING)) {
                identity = send("PUT", "", settings);
                hasSentCommit = false;
                return false;
            }
            if (!e.is(Fault.INVALID_TXN_STATE)) {
                throw e;
            }
            if (!hasSentCommit) {
                throw new UnknownOutcomeException(
                        "The transaction was committed by a request from elsewhere, and may be incomplete. Give each process a transactional id of its own.",
                        e);
            }
            commit();
            return true;
        }
    }
}
