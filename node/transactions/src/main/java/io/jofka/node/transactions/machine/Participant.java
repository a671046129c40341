package io.jofka.node.transactions.machine;

import io.jofka.node.common.TopicPartition;

/** A producer with an open transaction in a partition. */
public record Participant(long producerId, TopicPartition partition) {}
