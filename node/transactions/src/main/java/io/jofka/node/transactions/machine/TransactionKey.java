package io.jofka.node.transactions.machine;

import java.util.UUID;

/** Key of a {@link TransactionRecord}: compaction keeps the latest record of each key. */
public sealed interface TransactionKey {
    String transactionalId();

    record OfId(String transactionalId) implements TransactionKey {}

    /** 64 partitions of a topic; block 1 starts with partition 64. */
    record OfPartitions(String transactionalId, UUID topicId, int block) implements TransactionKey {}

    record OfGroup(String transactionalId, String group) implements TransactionKey {}
}
