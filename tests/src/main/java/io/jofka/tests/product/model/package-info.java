/** What a user may expect, as a list of facts. It knows nothing of the node's design. Start with {@link io.jofka.tests.product.model.TopicFacts}. */
@NullMarked
package io.jofka.tests.product.model;

import org.jspecify.annotations.NullMarked;
