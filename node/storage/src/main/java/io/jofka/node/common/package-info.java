/**
 * Ports to the outside world, which simulations replace: {@link io.jofka.node.common.Clock}, {@link
 * io.jofka.node.common.Disk}, {@link io.jofka.node.common.Network} and {@link io.jofka.node.common.RandomSource}; and the few types that
 * every layer needs. Uses no other package of the node.
 */
@NullMarked
package io.jofka.node.common;

import org.jspecify.annotations.NullMarked;
