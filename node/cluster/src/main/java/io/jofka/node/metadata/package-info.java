/**
 * The metadata of a cluster: commands, records, and the immutable {@link io.jofka.node.metadata.ClusterImage} that
 * replaying the records gives. No I/O, threads, clocks or random numbers.
 */
@NullMarked
package io.jofka.node.metadata;

import org.jspecify.annotations.NullMarked;
