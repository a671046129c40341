/** Saves queues for the standby links of other clusters, and restores them when a link here promotes its copies. Start at {@link io.jofka.node.queues.standby.StandbyQueues}. */
@NullMarked
package io.jofka.node.queues.standby;

import org.jspecify.annotations.NullMarked;
