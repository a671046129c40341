package io.jofka.node.records.read;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.access.AclOperation;
import io.jofka.node.access.QuotaKey;
import io.jofka.node.access.ResourceType;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.CallerAccess;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.RequestBody;
import java.util.List;
import java.util.Objects;

/**
 * Serves {@code POST /records/fetch}: a page of records from positions in many topics or from the cursor of an earlier
 * page, or record batches. Thread-safe.
 */
record MultiTopicFetch(
        DataContext context,
        MetadataImages images,
        OffsetService offsets,
        TopicPage pages,
        BinaryFetchResponse batches) {
    private static final int MAX_BODY_BYTES = 256 << 10;

    void serve(ServerRequest request, ServerResponse response) {
        String type = MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON, MediaTypes.PARTITION_BATCHES));
        MediaTypes.ofBody(request.headers(), List.of(MediaTypes.JSON));
        Parameters.of(request);
        FetchBody requested =
                RequestBody.json(request, MAX_BODY_BYTES, context.admission().bodies(), FetchBody.class);
        List<OffsetAt> starts = OffsetAt.list(
                "positions", requested.positions(), context.limits().maxFetchPositions());
        if (starts.stream().anyMatch(at -> at.topicId() != null)) {
            throw BodyFields.invalid("/positions", "A topicId is only for commits.");
        }
        String cursor = Objects.requireNonNullElse(requested.cursor(), "");
        if (starts.isEmpty() == cursor.isEmpty()) {
            throw BodyFields.invalid("", "Either positions or a cursor is required.");
        }
        CallerAccess.current().requireQuota(QuotaKey.CONSUMER_BYTE_RATE);
        starts.stream()
                .map(OffsetAt::topic)
                .distinct()
                .forEach(topic -> CallerAccess.current().require(AclOperation.READ, ResourceType.TOPIC, topic));
        ReadOptions options = requested.options().options(context.limits());
        RecordFormat format = requested.options().recordFormat();
        context.admission().reads(options.waitMs()).admit(() -> {
            if (type.equals(MediaTypes.JSON)) {
                PagedRead reading = new UnfilteredRead(
                        pages.reader(), images, positions(starts, cursor), options.isolation(), false);
                pages.send(request, response, reading, options, format, true);
            } else if (starts.isEmpty()) {
                throw BodyFields.invalid("/positions", "To fetch record batches, send positions instead of a cursor.");
            } else {
                batches.serve(request, response, starts, options);
            }
        });
    }

    private Positions positions(List<OffsetAt> starts, String cursor) {
        Positions positions = new Positions(offsets);
        if (!cursor.isEmpty()) {
            positions.resume(cursor, "/cursor", images.current());
            return positions;
        }
        for (int i = 0; i < starts.size(); i++) {
            OffsetAt at = starts.get(i);
            String pointer = "/positions/" + i;
            TopicImage topic = images.current()
                    .topic(at.topic())
                    .orElseThrow(() -> ProblemException.at(
                            Fault.UNKNOWN_TOPIC_OR_PARTITION,
                            pointer + "/topic",
                            "Topic '" + Parameters.abbreviate(at.topic()) + "' does not exist."));
            if (topic.partition(at.partition()).isEmpty()) {
                throw ProblemException.at(
                        Fault.UNKNOWN_TOPIC_OR_PARTITION,
                        pointer + "/partition",
                        "Topic '" + topic.name() + "' has no partition " + at.partition() + ".");
            }
            positions.addPartition(topic, at.partition(), at.offset());
        }
        return positions;
    }
}
