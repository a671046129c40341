/** The controller's decisions on tiered topics. Pure. Start with {@code TierRules}. */
@NullMarked
package io.jofka.node.tier.machine;

import org.jspecify.annotations.NullMarked;
