package io.jofka.node.broker.forward;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.PartitionOffsets;
import io.jofka.node.broker.forward.proto.Data;
import io.jofka.node.broker.forward.proto.FetchResult;
import io.jofka.node.broker.forward.proto.ForwardedFetchRequest;
import io.jofka.node.broker.forward.proto.ForwardedFetchResponse;
import io.jofka.node.broker.forward.proto.Position;
import io.jofka.node.common.Network;
import io.jofka.node.common.ProtoIds;
import io.jofka.node.common.Timeouts;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;
import java.util.function.IntPredicate;

/**
 * Fetches from any partition of the cluster, with one request to each leader at a time. Leaders wait for records only
 * briefly, so that a caller of several leaders gets the first record soon, and no request waits long for a caller that
 * is gone. Thread-safe.
 */
record ForwardingFetch(FetchService local, LeaderLookup leaders, Network net, Executor threads)
        implements FetchService {
    private static final int ROUND_MS = 250;
    private static final int GRACE_MS = 2_000;
    /** How long a position without a leader is retried before the caller gets an error. */
    private static final int RETRY_TIMEOUT_MS = 5_000;

    /** A request to one leader; {@code indexes} are the indexes of its positions in the caller's request. */
    private record LeaderRequest(int leader, List<Integer> indexes, CompletableFuture<List<FetchOutcome>> response) {}

    @Override
    public List<FetchOutcome> fetch(FetchRequest request) {
        boolean allHere = request.positions().stream().allMatch(p -> leaders.isSelf(leaders.of(p.partition())));
        return allHere ? orForwarded(request, local.fetch(request)) : fetchWithRetries(request);
    }

    @Override
    public List<FetchOutcome> fetchRackAware(FetchRequest request, IntPredicate near) {
        return orForwarded(request, local.fetchRackAware(request, near));
    }

    private List<FetchOutcome> orForwarded(FetchRequest request, List<FetchOutcome> outcomes) {
        if (!hasRetriableError(request, outcomes) && !isBeyondLogEnd(request, outcomes)) {
            return outcomes;
        }
        FetchOutcome.close(outcomes);
        return fetchWithRetries(request);
    }

    @Override
    public List<FetchOutcome> fetchLocal(FetchRequest request) {
        return local.fetchLocal(request);
    }

    private List<FetchOutcome> fetchWithRetries(FetchRequest request) {
        long deadlineNanos = leaders.deadline(request.maxWaitMs());
        long retryDeadlineNanos = leaders.deadline(Math.max(RETRY_TIMEOUT_MS, request.maxWaitMs()));
        long staleLeaderNanos = leaders.deadline(LeaderLookup.STALE_LEADER_MS);
        int waitMs = 0;
        while (true) {
            List<FetchOutcome> outcomes = fetchOnce(request, waitMs);
            boolean moving = hasRetriableError(request, outcomes)
                    || (leaders.remainingMs(staleLeaderNanos) > 0 && isBeyondLogEnd(request, outcomes));
            boolean enough = !moving && isEnough(outcomes, request, waitMs > 0);
            long until = moving ? retryDeadlineNanos : deadlineNanos;
            if (enough
                    || leaders.remainingMs(until) == 0
                    || Thread.currentThread().isInterrupted()) {
                return outcomes;
            }
            if (moving && bytes(outcomes) > 0) {
                return outcomes;
            }
            FetchOutcome.close(outcomes);
            if (moving && !leaders.pause(retryDeadlineNanos)) {
                return fetchOnce(request, 0);
            }
            waitMs = Math.min(ROUND_MS, leaders.remainingMs(deadlineNanos));
        }
    }

    /** Sends one request to each leader involved. */
    private List<FetchOutcome> fetchOnce(FetchRequest request, int waitMs) {
        Map<Integer, List<Integer>> byLeader = new TreeMap<>();
        for (int i = 0; i < request.positions().size(); i++) {
            byLeader.computeIfAbsent(leaders.of(request.positions().get(i).partition()), _ -> new ArrayList<>())
                    .add(i);
        }
        List<FetchOutcome> outcomes =
                new ArrayList<>(allUnavailable(request.positions().size(), "The leader did not answer in time."));
        List<LeaderRequest> all = new ArrayList<>(byLeader.size());
        byLeader.forEach((leader, indexes) ->
                all.add(new LeaderRequest(leader, indexes, send(leader, part(request, indexes, waitMs)))));
        for (LeaderRequest leaderRequest : all) {
            List<FetchOutcome> responses = await(
                    leaderRequest.response(),
                    leaderRequest.leader(),
                    leaderRequest.indexes().size(),
                    waitMs);
            for (int i = 0; i < responses.size(); i++) {
                outcomes.set(leaderRequest.indexes().get(i), responses.get(i));
            }
        }
        return outcomes;
    }

    private static FetchRequest part(FetchRequest request, List<Integer> indexes, int waitMs) {
        return new FetchRequest(
                indexes.stream().map(request.positions()::get).toList(),
                request.minBytes(),
                request.maxBytes(),
                waitMs,
                request.isolation());
    }

    private CompletableFuture<List<FetchOutcome>> send(int leader, FetchRequest request) {
        if (leaders.isSelf(leader)) {
            return CompletableFuture.supplyAsync(() -> local.fetch(request), threads);
        }
        return call(leader, request, true)
                .thenCompose(results ->
                        results.stream().anyMatch(result -> result.getData().hasDigest())
                                ? CompletableFuture.supplyAsync(() -> withBatches(leader, request, results), threads)
                                : CompletableFuture.completedFuture(results))
                .thenApply(results -> results.stream().map(ForwardCodec::of).toList());
    }

    private CompletableFuture<List<FetchResult>> call(int leader, FetchRequest request, boolean useCopies) {
        return net.call(leader, Network.Call.FETCH, encode(request, useCopies), request.maxWaitMs() + GRACE_MS)
                .thenApply(bytes -> decode(bytes, request.positions().size()));
    }

    /**
     * Replaces digests with the same bytes from this node's replicas, so that the result is exactly the leader's. Where
     * they differ, because replicas roll and compact their segments independently, the leader sends its batches.
     */
    private List<FetchResult> withBatches(int leader, FetchRequest request, List<FetchResult> results) {
        List<FetchResult> filled = new ArrayList<>(results);
        List<Integer> different = new ArrayList<>();
        for (int i = 0; i < results.size(); i++) {
            Data data = results.get(i).getData();
            if (data.hasDigest()) {
                FetchPosition at = request.positions().get(i);
                ByteBuffer copy = local.readCopy(
                        at.partition(),
                        at.offset(),
                        data.getNextOffset(),
                        data.getDigest().getSize());
                if (ForwardCodec.digest(copy).equals(data.getDigest())) {
                    filled.set(
                            i,
                            results.get(i).toBuilder()
                                    .setData(data.toBuilder().setBatches(UnsafeByteOperations.unsafeWrap(copy)))
                                    .build());
                } else {
                    different.add(i);
                }
            }
        }
        if (!different.isEmpty()) {
            int bytes = different.stream()
                    .mapToInt(i -> results.get(i).getData().getDigest().getSize())
                    .sum();
            List<FetchPosition> again =
                    different.stream().map(request.positions()::get).toList();
            List<FetchResult> sent = call(leader, new FetchRequest(again, 0, bytes, 0, request.isolation()), false)
                    .join();
            for (int i = 0; i < sent.size(); i++) {
                filled.set(different.get(i), sent.get(i));
            }
        }
        return filled;
    }

    private static List<FetchOutcome> await(
            CompletableFuture<List<FetchOutcome>> pending, int leader, int count, int waitMs) {
        try {
            return Timeouts.get(pending, waitMs + 2L * GRACE_MS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            var _ = pending.thenAccept(FetchOutcome::close);
            return allUnavailable(count, "The request was interrupted.");
        } catch (TimeoutException e) {
            var _ = pending.thenAccept(FetchOutcome::close);
            return allUnavailable(count, "The leader, node " + leader + ", did not answer in time.");
        } catch (ExecutionException e) {
            return allUnavailable(
                    count, "The leader, node " + leader + ", cannot be reached: " + LeaderLookup.reason(e));
        }
    }

    private static List<FetchOutcome> allUnavailable(int count, String detail) {
        return Collections.nCopies(
                count, new FetchOutcome.Rejected(Fault.LEADER_NOT_AVAILABLE, detail, PartitionOffsets.UNKNOWN));
    }

    private byte[] encode(FetchRequest request, boolean useCopies) {
        ForwardedFetchRequest.Builder message = ForwardedFetchRequest.newBuilder()
                .setMinBytes(request.minBytes())
                .setMaxBytes(request.maxBytes())
                .setMaxWaitMs(request.maxWaitMs())
                .setCommitted(request.isolation() == Isolation.READ_COMMITTED);
        for (FetchPosition position : request.positions()) {
            message.addPositions(Position.newBuilder()
                    .setPartition(ProtoIds.id(position.partition()))
                    .setOffset(position.offset())
                    .setLeaderEpoch(position.currentLeaderEpoch())
                    .setLastEpoch(position.lastFetchedEpoch())
                    .setHasCopy(useCopies && local.hasCopy(position.partition(), position.offset()))
                    .setMaxBytes(position.maxBytes()));
        }
        return message.build().toByteArray();
    }

    private static List<FetchResult> decode(byte[] bytes, int count) {
        try {
            ForwardedFetchResponse response = ForwardedFetchResponse.parseFrom(bytes);
            if (response.getResultsCount() != count) {
                throw new CompletionException(
                        new Network.Rejected(response.getResultsCount() + " results for " + count + " positions"));
            }
            return response.getResultsList();
        } catch (InvalidProtocolBufferException e) {
            throw new CompletionException(new Network.Rejected("the leader's response cannot be read"));
        }
    }

    /** Whether an offset lies beyond a leader's log end. A newer leader, still unknown to this one, may have it. */
    private static boolean isBeyondLogEnd(FetchRequest request, List<FetchOutcome> outcomes) {
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i) instanceof FetchOutcome.Rejected rejected
                    && rejected.fault() == Fault.OFFSET_OUT_OF_RANGE
                    && request.positions().get(i).offset() > rejected.offsets().logEndOffset()) {
                return true;
            }
        }
        return false;
    }

    private boolean hasRetriableError(FetchRequest request, List<FetchOutcome> outcomes) {
        for (int i = 0; i < outcomes.size(); i++) {
            if (outcomes.get(i) instanceof FetchOutcome.Rejected rejected
                    && rejected.readReplica() < 0
                    && (LeaderLookup.isTransient(rejected.fault())
                            || (rejected.fault() == Fault.STORAGE_OFFLINE
                                    && leaders.canFailOver(
                                            request.positions().get(i).partition())))) {
                return true;
            }
        }
        return false;
    }

    /** A failure of the object store counts only after a wait, so that callers do not spin. */
    private static boolean isEnough(List<FetchOutcome> outcomes, FetchRequest request, boolean hasWaited) {
        boolean awaitsStore = !hasWaited || FetchOutcome.anyLoading(outcomes);
        return bytes(outcomes) >= request.minBytes()
                || outcomes.stream()
                        .anyMatch(outcome ->
                                !(outcome instanceof FetchOutcome.Data) && !(awaitsStore && outcome.needsStore()));
    }

    private static long bytes(List<FetchOutcome> outcomes) {
        return outcomes.stream()
                .mapToLong(outcome ->
                        outcome instanceof FetchOutcome.Data data ? data.slice().sizeBytes() : 0)
                .sum();
    }
}
