/** Tests of the answers about lost nodes and racks. */
@NullMarked
package io.jofka.node.resilience;

import org.jspecify.annotations.NullMarked;
