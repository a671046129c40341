/** Fixtures for tests that need the operations of queues. */
@NullMarked
package io.jofka.node.queues;

import org.jspecify.annotations.NullMarked;
