package io.jofka.node.live.feed;

import io.helidon.webserver.http.HttpRules;
import io.helidon.webserver.http.HttpService;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.MediaTypes;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * {@code GET /api/v1/live}: several feeds in one stream, since a browser opens few connections to a node. An id
 * contains the positions in all feeds, 0 for those that were not requested. Thread-safe.
 *
 * @param names by which callers select feeds, in the order of the feeds
 */
public record LiveService(List<Feed> feeds, List<String> names, FeedStreams streams) implements HttpService {
    private static final int MAX_INCLUDE = 64;

    @Override
    public void routing(HttpRules rules) {
        rules.get("/", this::get);
    }

    private void get(ServerRequest request, ServerResponse response) {
        List<String> included = Parameters.of(request)
                .text("include", MAX_INCLUDE)
                .map(text -> Arrays.asList(text.split(",", -1)))
                .orElse(names);
        for (String name : included) {
            if (!names.contains(name)) {
                throw ProblemException.parameter(
                        "include",
                        "'include' accepts " + String.join(", ", names) + ", not '" + Parameters.abbreviate(name)
                                + "'.");
            }
        }
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.SSE));
        long[] positions = request.headers()
                .first(FeedService.LAST_EVENT_ID)
                .map(this::positions)
                .orElseGet(() -> new long[feeds.size()]);
        List<FeedCursor> cursors = new ArrayList<>();
        for (int i = 0; i < feeds.size(); i++) {
            Feed feed = feeds.get(i);
            boolean wanted = included.contains(names.get(i));
            if (!wanted) {
                cursors.add(FeedCursor.none(feed));
            } else if (positions[i] > 0) {
                cursors.add(FeedCursor.after(feed, _ -> true, positions[i]));
            } else {
                cursors.add(FeedCursor.fromNow(feed, _ -> true));
            }
        }
        streams.serve(request, response, cursors);
    }

    private long[] positions(String id) {
        String[] parts = id.strip().split("\\.", -1);
        if (parts.length != feeds.size()) {
            throw new ProblemException(Fault.INVALID_PARAMETER, "'Last-Event-ID' is not an id of this stream.");
        }
        return Arrays.stream(parts)
                .mapToLong(part -> Parameters.integer("Last-Event-ID", part, 0, Long.MAX_VALUE))
                .toArray();
    }
}
