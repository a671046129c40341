/** Produce, Fetch and the other Kafka APIs for records. */
@NullMarked
package io.jofka.node.records.kafka;

import org.jspecify.annotations.NullMarked;
