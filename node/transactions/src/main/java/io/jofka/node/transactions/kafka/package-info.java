/** The Kafka APIs of transactions. */
@NullMarked
package io.jofka.node.transactions.kafka;

import org.jspecify.annotations.NullMarked;
