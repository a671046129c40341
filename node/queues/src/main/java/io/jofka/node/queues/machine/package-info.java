/**
 * Decides which records of a queue are locked, delayed, dead or done. It sees offsets but no records. Pure. Start with
 * {@link io.jofka.node.queues.machine.QueueMachine}.
 */
@NullMarked
package io.jofka.node.queues.machine;

import org.jspecify.annotations.NullMarked;
