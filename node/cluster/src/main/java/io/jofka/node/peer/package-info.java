/** The network between nodes: gRPC, served by Helidon for control calls and by Netty for bulk calls. */
@NullMarked
package io.jofka.node.peer;

import org.jspecify.annotations.NullMarked;
