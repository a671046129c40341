/** Queues: workers take single records of the same partitions, and acknowledge each one. Start with {@link io.jofka.node.queues.Queues}. */
@NullMarked
package io.jofka.node.queues;

import org.jspecify.annotations.NullMarked;
