@NullMarked
package io.jofka.node.tier.store;

import org.jspecify.annotations.NullMarked;
