/** Topics whose records have a schema: the check at the leader, and plain JSON for REST. Start with {@code TypedTopics}. */
@NullMarked
package io.jofka.node.registry.typed;

import org.jspecify.annotations.NullMarked;
