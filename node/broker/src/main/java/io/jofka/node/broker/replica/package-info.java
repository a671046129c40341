/**
 * Hosts partition replicas and carries out the decisions of their state machines. Begin at {@link
 * io.jofka.node.broker.replica.Broker}; {@link io.jofka.node.broker.replica.LocalPartitions} gives each partition assigned to this node
 * its role: {@link io.jofka.node.broker.replica.LeaderReplicas} holds those that it leads, {@link
 * io.jofka.node.broker.replica.FollowerReplicas} those that it follows.
 *
 * <p>Threads: a caller that finds a leader idle runs it, one thread at a time ({@link
 * io.jofka.node.broker.replica.FlatCombiner}); replicas fetch on virtual threads, flushes run on platform threads. Uses {@code
 * partition}, {@code metadata} and {@code storage}; edges call its services and never see files.
 */
@NullMarked
package io.jofka.node.broker.replica;

import org.jspecify.annotations.NullMarked;
