/** The Kafka requests with which a node trains its startup cache. */
@NullMarked
package io.jofka.node.kafka.training;

import org.jspecify.annotations.NullMarked;
