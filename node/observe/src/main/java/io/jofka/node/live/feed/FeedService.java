package io.jofka.node.live.feed;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.HttpRules;
import io.helidon.webserver.http.HttpService;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Paging;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.MediaTypes;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Serves one feed over HTTP: a page of items or, for {@code text/event-stream}, all items kept after an id, followed by
 * new ones. Thread-safe.
 */
public final class FeedService implements HttpService {
    static final HeaderName LAST_EVENT_ID = HeaderNames.create("Last-Event-ID");

    private static final int DEFAULT_LIMIT = 100;
    private static final int MAX_TYPE = 64;
    private static final List<String> TYPES = List.of(MediaTypes.JSON, MediaTypes.SSE);

    /** Where a page starts if the request has no id. */
    enum Beginning {
        OLDEST,
        NEWEST
    }

    private final Feed feed;
    private final FeedStreams streams;
    private final Beginning beginning;

    private FeedService(Feed feed, FeedStreams streams, Beginning beginning) {
        this.feed = feed;
        this.streams = streams;
        this.beginning = beginning;
    }

    /** A feed of samples: requests without an id get the latest. */
    public static FeedService samples(Feed feed, FeedStreams streams) {
        return new FeedService(feed, streams, Beginning.NEWEST);
    }

    /** A feed of events, which readers filter by type. */
    public static FeedService events(Feed feed, FeedStreams streams) {
        return new FeedService(feed, streams, Beginning.OLDEST);
    }

    @Override
    public void routing(HttpRules rules) {
        rules.get("/", this::get);
    }

    private void get(ServerRequest request, ServerResponse response) {
        Parameters given = Parameters.of(request);
        int limit = given.integer("limit", 1, Paging.MAX_LIMIT, DEFAULT_LIMIT);
        Optional<Long> after =
                Optional.of(given.integer("after", 0L, Long.MAX_VALUE, -1L)).filter(id -> id >= 0);
        String prefix = given.text("typePrefix", MAX_TYPE).orElse("");
        Predicate<Feed.Entry> wanted = entry -> entry.type().startsWith(prefix);
        Optional<Long> last = lastEventId(request);
        if (MediaTypes.ofResponse(request.headers(), TYPES).equals(MediaTypes.SSE)) {
            FeedCursor cursor = after.or(() -> last)
                    .map(id -> FeedCursor.after(feed, wanted, id))
                    .orElseGet(() -> FeedCursor.fromNow(feed, wanted));
            streams.serve(request, response, List.of(cursor));
        } else {
            response.header(HeaderNames.CONTENT_TYPE, MediaTypes.JSON);
            response.header(HeaderNames.CACHE_CONTROL, "no-store");
            long from = after.orElseGet(() -> beginning == Beginning.OLDEST ? 0 : Math.max(0, feed.lastId() - 1));
            response.send(page(feed.read(from, limit, wanted), after.orElse(0L) > 0));
        }
    }

    private static Optional<Long> lastEventId(ServerRequest request) {
        try {
            return request.headers()
                    .first(LAST_EVENT_ID)
                    .map(id -> Parameters.integer("Last-Event-ID", id.strip(), 0, Long.MAX_VALUE));
        } catch (ProblemException rejection) {
            throw new ProblemException(
                    Fault.INVALID_PARAMETER, rejection.problem().detail());
        }
    }

    private static byte[] page(ItemBuffer.Chunk<Feed.Entry> chunk, boolean continued) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.writeBytes("{\"items\":[".getBytes(StandardCharsets.US_ASCII));
        String comma = "";
        for (ItemBuffer.Item<Feed.Entry> item : chunk.items()) {
            out.writeBytes(comma.getBytes(StandardCharsets.US_ASCII));
            out.writeBytes(FeedCursor.withId(item));
            comma = ",";
        }
        String missed = continued && chunk.missed() > 0 ? ",\"missed\":" + chunk.missed() : "";
        out.writeBytes(("],\"lastId\":" + chunk.lastId() + missed + "}").getBytes(StandardCharsets.US_ASCII));
        return out.toByteArray();
    }
}
