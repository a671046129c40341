package io.jofka.node.records.read;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.FetchOutcome.Refused;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.data.exchange.AdmissionLimit;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Serves {@code GET /topics/{t}/partitions/{p}/records}: a page of one partition, from an offset or a time.
 * Thread-safe.
 */
record PartitionRead(DataContext context, PageReader pages, OffsetService offsets) {
    private static final Set<String> PARAMETERS = ReadOptions.parametersAnd("offset", "at");

    void serve(ServerRequest request, ServerResponse response, String topic, TopicPartition partition) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON));
        Parameters params = Parameters.of(request.query(), PARAMETERS);
        ReadOptions options = ReadOptions.of(params, context.limits());
        RecordFormat format = RecordFormat.of(params, false);
        AdmissionLimit limit = context.admission().reads(options.waitMs());
        limit.enter(1);
        try {
            serve(response, topic, partition, params, options, format);
        } finally {
            limit.leave(1);
        }
    }

    private void serve(
            ServerResponse response,
            String topic,
            TopicPartition partition,
            Parameters params,
            ReadOptions options,
            RecordFormat format) {
        long start = OffsetSpec.of(params).resolve(offsets, partition, options.isolation());
        Position position = new Position(topic, partition, start);
        JsonPageResponse answer = new JsonPageResponse(context, response, format, false);
        PageReader.Page page = pages.read(List.of(position), options, answer);
        Refused refused = position.refused();
        if (refused != null && page.records() == 0) {
            throw new ProblemException(problem(refused));
        }
        PartitionOffsets now = position.offsets();
        JsonOut out = answer.members();
        out.ascii(",\"nextOffset\":").number(position.next());
        out.ascii(",\"highWatermark\":").number(now.highWatermark());
        out.ascii(",\"logStartOffset\":").number(now.logStartOffset());
        out.ascii(",\"lastStableOffset\":").number(now.lastStableOffset());
        if (options.isFiltered()) {
            out.ascii(",\"scanned\":").number(page.scanned());
        }
        answer.end();
    }

    /** The problem for a rejected fetch, with the offsets that the client needs to continue. */
    static Problem problem(Refused refused) {
        Problem problem = Problem.of(refused.fault(), refused.detail());
        PartitionOffsets now = refused.offsets();
        if (refused.fault() == Fault.OFFSET_OUT_OF_RANGE && now.logStartOffset() >= 0) {
            return problem.extra(Map.of("logStartOffset", now.logStartOffset(), "highWatermark", now.highWatermark()));
        }
        return problem;
    }
}
