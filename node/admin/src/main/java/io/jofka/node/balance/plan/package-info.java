/** Plans the moves that spread replicas and preferred leaders. Pure. Start with {@code BalancePlanner}. */
@NullMarked
package io.jofka.node.balance.plan;

import org.jspecify.annotations.NullMarked;
