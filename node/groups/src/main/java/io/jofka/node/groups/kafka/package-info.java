/** The Kafka APIs of groups and offsets. */
@NullMarked
package io.jofka.node.groups.kafka;

import org.jspecify.annotations.NullMarked;
