/** Moves replicas to new nodes and away from lost ones. {@code Balancer} decides; {@code BalancerService} runs it in a node. */
@NullMarked
package io.jofka.node.balance;

import org.jspecify.annotations.NullMarked;
