/**
 * Runs the machines of queues, scans and reads their records, and gives all interfaces access to them. Start with {@link
 * io.jofka.node.queues.coordinator.QueueCoordination}.
 */
@NullMarked
package io.jofka.node.queues.coordinator;

import org.jspecify.annotations.NullMarked;
