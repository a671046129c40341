package io.jofka.node.records.idempotency;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import java.util.Optional;

/** How to continue with a request that has a key. */
public sealed interface KeyedRequest {
    /** A new request, whose start is durable. Must be ended with {@code finish} or {@code release}. */
    record Fresh(Ticket ticket) implements KeyedRequest {}

    /** Started before, with an unknown outcome: carry it out as the entry says, and end it like a new one. */
    record Resumed(Ticket ticket) implements KeyedRequest {}

    /** Already done; the entry has the results. */
    record Replay(KeyEntry entry) implements KeyedRequest {}

    record Rejected(Fault fault, String detail) implements KeyedRequest {}

    /**
     * Proof that this caller works on the key.
     *
     * @param lease the producer that the caller has taken for a fresh request
     */
    record Ticket(IdempotencyKey key, TopicPartition shard, KeyEntry entry, Optional<ProducerPool.Lease> lease) {}
}
