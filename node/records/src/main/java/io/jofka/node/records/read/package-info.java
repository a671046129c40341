/**
 * Reads records as JSON pages, NDJSON, server-sent events or binary batches. Start with {@link
 * io.jofka.node.records.read.ReadRoutes}. The client keeps its position as a {@link
 * io.jofka.node.records.read.Cursor}, so that any node can continue the read.
 */
@NullMarked
package io.jofka.node.records.read;

import org.jspecify.annotations.NullMarked;
