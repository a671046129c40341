package io.jofka.node.records.read;

import io.helidon.webserver.http.ServerRequest;
import io.helidon.webserver.http.ServerResponse;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.ParallelLookups;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.OffsetGaps;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.config.ConfigKey;
import io.jofka.node.metadata.config.TopicConfigKeys;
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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Deletes the records of a partition below an offset (KIP-107), or all records of a topic. Thread-safe. */
record RecordDeletion(DataContext context, OffsetService offsets, MetadataImages images, EffectiveConfigs configs) {
    private static final ConfigKey CLEANUP =
            TopicConfigKeys.table().key("cleanup.policy").orElseThrow();
    private static final int MAX_BODY_BYTES = 4 << 10;
    private static final int WAIT_S = 30;

    /** @param beforeOffset the first offset to keep; -1 is the high watermark */
    private record TruncateBody(long beforeOffset) {}

    void serve(ServerRequest request, ServerResponse response, TopicImage topic, TopicPartition partition) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON));
        MediaTypes.ofBody(request.headers(), List.of(MediaTypes.JSON));
        Parameters params = Parameters.of(request);
        boolean dryRun = params.flag("dryRun").orElse(false);
        long beforeOffset = RequestBody.json(
                        request, MAX_BODY_BYTES, context.admission().bodies(), TruncateBody.class)
                .beforeOffset();
        if (beforeOffset < -1) {
            throw BodyFields.invalid("/beforeOffset", "The value must be 0 or more, or -1 for the high watermark.");
        }
        requireDeletable(topic);
        offsets.awaitAcknowledged(List.of(partition));
        PartitionOffsets now = Lookups.getOrThrow(offsets.offsets(partition, -1));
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
                : Lookups.getOrThrow(await(offsets.deleteRecords(partition, beforeOffset)));
        JsonOut out = new JsonOut(160);
        write(out, partition, now, start, dryRun);
        context.responses().json(response, out);
    }

    /** Deletes nothing unless every partition answers. */
    void empty(ServerRequest request, ServerResponse response, TopicImage topic) {
        MediaTypes.ofResponse(request.headers(), List.of(MediaTypes.JSON));
        boolean dryRun = Parameters.of(request).flag("dryRun").orElse(false);
        if (topic.internal()) {
            throw new ProblemException(
                    Fault.INVALID_TOPIC, "Topic '" + topic.name() + "' is internal and cannot be emptied.");
        }
        requireDeletable(topic);
        List<TopicPartition> partitions = topic.partitions().stream()
                .map(one -> new TopicPartition(topic.id(), one.partition()))
                .toList();
        offsets.awaitAcknowledged(partitions);
        List<PartitionOffsets> before = partitions.stream()
                .map(one -> Lookups.getOrThrow(offsets.offsets(one, -1)))
                .toList();
        if (!dryRun) {
            deleteAll(partitions, before);
        }
        JsonOut out = new JsonOut(64 + 128 * partitions.size()).ascii("{\"partitions\":[");
        long deleted = 0;
        for (int i = 0; i < partitions.size(); i++) {
            PartitionOffsets now = before.get(i);
            deleted += write(out.ascii(i == 0 ? "" : ","), partitions.get(i), now, now.highWatermark(), dryRun);
        }
        out.ascii("],\"deletedOffsets\":").number(deleted).ascii(",\"dryRun\":" + dryRun + "}");
        context.responses().json(response, out);
    }

    private void deleteAll(List<TopicPartition> partitions, List<PartitionOffsets> before) {
        List<Outcome<Long>> outcomes = ParallelLookups.map(
                true,
                partitions,
                one -> await(
                        offsets.deleteRecords(one, before.get(one.partition()).highWatermark())));
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i) instanceof Outcome.Rejected<Long> rejected) {
                throw new ProblemException(
                        Fault.OUTCOME_UNKNOWN,
                        "The topic may be only partly emptied; repeat the request. Partition " + i + ": "
                                + rejected.detail());
            }
        }
    }

    /** The leaders check this too, but a dry run does not reach them. */
    private void requireDeletable(TopicImage topic) {
        String policy = configs.topicValue(images.current(), topic.configs(), CLEANUP);
        if (policy.contains("compact") && !policy.contains("delete")) {
            throw new ProblemException(
                    Fault.POLICY_VIOLATION,
                    "Records of a topic with cleanup.policy=compact cannot be deleted. Change it to compact,delete first.");
        }
    }

    /** Returns the number of deleted offsets, without those that a restore has skipped. */
    private long write(JsonOut out, TopicPartition partition, PartitionOffsets before, long start, boolean dryRun) {
        long deleted = OffsetGaps.used(images.current(), partition, before.logStartOffset(), start);
        out.ascii("{\"partition\":").number(partition.partition());
        out.ascii(",\"logStartOffset\":").number(start);
        out.ascii(",\"deletedOffsets\":").number(deleted);
        out.ascii(",\"highWatermark\":").number(before.highWatermark());
        out.ascii(",\"dryRun\":" + dryRun + "}");
        return deleted;
    }

    private static Outcome<Long> await(CompletableFuture<Outcome<Long>> deleted) {
        try {
            return deleted.get(WAIT_S, TimeUnit.SECONDS);
        } catch (TimeoutException late) {
            return new Outcome.Rejected<>(Fault.OUTCOME_UNKNOWN, "The deletion was not confirmed in time.");
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
            return new Outcome.Rejected<>(Fault.OUTCOME_UNKNOWN, "The node is shutting down.");
        } catch (ExecutionException bug) {
            throw new IllegalStateException("a deletion must return an outcome", bug.getCause());
        }
    }
}
