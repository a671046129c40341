/** The clients of a link's source, which speak the Kafka protocol: one fetches batches, one reads everything else. */
@NullMarked
package io.jofka.node.links.kafka;

import org.jspecify.annotations.NullMarked;
