package io.jofka.node.records.read;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.OffsetService.Query;
import io.jofka.node.broker.ParallelLookups;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.ResponseSender;
import io.jofka.node.rest.data.json.JsonOut;
import io.jofka.node.storage.Log.TimestampedOffset;
import java.util.List;

/** Serves {@code GET /topics/{t}/offsets?at=}: one offset per partition. Thread-safe. */
record OffsetLookup(OffsetService offsets, ResponseSender responses, Clock clock) {

    void serve(ServerRequest request, ServerResponse response, TopicImage topic) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON));
        Parameters params = Parameters.of(request);
        String at = params.text("at").orElse("latest");
        Query query = switch (at) {
            case "earliest" -> new Query.Earliest();
            case "latest" -> new Query.Latest();
            case "maxTimestamp" -> new Query.MaxTimestamp();
            default -> new Query.AtTime(OffsetSpec.time("at", at, clock.wallMs()));
        };
        Isolation isolation =
                ReadOptions.isolation(params.choice("isolation", "readCommitted", "readCommitted", "readUncommitted"));
        offsets.awaitAcknowledged(topic.partitions().stream()
                .map(one -> new TopicPartition(topic.id(), one.partition()))
                .toList());
        List<Outcome<TimestampedOffset>> outcomes = ParallelLookups.map(
                query instanceof Query.AtTime || query instanceof Query.MaxTimestamp,
                topic.partitions(),
                one -> offsets.find(new TopicPartition(topic.id(), one.partition()), query, isolation, -1));
        JsonOut out = new JsonOut(64 + 64 * topic.partitions().size());
        out.ascii("{\"topic\":").string(topic.name()).ascii(",\"at\":").string(at);
        out.ascii(",\"offsets\":[");
        for (PartitionImage partition : topic.partitions()) {
            if (partition.partition() > 0) {
                out.raw(',');
            }
            out.ascii("{\"partition\":").number(partition.partition());
            switch (outcomes.get(partition.partition())) {
                case Outcome.Ok<TimestampedOffset>(TimestampedOffset found) -> found(out, found);
                case Outcome.Rejected<TimestampedOffset>(Fault fault, String detail, String _) -> {
                    out.ascii(",\"problem\":");
                    responses.writeItemProblem(request, out, Problem.of(fault, detail));
                }
            }
            out.raw('}');
        }
        responses.json(response, out.ascii("]}"));
    }

    /** Omits an offset of -1, which means that no record matches. */
    private static void found(JsonOut out, TimestampedOffset found) {
        if (found.offset() >= 0) {
            out.ascii(",\"offset\":").number(found.offset());
        }
        if (found.timestampMs() >= 0) {
            out.ascii(",\"timestampMs\":").number(found.timestampMs());
        }
        if (found.leaderEpoch() >= 0) {
            out.ascii(",\"leaderEpoch\":").number(found.leaderEpoch());
        }
    }
}
