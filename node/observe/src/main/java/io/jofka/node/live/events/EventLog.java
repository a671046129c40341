package io.jofka.node.live.events;

import io.jofka.node.common.Clock;
import io.jofka.node.common.EventSink;
import io.jofka.node.live.feed.Feed;
import io.jofka.node.live.feed.ItemBuffer;
import io.jofka.node.live.feed.LiveJson;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * The events of the cluster, in the order in which this node learned of them. A node sends events that only it knows to
 * the others; events that every node finds in the metadata are published by each node to its own readers. Thread-safe:
 * publishing never waits for a reader.
 */
public final class EventLog implements EventSink {
    /** Events kept for other nodes; a node that has not fetched them by then has been away for long. */
    private static final int MAX_OWN = 1_000;

    private static final long MAX_OWN_BYTES = 1 << 20;

    private final int self;
    private final Clock clock;
    private final Feed feed;
    private final ItemBuffer<Event> own;
    private final List<Consumer<Event>> listeners = new CopyOnWriteArrayList<>();

    public EventLog(int self, Clock clock, Feed feed) {
        this.self = self;
        this.clock = clock;
        this.feed = feed;
        this.own = new ItemBuffer<>(0, MAX_OWN, MAX_OWN_BYTES, Event::sizeBytes);
    }

    /** Called for each event of any node, on the publishing thread; must be fast. */
    public void listen(Consumer<Event> listener) {
        listeners.add(listener);
    }

    /** Publishes to the readers of every node. */
    @Override
    public void publish(String type, String message, Map<String, Object> details) {
        Event event = Event.of(self, clock.wallMs(), type, message, details);
        // first, so that requests woken by the feed find it
        own.add(event);
        add(event);
    }

    /** For events that every node learns by itself: publishes to the readers of this one. */
    public EventSink local() {
        return (type, message, details) -> add(Event.of(self, clock.wallMs(), type, message, details));
    }

    /** Id of the latest event for readers of this node. */
    public long lastId() {
        return feed.lastId();
    }

    /** Adds an event of this or another node. */
    public void add(Event event) {
        feed.add(event.type(), json(event));
        listeners.forEach(listener -> listener.accept(event));
    }

    /** The events that this node sends to the others. */
    public ItemBuffer<Event> own() {
        return own;
    }

    private static byte[] json(Event event) {
        return LiveJson.object(out -> {
            out.writeStringField("at", Instant.ofEpochMilli(event.atMs()).toString());
            out.writeStringField("type", event.type());
            out.writeStringField("sentence", event.message());
            out.writeNumberField("node", event.node());
            if (!event.details().isEmpty()) {
                LiveJson.scalars(out, "details", event.details());
            }
        });
    }
}
