/**
 * The replicated log of cluster metadata, based on Apache Kafka's Raft engine. Start with {@link
 * io.jofka.node.consensus.MetadataLog}; {@link io.jofka.node.consensus.KafkaRaftMetadataLog} implements it.
 *
 * <p>Threads: the engine has one, which calls the listener; appends may come from any thread. Apart from {@code kafka},
 * this is the only package that uses Kafka's classes. Records are opaque bytes here; {@code metadata} interprets them.
 */
@NullMarked
package io.jofka.node.consensus;

import org.jspecify.annotations.NullMarked;
