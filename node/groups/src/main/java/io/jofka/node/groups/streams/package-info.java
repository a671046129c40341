/**
 * Applications of Kafka Streams whose tasks the coordinator assigns (KIP-1071): their topology, the topics that it
 * needs, and who gets which task. Start with {@link io.jofka.node.groups.streams.Topology}; {@link
 * io.jofka.node.groups.streams.TopicPlan} compares it with the topics that exist, {@link
 * io.jofka.node.groups.streams.TaskAssignor} distributes the tasks. Pure, without threads.
 */
@NullMarked
package io.jofka.node.groups.streams;

import org.jspecify.annotations.NullMarked;
