/** The administrative APIs of the Kafka protocol. */
@NullMarked
package io.jofka.node.admin.kafka;

import org.jspecify.annotations.NullMarked;
