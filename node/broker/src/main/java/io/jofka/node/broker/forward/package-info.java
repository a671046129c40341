/**
 * Serves every partition on every node: requests for a partition that another node leads are forwarded over {@link
 * io.jofka.node.common.Network}. Begin at {@link io.jofka.node.broker.forward.ClusterServices}. All types are
 * thread-safe and block; call them on virtual threads.
 */
@NullMarked
package io.jofka.node.broker.forward;

import org.jspecify.annotations.NullMarked;
