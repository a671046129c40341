@NullMarked
package io.jofka.node.tier.machine;

import org.jspecify.annotations.NullMarked;
