package io.jofka.node.records.read;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome.Rejected;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Serves {@code GET /topics/{t}/partitions/{p}/records}: a page of one partition, from an offset or a time.
 * Thread-safe.
 */
record PartitionRead(
        DataContext context, FetchService log, PageReader pages, OffsetService offsets, Searches searches) {

    void serve(ServerRequest request, ServerResponse response, TopicImage topic, TopicPartition partition) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON));
        Parameters params = Parameters.of(request);
        ReadOptions options = ReadOptions.of(params, context.limits());
        RecordFormat format = RecordFormat.of(params, false);
        AdmissionLimit limit = context.admission().reads(options.waitMs());
        limit.acquire(1);
        try {
            JsonPageResponse answer = new JsonPageResponse(context, response, format, false);
            searches.partition(
                            new Searches.Request(request, params, topic, MediaTypes.JSON, options, format), partition)
                    .ifPresentOrElse(
                            search -> search(search, options, answer),
                            () -> read(topic.name(), partition, params, options, answer));
            answer.end();
        } finally {
            limit.release(1);
        }
    }

    private static void search(PagedRead search, ReadOptions options, JsonPageResponse answer) {
        try (search) {
            var _ = search.next(options, answer);
            JsonOut out = answer.members();
            write(out, search.positions().getFirst());
            out.ascii(",\"atEnd\":").ascii(Boolean.toString(search.isAtEnd()));
            search.progress().orElseThrow().writeToPage(out);
        }
    }

    private void read(
            String topic, TopicPartition partition, Parameters params, ReadOptions options, JsonPageResponse answer) {
        OffsetSpec spec = OffsetSpec.of(params, context.clock().wallMs());
        long found = new StartOffsetFinder(context, log, partition, options.isolation()).find(spec, offsets);
        StartOffsetFinder.readFrom(spec, found, start -> {
            Position position = new Position(topic, partition, start);
            int records = pages.read(List.of(position), options, answer);
            Optional<Rejected> rejected =
                    Optional.ofNullable(position.rejected()).filter(_ -> records == 0);
            if (rejected.isEmpty()) {
                write(answer.members(), position);
            }
            return rejected;
        });
    }

    private static void write(JsonOut out, Position position) {
        PartitionOffsets now = position.offsets();
        out.ascii(",\"nextOffset\":").number(position.next());
        out.ascii(",\"highWatermark\":").number(now.highWatermark());
        out.ascii(",\"logStartOffset\":").number(now.logStartOffset());
        out.ascii(",\"lastStableOffset\":").number(now.lastStableOffset());
    }

    /** The problem for a rejected fetch, with the offsets that the client needs to continue. */
    static Problem problem(Rejected rejected) {
        Problem problem = Problem.of(rejected.fault(), rejected.detail());
        PartitionOffsets now = rejected.offsets();
        if (rejected.fault() == Fault.OFFSET_OUT_OF_RANGE && now.logStartOffset() >= 0) {
            return problem.extra(Map.of("logStartOffset", now.logStartOffset(), "highWatermark", now.highWatermark()));
        }
        return rejected.nextOffset() > 0 ? problem.extra(Map.of("nextOffset", rejected.nextOffset())) : problem;
    }
}
