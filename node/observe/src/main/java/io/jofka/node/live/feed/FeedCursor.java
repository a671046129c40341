package io.jofka.node.live.feed;

import io.jofka.node.rest.stream.SseEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The position of a reader in a feed. Confined to the reader's thread. */
final class FeedCursor {
    private static final int CHUNK = 200;

    private final Feed feed;
    private final @Nullable Predicate<Feed.Entry> wanted;
    private long after;
    private boolean started;

    private FeedCursor(Feed feed, @Nullable Predicate<Feed.Entry> wanted, long after, boolean started) {
        this.feed = feed;
        this.wanted = wanted;
        this.after = after;
        this.started = started;
    }

    /** Starts after an id; 0 for everything that is kept. */
    static FeedCursor after(Feed feed, Predicate<Feed.Entry> wanted, long id) {
        return new FeedCursor(feed, wanted, id, id > 0);
    }

    /** Starts with the next new item. */
    static FeedCursor fromNow(Feed feed, Predicate<Feed.Entry> wanted) {
        return new FeedCursor(feed, wanted, feed.lastId(), true);
    }

    /** Reads nothing, but takes the feed's place in the ids of the stream. */
    static FeedCursor none(Feed feed) {
        return new FeedCursor(feed, null, 0, false);
    }

    /**
     * Writes new items as server-sent events.
     *
     * @param all cursors of the stream; if there are several, events have names, and ids contain all positions
     */
    void next(SseEncoder events, List<FeedCursor> all) {
        Predicate<Feed.Entry> filter = wanted;
        if (filter == null) {
            return;
        }
        ItemBuffer.Chunk<Feed.Entry> chunk = feed.read(after, CHUNK, filter);
        boolean several = all.size() > 1;
        if (started && chunk.missed() > 0) {
            byte[] lagged = LiveJson.object(json -> {
                if (several) {
                    json.writeStringField("kind", feed.name());
                }
                json.writeNumberField("missed", chunk.missed());
                json.writeNumberField("after", chunk.lastId());
            });
            write(events.event("lagged"), lagged);
        }
        started = true;
        for (ItemBuffer.Item<Feed.Entry> item : chunk.items()) {
            after = item.id();
            if (several) {
                events.event(feed.name()).id(id(all));
            } else {
                events.id(Long.toString(after));
            }
            write(events, withId(item));
        }
        after = chunk.lastId();
    }

    /** The positions in several feeds. */
    private static String id(List<FeedCursor> all) {
        StringBuilder id = new StringBuilder();
        for (FeedCursor one : all) {
            id.append(id.isEmpty() ? "" : ".").append(one.after);
        }
        return id.toString();
    }

    /** The item as a JSON object with its id. */
    static byte[] withId(ItemBuffer.Item<Feed.Entry> item) {
        byte[] json = item.value().json();
        byte[] head = ("{\"id\":" + item.id() + ",").getBytes(StandardCharsets.US_ASCII);
        byte[] whole = new byte[head.length + json.length - 1];
        System.arraycopy(head, 0, whole, 0, head.length);
        System.arraycopy(json, 1, whole, head.length, json.length - 1);
        return whole;
    }

    private static void write(SseEncoder event, byte[] json) {
        event.data().raw(json, 0, json.length);
        event.end();
    }
}
