/**
 * The cluster's metadata as a pure state machine. {@link io.jofka.node.metadata.decide.MetadataMachine} checks a command
 * against a {@link io.jofka.node.metadata.ClusterImage} and decides which records carry it out; replaying committed
 * records gives the next image. Start with these two.
 *
 * <p>Images are immutable and shared by all threads. No I/O, threads, clocks or random numbers: a command contains
 * everything that is not in the image.
 */
@NullMarked
package io.jofka.node.metadata.decide;

import org.jspecify.annotations.NullMarked;
