/** The APIs of the Kafka protocol that belong to no feature, and what the handlers of features share. */
@NullMarked
package io.jofka.node.kafka.handler;

import org.jspecify.annotations.NullMarked;
