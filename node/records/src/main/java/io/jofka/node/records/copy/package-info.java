/**
 * Copies selected records, or the result of a search, to a topic, one page for each request. Start with {@link
 * io.jofka.node.records.copy.CopyRoute}.
 */
@NullMarked
package io.jofka.node.records.copy;

import org.jspecify.annotations.NullMarked;
