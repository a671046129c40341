/** Posts the records of queues to webhooks, as Standard Webhooks 1.0 describes. Start with {@link io.jofka.node.queues.push.PushWorkers}. */
@NullMarked
package io.jofka.node.queues.push;

import org.jspecify.annotations.NullMarked;
