/**
 * Feeds that readers follow over HTTP, as pages or as server-sent events. Start with {@link
 * io.jofka.node.live.feed.Feed}, a buffer of the latest items; {@link io.jofka.node.live.feed.FeedStreams} sends them.
 *
 * <p>Threads: any thread may add an item without waiting; each stream has a virtual thread that reads at its own pace.
 * Knows nothing about the content of the items and uses no other package of {@code live}.
 */
@NullMarked
package io.jofka.node.live.feed;

import org.jspecify.annotations.NullMarked;
