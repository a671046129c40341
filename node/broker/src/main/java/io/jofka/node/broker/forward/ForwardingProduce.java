package io.jofka.node.broker.forward;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.batch.BatchFields;
import io.jofka.api.fault.Fault;
import io.jofka.node.broker.ProduceOutcome;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.forward.proto.AckLevel;
import io.jofka.node.broker.forward.proto.ForwardedProduceRequest;
import io.jofka.node.broker.forward.proto.ForwardedProduceResponse;
import io.jofka.node.common.LeaderCall;
import io.jofka.node.common.Network;
import io.jofka.node.common.ProtoIds;
import io.jofka.node.common.SafeRetries;
import io.jofka.node.common.SafeRetries.AttemptResult;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.partition.FirstSequence;
import io.jofka.node.shard.BytesOut;
import io.jofka.node.shard.ImmutableBytes;
import java.nio.ByteBuffer;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeoutException;

/**
 * Produces to any partition of the cluster. While the leader changes, a request that was certainly not carried out is
 * retried until the caller's deadline; one that may have been carried out is retried only if sequences make that safe
 * (KIP-98). Thread-safe.
 */
final class ForwardingProduce implements ProduceService {
    private static final int GRACE_MS = 500;
    /** How long to wait for a leader. A failover takes a second or two. */
    private static final int LEADER_WAIT_MS = 10_000;
    /**
     * How long to wait for the response of a replaced leader if the batches cannot safely be sent again. A leader that
     * is not isolated soon learns their outcome.
     */
    private static final int REPLACED_UNREPEATABLE_MS = 3_000;
    /** Longest pause before the same batches are sent again to a leader with a full queue. */
    private static final int MAX_BACKOFF_MS = 200;

    private static final ProduceOutcome FOR_LEADER_ONLY = new ProduceOutcome.Rejected(
            Fault.NOT_LEADER, "Batches of this transaction must be sent to the leader of the partition.");

    /** Forwarded batches may overtake each other, so their gap proves nothing. Kafka clients retry at the leader. */
    private static final ProduceOutcome UNORDERED = new ProduceOutcome.Rejected(
            Fault.UNKNOWN_PRODUCER_ID, "The batch must be sent to the leader of the partition.");

    private final ProduceService local;
    private final LeaderLookup leaders;
    private final Network net;
    private final Executor threads;
    private final FullPartitions full = new FullPartitions();

    ForwardingProduce(ProduceService local, LeaderLookup leaders, Network net, Executor threads) {
        this.local = local;
        this.leaders = leaders;
        this.net = net;
        this.threads = threads;
    }

    @Override
    public CompletableFuture<ProduceOutcome> produce(
            TopicPartition partition, ByteBuffer batches, ProduceOptions options) {
        if (!leaders.isSelf(leaders.of(partition))) {
            // this node may be the leader by the time that the producer's next batch arrives
            options.order().ifPresent(check -> check.notStored(partition, batches));
            if (isForLeaderOnly(options)) {
                return CompletableFuture.completedFuture(FOR_LEADER_ONLY);
            }
            if (!options.retriesUntilTimeout() && full.contains(partition)) {
                return CompletableFuture.completedFuture(
                        new ProduceOutcome.Rejected(Fault.OVERLOADED, "The queue of this partition is full."));
            }
            return forward(
                    partition,
                    batches,
                    options,
                    leaders.deadline(options.timeoutMs()),
                    retries(partition, batches, options));
        }
        SafeRetries<ProduceOutcome> retries = retries(partition, batches, options);
        ByteBuffer copy = batches.duplicate();
        CompletableFuture<ProduceOutcome> first = local.produce(partition, batches, options);
        if (first.isDone() && !retries.isRetried(first.resultNow())) {
            return first;
        }
        long deadlineNanos = leaders.deadline(options.timeoutMs());
        return first.thenCompose(outcome -> retries.isRetried(outcome) && leaders.remainingMs(deadlineNanos) > 0
                ? forward(partition, copy, options, deadlineNanos, retries.withEarlierOutcome(outcome))
                : CompletableFuture.completedFuture(outcome));
    }

    @Override
    public boolean isQuick(TopicPartition partition, ByteBuffer batches) {
        return local.isQuick(partition, batches);
    }

    @Override
    public CompletableFuture<?> whenQueueDrained(TopicPartition partition) {
        return leaders.isSelf(leaders.of(partition))
                ? local.whenQueueDrained(partition)
                : full.whenQueueDrained(partition);
    }

