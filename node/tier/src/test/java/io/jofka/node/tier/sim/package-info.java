@NullMarked
package io.jofka.node.tier.sim;

import org.jspecify.annotations.NullMarked;
