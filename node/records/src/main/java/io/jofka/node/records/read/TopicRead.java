package io.jofka.node.records.read;

import io.helidon.http.HeaderName;
import io.helidon.http.HeaderNames;
import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import java.util.List;
import java.util.function.Supplier;

/**
 * Serves {@code GET /topics/{t}/records}: all partitions from a cursor, as a page, as NDJSON, as plain lines or as a live tail.
 * Thread-safe.
 */
record TopicRead(
        DataContext context,
        MetadataImages images,
        OffsetService offsets,
        TopicPage pages,
        RecordStream streams,
        LiveTail tails,
        OpenTransactions transactions,
        Searches searches) {
    private static final List<String> RESPONSE_TYPES =
            List.of(MediaTypes.JSON, MediaTypes.NDJSON, MediaTypes.SSE, MediaTypes.TEXT);
    private static final HeaderName LAST_EVENT_ID = HeaderNames.create("Last-Event-ID");

    void serve(ServerRequest request, ServerResponse response, TopicImage topic) {
        String type = MediaTypes.ofResponse(request.headers(), RESPONSE_TYPES);
        Parameters params = Parameters.of(request);
        ReadOptions options = ReadOptions.of(params, context.limits());
        RecordFormat format = RecordFormat.of(params, !type.equals(MediaTypes.JSON));
        long maxRecords = params.has("maxRecords") ? options.maxRecords() : -1;
        if (type.equals(MediaTypes.TEXT)) {
            ValueLines.check(params);
        }
        AdmissionLimit limit = type.equals(MediaTypes.JSON)
                ? context.admission().reads(options.waitMs())
                : context.admission().tails();
        limit.acquire(1);
        try (PagedRead reading = open(new Searches.Request(request, params, topic, type, options, format))) {
            switch (type) {
                case MediaTypes.SSE -> tails.send(request, response, reading, options, format);
                case MediaTypes.NDJSON -> streams.send(request, response, reading, options, format, maxRecords);
                case MediaTypes.TEXT -> {
                    CompleteStream lines =
                            new CompleteStream(context, response, new ValueLines(context, topic.name(), format));
                    lines.send(() -> lines.copy(reading, options, maxRecords < 0 ? Long.MAX_VALUE : maxRecords, false));
                }
                default -> pages.send(request, response, reading, options, format, false);
            }
        } finally {
            limit.release(1);
        }
    }

    private PagedRead open(Searches.Request read) {
        ServerRequest request = read.http();
        Parameters params = read.params();
        if (read.type().equals(MediaTypes.TEXT) && !params.has("isolation")) {
            transactions.awaitEnd(read.topic());
        }
        boolean tail = read.type().equals(MediaTypes.SSE);
        String resumed = tail && request.headers().contains(LAST_EVENT_ID)
                ? request.headers().get(LAST_EVENT_ID).get()
                : "";
        if (params.has("cursor") && params.has("from")) {
            throw ProblemException.parameter("from", "Only one of cursor and from may be given.");
        }
        String cursor = resumed.isEmpty() ? params.text("cursor").orElse("") : resumed;
        Supplier<Positions> start = resumed.isEmpty() && !params.has("cursor")
                ? () -> begin(read, tail)
                : () -> resume(read.topic(), cursor, resumed.isEmpty() ? "?cursor" : "");
        boolean isStream = !read.type().equals(MediaTypes.JSON);
        return searches.topic(read, cursor, start)
                .orElseGet(() -> new UnfilteredRead(
                        pages.reader(), images, start.get(), read.options().isolation(), isStream));
    }

    /** By default, a tail without an end starts after the newest record, and any other read at the earliest. */
    private Positions begin(Searches.Request read, boolean tail) {
        Positions positions = new Positions(offsets);
        OffsetSpec absent = tail && !read.params().has("to") ? new OffsetSpec.FromEnd(0) : new OffsetSpec.Earliest();
        positions.addTopic(
                read.topic(),
                OffsetSpec.from(read.params(), absent, context.clock().wallMs()),
                read.options().isolation());
        return positions;
    }

    private Positions resume(TopicImage topic, String cursor, String pointer) {
        Positions positions = new Positions(offsets);
        positions.resume(cursor, pointer, images.current());
        if (!positions.coversOnlyTopic(topic.id())) {
            throw ProblemException.at(
                    Fault.INVALID_PARAMETER, "?cursor", "The cursor belongs to another topic or operation.");
        }
        return positions;
    }
}
