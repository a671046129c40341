package io.jofka.node.broker.replica;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.fault.Fault;
import io.jofka.api.model.DamagedOffsets;
import io.jofka.node.broker.PartitionDamage;
import io.jofka.node.broker.PartitionDamage.Action;
import io.jofka.node.broker.PartitionDamage.Report;
import io.jofka.node.broker.repair.proto.DamageRequest;
import io.jofka.node.broker.repair.proto.DamageResponse;
import io.jofka.node.broker.repair.proto.OffsetRange;
import io.jofka.node.broker.replica.PartitionLookup.Found;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.DamagedRange;
import io.jofka.node.storage.LogIntegrity;
import io.jofka.node.storage.LogIntegrity.OpenTransactionsAt;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Answers {@link PartitionDamage} for the replicas on this node, and forwards it to other nodes. */
final class DamageService implements PartitionDamage {
    private static final int TIMEOUT_MS = 3_000;
    /** Timeout for accepting a loss; long enough to copy a segment of 2 GiB. */
    private static final int ACCEPT_MS = 25_000;

    private static final int OPENING_MS = 1_000;
    private static final int MAX_RANGES = 1_000;

    private final int self;
    private final LogStore store;
    private final LocalPartitions partitions;
    private final Repairs repairs;
    private final Network net;

    DamageService(int self, LogStore store, LocalPartitions partitions, Repairs repairs, Network net) {
        this.self = self;
        this.store = store;
        this.partitions = partitions;
        this.repairs = repairs;
        this.net = net;
        net.serve(Network.Call.DAMAGE, (_, request) -> response(request));
    }

    @Override
    public CompletableFuture<Outcome<Report>> ask(int node, TopicPartition partition, Action action) {
        byte[] request = DamageRequest.newBuilder()
                .setTopicHigh(partition.topicId().getMostSignificantBits())
                .setTopicLow(partition.topicId().getLeastSignificantBits())
                .setPartition(partition.partition())
                .setScrub(action == Action.SCRUB)
                .setAcceptLoss(action == Action.ACCEPT_LOSS)
                .build()
                .toByteArray();
        int timeoutMs = TIMEOUT_MS + (action == Action.ACCEPT_LOSS ? ACCEPT_MS : 0);
        return (node == self ? response(request) : net.call(node, Network.Call.DAMAGE, request, timeoutMs))
                .thenApply(bytes -> report(node, bytes))
                .exceptionally(failure -> new Outcome.Rejected<>(
                        action == Action.ACCEPT_LOSS ? Fault.OUTCOME_UNKNOWN : Fault.NODE_SILENT,
                        "Node " + node + ": "
                                + Objects.requireNonNullElse(failure.getCause(), failure)
                                        .getMessage()));
    }

    private CompletableFuture<byte[]> response(byte[] bytes) {
        DamageRequest request;
        try {
            request = DamageRequest.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            return CompletableFuture.failedFuture(e);
        }
        TopicPartition partition =
                new TopicPartition(new UUID(request.getTopicHigh(), request.getTopicLow()), request.getPartition());
        Found found = partitions.find(partition);
        // a failed log is opened again and again, and only the result tells why it fails
        return found instanceof Found.Opening opening
                ? opening.opened()
                        .copy()
                        .completeOnTimeout(found, OPENING_MS, TimeUnit.MILLISECONDS)
                        .thenComposeAsync(opened -> response(request, partition, opened))
                : response(request, partition, found);
    }

    /** Why the partition does not serve; empty if it does. */
    private static Optional<Found.NotHere> rejection(Found found) {
        return switch (found) {
            case Found.Here here ->
                Optional.ofNullable(here.leader().offline()).map(why -> new Found.NotHere(why.fault(), why.detail()));
            case Found.Opening _ ->
                Optional.of(new Found.NotHere(Fault.LEADER_NOT_AVAILABLE, "The log is being opened."));
            case Found.NotHere rejected -> Optional.of(rejected);
        };
    }

