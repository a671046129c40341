/** Compares the Kafka port with Apache Kafka. {@code src/test/resources/kafka/README.md} describes the scenarios. */
@NullMarked
package io.jofka.tests.kafka;

import org.jspecify.annotations.NullMarked;
