/**
 * The leader of one partition as a pure state machine. Begin at {@link io.jofka.node.partition.LeaderMachine}: {@link
 * io.jofka.node.partition.LeaderEvent}s go in, {@link io.jofka.node.partition.LeaderEffect}s come out, and the owner carries
 * them out in order. It assigns offsets, checks producer sequences, tracks in-sync replicas and advances the high watermark.
 *
 * <p>Not thread-safe; no I/O, threads, clocks or random numbers. {@code broker.LeaderReplica} owns it.
 */
@NullMarked
package io.jofka.node.partition;

import org.jspecify.annotations.NullMarked;
