/** Queues as the share groups of the Kafka protocol (KIP-932). Start with {@link io.jofka.node.queues.kafka.ShareApis}. */
@NullMarked
package io.jofka.node.queues.kafka;

import org.jspecify.annotations.NullMarked;
