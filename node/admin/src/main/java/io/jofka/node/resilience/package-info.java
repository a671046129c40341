/** Answers what happens if a node or a rack is lost. Start with {@link io.jofka.node.resilience.ResilienceCheck}. */
@NullMarked
package io.jofka.node.resilience;

import org.jspecify.annotations.NullMarked;
