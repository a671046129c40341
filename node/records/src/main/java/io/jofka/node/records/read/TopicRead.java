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
import java.util.Set;

/**
 * Serves {@code GET /topics/{t}/records}: all partitions from a cursor, as a page, as NDJSON or as a live tail.
 * Thread-safe.
 */
record TopicRead(
        DataContext context,
        MetadataImages images,
        OffsetService offsets,
        TopicPage pages,
        RecordStream streams,
        LiveTail tails) {
    private static final Set<String> PARAMETERS = ReadOptions.parametersAnd("cursor", "from");
    private static final List<String> ANSWERS = List.of(MediaTypes.JSON, MediaTypes.NDJSON, MediaTypes.SSE);
    private static final HeaderName LAST_EVENT_ID = HeaderNames.create("Last-Event-ID");

    void serve(ServerRequest request, ServerResponse response, TopicImage topic) {
        String type = MediaTypes.ofResponse(request.headers(), ANSWERS);
        Parameters params = Parameters.of(request.query(), PARAMETERS);
        ReadOptions options = ReadOptions.of(params, context.limits());
        RecordFormat format = RecordFormat.of(params, !type.equals(MediaTypes.JSON));
        AdmissionLimit limit = type.equals(MediaTypes.JSON)
                ? context.admission().reads(options.waitMs())
                : context.admission().tails();
        limit.enter(1);
        try {
            Positions positions = positions(request, params, topic, options, type.equals(MediaTypes.SSE));
            switch (type) {
                case MediaTypes.SSE -> tails.send(request, response, positions, options, format);
                case MediaTypes.NDJSON ->
                    streams.send(
                            request,
                            response,
                            positions,
                            options,
                            format,
                            params.has("maxRecords") ? options.maxRecords() : -1);
                default -> pages.send(request, response, positions, options, format, false);
            }
        } finally {
            limit.leave(1);
        }
    }

    /** By default, a page starts at the earliest record and a tail at the end. */
    private Positions positions(
            ServerRequest request, Parameters params, TopicImage topic, ReadOptions options, boolean tail) {
        Positions positions = new Positions(offsets);
        String resumed = tail && request.headers().contains(LAST_EVENT_ID)
                ? request.headers().get(LAST_EVENT_ID).get()
                : "";
        if (params.has("cursor") && params.has("from")) {
            throw ProblemException.parameter("from", "Only one of cursor and from may be given.");
        }
        if (resumed.isEmpty() && !params.has("cursor")) {
            OffsetSpec absent = tail ? new OffsetSpec.FromEnd(0) : new OffsetSpec.Earliest();
            positions.addTopic(topic, OffsetSpec.from(params, absent), options.isolation());
            return positions;
        }
        String cursor = resumed.isEmpty() ? params.text("cursor").orElseThrow() : resumed;
        positions.resume(cursor, resumed.isEmpty() ? "?cursor" : "", images.current());
        if (!positions.isOnly(topic.id())) {
            throw ProblemException.at(
                    Fault.INVALID_PARAMETER, "?cursor", "The cursor belongs to another topic or operation.");
        }
        return positions;
    }
}
