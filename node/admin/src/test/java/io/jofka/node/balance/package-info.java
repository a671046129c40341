/** Tests of the balancer. */
@NullMarked
package io.jofka.node.balance;

import org.jspecify.annotations.NullMarked;