    private CompletableFuture<ProduceOutcome> forward(
            TopicPartition partition,
            ByteBuffer batches,
            ProduceOptions options,
            long deadlineNanos,
            SafeRetries<ProduceOutcome> retries) {
        RetryTimes retryTimes = new RetryTimes(
                partition, deadlineNanos, options.retriesUntilTimeout() ? options.timeoutMs() : LEADER_WAIT_MS);
        return new LeaderCall<>(
                        () -> {
                            retryTimes.begin();
                            return CompletableFuture.completedFuture(
                                    retryWhileOverloaded(partition, batches, options, deadlineNanos));
                        },
                        retries,
                        retryTimes)
                .startOn(threads);
    }

    /** How long to retry: each leader gets some time of its own. Used by one thread at a time. */
    private final class RetryTimes implements LeaderCall.Pacing<ProduceOutcome> {
        private final TopicPartition partition;
        private final long deadlineNanos;
        private final int leaderWaitMs;
        private int leader = -1;
        private long leaderNanos;
        private long gapNanos;
        private boolean gap;

        RetryTimes(TopicPartition partition, long deadlineNanos, int leaderWaitMs) {
            this.leaderWaitMs = leaderWaitMs;
            this.partition = partition;
            this.deadlineNanos = deadlineNanos;
        }

        private long within(int ms) {
            return leaders.deadline(Math.min(ms, leaders.remainingMs(deadlineNanos)));
        }

        void begin() {
            int current = leaders.of(partition);
            if (current != leader) {
                leader = current;
                leaderNanos = within(leaderWaitMs);
            }
        }

        @Override
        public boolean hasTime(ProduceOutcome last) {
            if (isGap(last) && !gap) {
                gap = true;
                gapNanos = within(LeaderLookup.STALE_LEADER_MS);
            }
            return leaders.hasTime(until(last));
        }

        private long until(ProduceOutcome last) {
            return isGap(last) ? gapNanos : leaderNanos;
        }

        @Override
        public void pause(ProduceOutcome last, Runnable retry) {
            leaders.pause(until(last), retry, threads);
        }
    }

    /** Retries while the leader's queue is full, but leaves time for the answer. */
    private ProduceOutcome retryWhileOverloaded(
            TopicPartition partition, ByteBuffer batches, ProduceOptions options, long deadlineNanos) {
        long lastNanos = leaders.deadline(leaders.remainingMs(deadlineNanos) * 3L / 4);
        int pauseMs = LeaderLookup.PAUSE_MS;
        boolean waited = false;
        try {
            while (true) {
                int leftMs = Math.max(1, leaders.remainingMs(deadlineNanos));
                ProduceOutcome outcome =
                        attempt(leaders.of(partition), partition, batches.duplicate(), options, leftMs);
                if (!(outcome instanceof ProduceOutcome.Rejected rejected) || rejected.fault() != Fault.OVERLOADED) {
                    return outcome;
                }
                full.add(partition);
                waited = true;
                if (!leaders.pause(lastNanos, pauseMs)) {
                    return outcome;
                }
                pauseMs = Math.min(2 * pauseMs, MAX_BACKOFF_MS);
            }
        } finally {
            if (waited) {
                full.remove(partition);
            }
        }
    }

    private SafeRetries<ProduceOutcome> retries(TopicPartition partition, ByteBuffer batches, ProduceOptions options) {
        return new SafeRetries<>(
                outcome -> isForLeaderOnly(options)
                                && outcome instanceof ProduceOutcome.Rejected rejected
                                && rejected.fault() == Fault.NOT_LEADER
                        ? AttemptResult.REJECTED
                        : classifyAttempt(partition, outcome, options),
                isIdempotent(batches),
                ForwardingProduce::unknown);
    }

    /**
     * Whether a client has built the batches that keeps its epoch over several transactions (before KIP-890): a late copy
     * could join the next one, so only the client may send them again.
     */
    private static boolean isForLeaderOnly(ProduceOptions options) {
        return !options.trusted()
                && options.transaction()
                        .filter(transaction -> !transaction.adds())
                        .isPresent();
    }

    private AttemptResult classifyAttempt(TopicPartition partition, ProduceOutcome outcome, ProduceOptions options) {
        return switch (outcome) {
            case ProduceOutcome.Appended _ -> AttemptResult.EXECUTED;
            case ProduceOutcome.Unknown _ -> AttemptResult.UNKNOWN;
            case ProduceOutcome.Rejected rejected ->
                LeaderLookup.isTransient(rejected.fault())
                                || rejected.fault() == Fault.NOT_ENOUGH_REPLICAS
                                || (rejected.fault() == Fault.OVERLOADED && options.retriesUntilTimeout())
                                || isGap(rejected)
                                || (rejected.fault() == Fault.STORAGE_OFFLINE && leaders.canFailOver(partition))
                        ? AttemptResult.TRANSIENT
                        : AttemptResult.REJECTED;
        };
    }

