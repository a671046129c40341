/**
 * The listener for the Kafka protocol: connections, framing, memory and response order. Start with {@link
 * io.jofka.node.kafka.KafkaListener}. The supported APIs are in {@code kafka.handler}.
 *
 * <p>Threads: one for each connection, and a few event loops; {@link io.jofka.node.kafka.Connection} says which does what.
 * Kafka's own classes encode and decode the messages.
 */
@NullMarked
package io.jofka.node.kafka;

import org.jspecify.annotations.NullMarked;