    private CompletableFuture<byte[]> response(DamageRequest request, TopicPartition partition, Found found) {
        Optional<LogIntegrity> log = store.integrity(partition);
        Optional<String> offline = rejection(found)
                .filter(rejected -> request.getAcceptLoss() || rejected.fault() == Fault.STORAGE_OFFLINE)
                .map(Found.NotHere::detail);
        if (offline.isPresent()
                && log.map(DamageService::damage).orElse(List.of()).isEmpty()) {
            String message = request.getAcceptLoss()
                    ? "The partition is offline, and accepting a loss does not cure that. "
                    : "The replica is offline. ";
            return CompletableFuture.completedFuture(DamageResponse.newBuilder()
                    .setOffline(message + offline.get())
                    .build()
                    .toByteArray());
        }
        if (log.isEmpty()) {
            return CompletableFuture.failedFuture(new IllegalStateException("the log has not been opened"));
        }
        if (request.getScrub()) {
            log.get().startScrub();
        }
        CompletableFuture<List<DamagedRange>> givenUp = request.getAcceptLoss()
                        && !damage(log.get()).isEmpty()
                ? openTransactions(found)
                        .thenComposeAsync(open -> acceptLoss(
                                partition, open, offline.map(why -> ". " + why).orElse("")))
                : CompletableFuture.completedFuture(List.of());
        return givenUp.thenApply(lost -> {
            LogIntegrity now = store.integrity(partition).orElse(log.get());
            return DamageResponse.newBuilder()
                    .addAllDamaged(messages(damage(now)))
                    .addAllGivenUp(messages(lost))
                    .setScrubbing(now.isScrubbing())
                    .setScrubbedMs(now.scrubbedMs())
                    .build()
                    .toByteArray();
        });
    }

    private static CompletableFuture<Optional<OpenTransactionsAt>> openTransactions(Found found) {
        return found instanceof Found.Here(LeaderReplica leader) && leader.offline() == null
                ? leader.query(owner -> Optional.of(Repairs.openTransactions(
                        owner.machine().producers(), owner.machine().logEndOffset())))
                : CompletableFuture.completedFuture(Optional.empty());
    }

    private CompletableFuture<List<DamagedRange>> acceptLoss(
            TopicPartition partition, Optional<OpenTransactionsAt> open, String offline) {
        CompletableFuture<List<DamagedRange>> done = repairs.acceptLoss(partition, open);
        CompletableFuture.delayedExecutor(ACCEPT_MS, TimeUnit.MILLISECONDS)
                .execute(() ->
                        done.completeExceptionally(new TimeoutException("the repair has not ended yet" + offline)));
        // a log that cannot be opened because of its damage is repaired when it is opened again
        partitions.reopen(partition);
        return done;
    }

    private static List<DamagedRange> damage(LogIntegrity log) {
        return Stream.concat(log.damage().stream(), log.missingEnd().stream()).toList();
    }

    private static List<OffsetRange> messages(List<DamagedRange> ranges) {
        return ranges.stream()
                .limit(MAX_RANGES)
                .map(range -> OffsetRange.newBuilder()
                        .setFromOffset(range.fromOffset())
                        .setToOffset(range.toOffset())
                        .setFile(range.file())
                        .setCause(range.cause())
                        .setLost(range.lost())
                        .build())
                .toList();
    }

    private static Outcome<Report> report(int node, byte[] bytes) {
        try {
            DamageResponse response = DamageResponse.parseFrom(bytes);
            if (!response.getOffline().isEmpty()) {
                return new Outcome.Rejected<>(Fault.STORAGE_OFFLINE, "Node " + node + ": " + response.getOffline());
            }
            return new Outcome.Ok<>(new Report(
                    ranges(response.getDamagedList()),
                    ranges(response.getGivenUpList()),
                    response.getScrubbing(),
                    response.getScrubbedMs()));
        } catch (InvalidProtocolBufferException e) {
            throw new CompletionException(e);
        }
    }

    private static List<DamagedOffsets> ranges(List<OffsetRange> messages) {
        return messages.stream()
                .map(one -> new DamagedOffsets(
                        one.getFromOffset(), one.getToOffset(), one.getFile(), one.getCause(), one.getLost()))
                .toList();
    }
}