    private static ProduceOutcome unknown(ProduceOutcome outcome) {
        return outcome instanceof ProduceOutcome.Rejected rejected
                ? new ProduceOutcome.Unknown(
                        Fault.OUTCOME_UNKNOWN,
                        "An earlier leader did not answer and may have stored the records. " + rejected.detail())
                : outcome;
    }

    /**
     * Whether the leader lacks earlier records of the producer. A newer leader, still unknown to this one, may have
     * them.
     */
    private static boolean isGap(ProduceOutcome outcome) {
        return outcome instanceof ProduceOutcome.Rejected rejected && rejected.fault() == Fault.SEQUENCE_GAP;
    }

    private ProduceOutcome attempt(
            int leader, TopicPartition partition, ByteBuffer batches, ProduceOptions options, int leftMs) {
        ProduceOptions left = options.delayed(leftMs);
        int afterwardsMs = isIdempotent(batches) ? LeaderCall.OLD_LEADER_WAIT_MS : REPLACED_UNREPEATABLE_MS;
        try {
            if (leaders.isSelf(leader)) {
                return leaders.await(local.produce(partition, batches, left), partition, leader, afterwardsMs);
            }
            if (isForLeaderOnly(options)) {
                return FOR_LEADER_ONLY;
            }
            ProduceOutcome outcome = response(leaders.await(
                    send(leader, encode(partition, batches, left), left), partition, leader, afterwardsMs));
            return isGap(outcome) && options.first() == FirstSequence.ZERO ? UNORDERED : outcome;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "The request was interrupted.");
        } catch (TimeoutException e) {
            return new ProduceOutcome.Unknown(
                    Fault.OUTCOME_UNKNOWN, "Node " + leader + " no longer leads the partition and did not answer.");
        } catch (ExecutionException e) {
            return failure(leader, e);
        }
    }

    private CompletableFuture<byte[]> send(int leader, byte[] request, ProduceOptions options) {
        int timeoutMs = options.timeoutMs() + GRACE_MS;
        return options.transaction()
                .map(transaction -> net.call(
                        leader,
                        Network.Call.PRODUCE_IN_TRANSACTION,
                        new BytesOut()
                                .text(transaction.transactionalId())
                                .flag(transaction.adds())
                                .bytes(ImmutableBytes.wrap(request))
                                .toArray(),
                        timeoutMs))
                .orElseGet(() -> net.call(leader, Network.Call.PRODUCE, request, timeoutMs));
    }

    private static ProduceOutcome failure(int leader, ExecutionException failed) {
        return switch (failed.getCause()) {
            case Network.Unreachable u ->
                new ProduceOutcome.Rejected(
                        Fault.LEADER_NOT_AVAILABLE, "The leader, node " + leader + ", cannot be reached.");
            case Network.Rejected r ->
                new ProduceOutcome.Rejected(
                        Fault.LEADER_NOT_AVAILABLE,
                        "The leader, node " + leader + ", rejected the request: " + r.getMessage());
            case null, default ->
                new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "The leader, node " + leader + ", did not answer.");
        };
    }

    private static byte[] encode(TopicPartition partition, ByteBuffer batches, ProduceOptions options) {
        return ForwardedProduceRequest.newBuilder()
                .setPartition(ProtoIds.id(partition))
                .setAcks(
                        switch (options.acks()) {
                            case NONE -> AckLevel.ACK_LEVEL_NONE;
                            case LEADER -> AckLevel.ACK_LEVEL_LEADER;
                            case ALL -> AckLevel.ACK_LEVEL_ALL;
                        })
                .setTimeoutMs(options.timeoutMs())
                .setTrusted(options.trusted())
                .setDuplicateOnly(options.duplicateOnly())
                .setStartsAtZero(options.first() == FirstSequence.ZERO)
                .setBatches(ByteString.copyFrom(batches))
                .build()
                .toByteArray();
    }

    private static ProduceOutcome response(byte[] bytes) {
        try {
            return ForwardCodec.of(ForwardedProduceResponse.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            return new ProduceOutcome.Unknown(Fault.OUTCOME_UNKNOWN, "The leader's response cannot be read.");
        }
    }

    /** Whether the leader recognizes the batch if it is sent again. */
    private static boolean isIdempotent(ByteBuffer batches) {
        return batches.remaining() >= BatchFields.HEADER_SIZE
                && batches.getLong(batches.position() + BatchFields.PRODUCER_ID) >= 0;
    }
}
