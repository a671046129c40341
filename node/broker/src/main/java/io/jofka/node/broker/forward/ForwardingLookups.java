package io.jofka.node.broker.forward;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.forward.proto.Find;
import io.jofka.node.broker.forward.proto.LookupRequest;
import io.jofka.node.broker.forward.proto.LookupResponse;
import io.jofka.node.broker.forward.proto.Nothing;
import io.jofka.node.broker.forward.proto.RetentionLimits;
import io.jofka.node.common.LeaderCall;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.ProtoIds;
import io.jofka.node.common.SafeRetries;
import io.jofka.node.common.SafeRetries.AttemptResult;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log.EpochEnd;
import io.jofka.node.storage.Log.TimestampedOffset;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;

/** Looks up offsets and deletes records in any partition of the cluster. Thread-safe. */
record ForwardingLookups(OffsetService local, LeaderLookup leaders, Network net, Executor threads)
        implements OffsetService {
    private static final int TIMEOUT_MS = 10_000;
    private static final int RETRY_TIMEOUT_MS = 5_000;

    @Override
    public Outcome<PartitionOffsets> offsets(TopicPartition partition, int currentLeaderEpoch) {
        LookupRequest request = newRequest(partition, currentLeaderEpoch)
                .setOffsets(Nothing.getDefaultInstance())
                .build();
        return await(
                partition,
                () -> local.offsets(partition, currentLeaderEpoch),
                request,
                response -> ForwardCodec.of(response.getOffsets()));
    }

    @Override
    public Outcome<TimestampedOffset> find(
            TopicPartition partition, Query query, Isolation isolation, int currentLeaderEpoch) {
        Find.Builder find = Find.newBuilder().setCommitted(isolation == Isolation.READ_COMMITTED);
        switch (query) {
            case Query.Earliest e -> find.setEarliest(Nothing.getDefaultInstance());
            case Query.Latest l -> find.setLatest(Nothing.getDefaultInstance());
            case Query.MaxTimestamp m -> find.setMaxTimestamp(Nothing.getDefaultInstance());
            case Query.AtTime at -> find.setAtTime(at.timestampMs());
            case Query.Tiered tiered -> find.setTiered(tiered.name());
            case Query.Retained(var limits) ->
                find.setRetained(RetentionLimits.newBuilder()
                        .setMaxAgeMs(limits.maxAgeMs())
                        .setMaxBytes(limits.maxBytes()));
        }
        LookupRequest request =
                newRequest(partition, currentLeaderEpoch).setFind(find).build();
        return await(
                partition,
                () -> local.find(partition, query, isolation, currentLeaderEpoch),
                request,
                response -> new TimestampedOffset(
                        response.getFound().getOffset(),
                        response.getFound().getTimestampMs(),
                        response.getFound().getEpoch()));
    }

    @Override
    public void awaitAcknowledged(List<TopicPartition> partitions) {
        local.awaitAcknowledged(partitions);
    }

    @Override
    public Outcome<EpochEnd> endOffsetFor(TopicPartition partition, int leaderEpoch, int currentLeaderEpoch) {
        LookupRequest request = newRequest(partition, currentLeaderEpoch)
                .setEndOfEpoch(leaderEpoch)
                .build();
        return await(
                partition,
                () -> local.endOffsetFor(partition, leaderEpoch, currentLeaderEpoch),
                request,
                response -> ForwardCodec.of(response.getEpochEnd()));
    }

    @Override
    public CompletableFuture<Outcome<Long>> deleteRecords(TopicPartition partition, long beforeOffset) {
        if (leaders.isSelf(leaders.of(partition))) {
            return local.deleteRecords(partition, beforeOffset);
        }
        LookupRequest request =
                newRequest(partition, -1).setDeleteBefore(beforeOffset).build();
        return call(
                        partition,
                        () -> local.deleteRecords(partition, beforeOffset).join(),
                        request,
                        LookupResponse::getLogStart)
                .startOn(threads);
    }

    private static LookupRequest.Builder newRequest(TopicPartition partition, int leaderEpoch) {
        return LookupRequest.newBuilder().setPartition(ProtoIds.id(partition)).setLeaderEpoch(leaderEpoch);
    }

    private <T> Outcome<T> await(
            TopicPartition partition,
            Supplier<Outcome<T>> localCall,
            LookupRequest request,
            Function<LookupResponse, T> value) {
        try {
            return call(partition, localCall, request, value).start().get();
        } catch (InterruptedException e) {
            return interrupted();
        } catch (ExecutionException e) {
            throw e.getCause() instanceof RuntimeException bug ? bug : new IllegalStateException(e.getCause());
        }
    }

    /** Retries while the leader changes; all these requests can safely be repeated. */
    private <T> LeaderCall<Outcome<T>> call(
            TopicPartition partition,
            Supplier<Outcome<T>> localCall,
            LookupRequest request,
            Function<LookupResponse, T> value) {
        long retryDeadlineNanos = leaders.deadline(RETRY_TIMEOUT_MS);
        return new LeaderCall<>(
                () -> {
                    int leader = leaders.of(partition);
                    return CompletableFuture.completedFuture(
                            leaders.isSelf(leader) ? localCall.get() : send(leader, request, value));
                },
                new SafeRetries<>(ForwardingLookups::classifyAttempt, true, result -> result),
                LeaderCall.Pacing.of(
                        () -> leaders.hasTime(retryDeadlineNanos),
                        (_, retry) -> leaders.pause(retryDeadlineNanos, retry, threads)));
    }

    private static AttemptResult classifyAttempt(Outcome<?> result) {
        return switch (result) {
            case Outcome.Ok<?> _ -> AttemptResult.EXECUTED;
            case Outcome.Rejected<?>(Fault fault, var _, String _) ->
                LeaderLookup.isTransient(fault) ? AttemptResult.TRANSIENT : AttemptResult.REJECTED;
        };
    }

    private static <T> Outcome<T> interrupted() {
        Thread.currentThread().interrupt();
        return new Outcome.Rejected<>(Fault.OUTCOME_UNKNOWN, "The request was interrupted.");
    }

    private <T> Outcome<T> send(int leader, LookupRequest request, Function<LookupResponse, T> value) {
        try {
            byte[] bytes = net.call(leader, Network.Call.LOOKUP, request.toByteArray(), TIMEOUT_MS)
                    .get();
            LookupResponse response = LookupResponse.parseFrom(bytes);
            return response.hasRefused()
                    ? new Outcome.Rejected<>(
                            ForwardCodec.fault(response.getRefused()),
                            response.getRefused().getDetail())
                    : new Outcome.Ok<>(value.apply(response));
        } catch (InterruptedException e) {
            return interrupted();
        } catch (ExecutionException e) {
            return new Outcome.Rejected<>(
                    Fault.LEADER_NOT_AVAILABLE,
                    "The leader, node " + leader + ", cannot be reached: " + LeaderLookup.reason(e));
        } catch (InvalidProtocolBufferException e) {
            return new Outcome.Rejected<>(Fault.INTERNAL, "The leader's response cannot be read.");
        }
    }
}
