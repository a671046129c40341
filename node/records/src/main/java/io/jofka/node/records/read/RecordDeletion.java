package io.jofka.node.records.read;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.rest.Parameters;
import io.jofka.node.rest.Problem;
import io.jofka.node.rest.ProblemException;
import io.jofka.node.rest.body.BodyFields;
import io.jofka.node.rest.data.exchange.DataContext;
import io.jofka.node.rest.data.exchange.MediaTypes;
import io.jofka.node.rest.data.exchange.RequestBody;
import io.jofka.node.rest.data.json.JsonOut;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Serves {@code POST .../partitions/{p}/truncate}: deletes records below an offset (KIP-107). Thread-safe. */
record RecordDeletion(DataContext context, OffsetService offsets) {
    private static final int MAX_BODY_BYTES = 4 << 10;
    private static final int WAIT_S = 30;

    /** @param beforeOffset the first offset to keep; -1 is the high watermark */
    private record TruncateBody(long beforeOffset) {}

    void serve(ServerRequest request, ServerResponse response, TopicPartition partition) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON));
        MediaTypes.ofBody(request.headers(), List.of(MediaTypes.JSON));
        Parameters params = Parameters.of(request.query(), Set.of("dryRun"));
        boolean dryRun = params.flag("dryRun").orElse(false);
        long beforeOffset = RequestBody.json(
                        request, MAX_BODY_BYTES, context.admission().bodies(), TruncateBody.class)
                .beforeOffset();
        if (beforeOffset < -1) {
            throw BodyFields.invalid("/beforeOffset", "The value must be 0 or more, or -1 for the high watermark.");
        }
        offsets.awaitAcknowledged(List.of(partition));
        PartitionOffsets now = Lookups.value(offsets.offsets(partition, -1));
        if (beforeOffset > now.highWatermark()) {
            throw new ProblemException(Problem.of(
                            Fault.OFFSET_OUT_OF_RANGE,
                            "Offset " + beforeOffset + " is above the high watermark " + now.highWatermark() + ".")
                    .at("/beforeOffset")
                    .extra(Map.of("logStartOffset", now.logStartOffset(), "highWatermark", now.highWatermark())));
        }
        long wanted = beforeOffset < 0 ? now.highWatermark() : beforeOffset;
        long start = dryRun
                ? Math.max(now.logStartOffset(), wanted)
                : Lookups.value(await(offsets.deleteRecords(partition, beforeOffset)));
        JsonOut out = new JsonOut(160);
        out.ascii("{\"partition\":").number(partition.partition());
        out.ascii(",\"logStartOffset\":").number(start);
        out.ascii(",\"deletedOffsets\":").number(Math.max(0, start - now.logStartOffset()));
        out.ascii(",\"highWatermark\":").number(now.highWatermark());
        out.ascii(dryRun ? ",\"dryRun\":true}" : ",\"dryRun\":false}");
        context.answers().json(response, out);
    }

    private static Outcome<Long> await(CompletableFuture<Outcome<Long>> deleted) {
        try {
            return deleted.get(WAIT_S, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            return new Outcome.Refused<>(Fault.OUTCOME_UNKNOWN, "The deletion was not confirmed in time.");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return new Outcome.Refused<>(Fault.OUTCOME_UNKNOWN, "The node is shutting down.");
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a deletion must return an outcome", bug.getCause());
        }
    }
}
