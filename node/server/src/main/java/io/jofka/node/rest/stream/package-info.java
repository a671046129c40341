/**
 * Streamed responses, for records as well as for events and metrics. Start with {@link
 * io.jofka.node.rest.stream.StreamGuard}, which disconnects clients that stop reading; {@link
 * io.jofka.node.rest.stream.SseEncoder} writes server-sent events.
 *
 * <p>Threads: each stream is written by its own virtual thread, and one thread per guard watches all of them. Uses only
 * the JSON output of {@code rest.data.json}.
 */
@NullMarked
package io.jofka.node.rest.stream;

import org.jspecify.annotations.NullMarked;
