package io.jofka.node.broker.forward;

import io.jofka.api.fault.Fault;
import io.jofka.node.broker.FetchService;
import io.jofka.node.broker.FetchService.FetchOutcome;
import io.jofka.node.broker.FetchService.FetchPosition;
import io.jofka.node.broker.FetchService.FetchRequest;
import io.jofka.node.broker.FetchService.Isolation;
import io.jofka.node.broker.OffsetService;
import io.jofka.node.broker.OffsetService.Query;
import io.jofka.node.broker.ProduceService;
import io.jofka.node.broker.ProduceService.Acks;
import io.jofka.node.broker.ProduceService.ProduceOptions;
import io.jofka.node.broker.ProduceService.Transaction;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.broker.forward.proto.AckLevel;
import io.jofka.node.broker.forward.proto.Find;
import io.jofka.node.broker.forward.proto.ForwardedFetchRequest;
import io.jofka.node.broker.forward.proto.ForwardedFetchResponse;
import io.jofka.node.broker.forward.proto.ForwardedProduceRequest;
import io.jofka.node.broker.forward.proto.LedPartitions;
import io.jofka.node.broker.forward.proto.LookupRequest;
import io.jofka.node.broker.forward.proto.LookupResponse;
import io.jofka.node.broker.forward.proto.Nothing;
import io.jofka.node.broker.forward.proto.PartitionIds;
import io.jofka.node.broker.forward.proto.Producer;
import io.jofka.node.broker.forward.proto.Producers;
import io.jofka.node.broker.forward.proto.Replica;
import io.jofka.node.broker.forward.proto.SegmentFile;
import io.jofka.node.broker.forward.proto.Timestamped;
import io.jofka.node.common.Network;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.PeerRequests;
import io.jofka.node.common.ProtoIds;
import io.jofka.node.common.Retention;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.proto.PartitionId;
import io.jofka.node.partition.FirstSequence;
import io.jofka.node.shard.BytesIn;
import io.jofka.node.shard.UnreadableData;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/**
 * Answers calls that other nodes forward to this leader. Thread-safe.
 *
 * @param replicas describes the replicas of this node only, without calls to others
 */
record ForwardedCallHandler(
        int self, ProduceService produce, FetchService fetch, OffsetService offsets, ReplicaDescriptions replicas) {
    private static final int MAX_WAIT_MS = 60_000;
    private static final int MAX_POSITIONS = 10_000;
    /** Maximum bytes of one fetch, well below the 64 MiB that a call can carry. */
    private static final int MAX_BYTES = 16 << 20;

    private static final String UNREADABLE = "the request cannot be read";

    void serve(Network net) {
        net.serve(Network.Call.PRODUCE, (from, bytes) -> produce(bytes, Optional.empty()));
        net.serve(Network.Call.PRODUCE_IN_TRANSACTION, (from, bytes) -> {
            try {
                BytesIn in = new BytesIn(bytes);
                Transaction transaction = new Transaction(in.text(), in.flag());
                return produce(in.bytes().content(), Optional.of(transaction));
            } catch (UnreadableData e) {
                throw new Network.Rejected(String.valueOf(e.getMessage()));
            }
        });
        net.serve(Network.Call.FETCH, (from, bytes) -> CompletableFuture.completedFuture(fetch(bytes)));
        net.serve(Network.Call.LOOKUP, (from, bytes) -> lookup(bytes));
        net.serve(Network.Call.AGES_BY_WRITE, (_, _) -> CompletableFuture.completedFuture(new byte[0]));
    }

    private CompletableFuture<byte[]> produce(byte[] bytes, Optional<Transaction> transaction) {
        ForwardedProduceRequest request = PeerRequests.parse(ForwardedProduceRequest.parser(), bytes, UNREADABLE);
        ProduceOptions options = new ProduceOptions(
                acks(request.getAcks()),
                Math.clamp(request.getTimeoutMs(), 1, MAX_WAIT_MS),
                request.getTrusted(),
                transaction,
                request.getStartsAtZero() ? FirstSequence.ZERO : FirstSequence.ANY_IF_FORGOTTEN,
                Optional.empty(),
                request.getDuplicateOnly(),
                false);
        return produce.produce(
                        partition(request.getPartition()),
                        ByteBuffer.wrap(request.getBatches().toByteArray()),
                        options)
                .thenApply(outcome -> ForwardCodec.of(outcome).toByteArray());
    }

    private static Acks acks(AckLevel level) {
        return switch (level) {
            case ACK_LEVEL_NONE -> Acks.NONE;
            case ACK_LEVEL_LEADER -> Acks.LEADER;
            case ACK_LEVEL_ALL -> Acks.ALL;
            case UNRECOGNIZED -> throw new Network.Rejected("unknown acknowledgement level");
        };
    }

    private static TopicPartition partition(PartitionId id) {
        if (id.getPartition() < 0) {
            throw new Network.Rejected("partition " + id.getPartition());
        }
        return ProtoIds.partition(id);
    }

    private byte[] fetch(byte[] bytes) {
        ForwardedFetchRequest request = PeerRequests.parse(ForwardedFetchRequest.parser(), bytes, UNREADABLE);
        if (request.getPositionsCount() > MAX_POSITIONS) {
            throw new Network.Rejected(request.getPositionsCount() + " positions; at most " + MAX_POSITIONS);
        }
        List<FetchPosition> positions = new ArrayList<>(request.getPositionsCount());
        request.getPositionsList()
                .forEach(p -> positions.add(new FetchPosition(
                        partition(p.getPartition()),
                        p.getOffset(),
                        p.getLeaderEpoch(),
                        p.getLastEpoch(),
                        Math.clamp(p.getMaxBytes(), 0, MAX_BYTES))));
        List<FetchOutcome> outcomes = fetch.fetch(new FetchRequest(
                positions,
                request.getMinBytes(),
                Math.clamp(request.getMaxBytes(), 0, MAX_BYTES),
                Math.clamp(request.getMaxWaitMs(), 0, MAX_WAIT_MS),
                request.getCommitted() ? Isolation.READ_COMMITTED : Isolation.READ_UNCOMMITTED));
        ForwardedFetchResponse.Builder response = ForwardedFetchResponse.newBuilder();
        try {
            for (int i = 0; i < outcomes.size(); i++) {
                response.addResults(
                        ForwardCodec.of(outcomes.get(i), request.getPositions(i).getHasCopy()));
            }
        } finally {
            FetchOutcome.close(outcomes);
        }
        return response.build().toByteArray();
    }

    private CompletableFuture<byte[]> lookup(byte[] bytes) {
        LookupRequest request = PeerRequests.parse(LookupRequest.parser(), bytes, UNREADABLE);
        TopicPartition partition = partition(request.getPartition());
        if (request.getQuestionCase() == LookupRequest.QuestionCase.DELETE_BEFORE) {
            return offsets.deleteRecords(partition, request.getDeleteBefore())
                    .thenApply(result -> response(result, LookupResponse.Builder::setLogStart));
        }
        return CompletableFuture.completedFuture(lookup(partition, request));
    }

    private byte[] lookup(TopicPartition partition, LookupRequest request) {
        int epoch = request.getLeaderEpoch();
        return switch (request.getQuestionCase()) {
            case OFFSETS -> response(offsets.offsets(partition, epoch), (b, v) -> b.setOffsets(ForwardCodec.of(v)));
            case FIND ->
                response(
                        offsets.find(
                                partition,
                                query(request.getFind()),
                                request.getFind().getCommitted()
                                        ? Isolation.READ_COMMITTED
                                        : Isolation.READ_UNCOMMITTED,
                                epoch),
                        (b, v) -> b.setFound(Timestamped.newBuilder()
                                .setOffset(v.offset())
                                .setTimestampMs(v.timestampMs())
                                .setEpoch(v.leaderEpoch())));
            case END_OF_EPOCH ->
                response(
                        offsets.endOffsetFor(partition, request.getEndOfEpoch(), epoch),
                        (b, v) -> b.setEpochEnd(ForwardCodec.of(v)));
            case REPLICA -> replica(partition);
            case LED -> led(request.getLed());
            case LOG_END -> logEnd(partition);
            case DIRECTORIES ->
                LookupResponse.newBuilder()
                        .setDirectories(ReplicaDescriptionCodec.of(replicas.directories()))
                        .build()
                        .toByteArray();
            case PRODUCERS -> producers(partition);
            case DELETE_BEFORE, QUESTION_NOT_SET -> throw new Network.Rejected("unsupported lookup");
        };
    }

    private static Query query(Find find) {
        return switch (find.getQueryCase()) {
            case EARLIEST -> new Query.Earliest();
            case LATEST -> new Query.Latest();
            case MAX_TIMESTAMP -> new Query.MaxTimestamp();
            case AT_TIME -> new Query.AtTime(find.getAtTime());
            case RETAINED ->
                new Query.Retained(new Retention(
                        find.getRetained().getMaxAgeMs(), find.getRetained().getMaxBytes()));
            case TIERED ->
                Stream.of(Query.Tiered.values())
                        .filter(one -> one.name().equals(find.getTiered()))
                        .findAny()
                        .orElseThrow(() -> new Network.Rejected("unknown query"));
            case QUERY_NOT_SET -> throw new Network.Rejected("the request has no query");
        };
    }

    private static <T> byte[] response(Outcome<T> result, BiConsumer<LookupResponse.Builder, T> setter) {
        LookupResponse.Builder response = LookupResponse.newBuilder();
        switch (result) {
            case Outcome.Ok<T>(T value) -> setter.accept(response, value);
            case Outcome.Rejected<T>(Fault fault, String detail, String _) ->
                response.setRefused(ForwardCodec.rejection(fault, detail));
        }
        return response.build().toByteArray();
    }

    private byte[] replica(TopicPartition partition) {
        LookupResponse.Builder response = LookupResponse.newBuilder().setNothing(Nothing.getDefaultInstance());
        replicas.replica(partition).ifPresent(r -> {
            Replica.Builder replica = Replica.newBuilder()
                    .setOffsets(ForwardCodec.of(r.offsets()))
                    .setForced(r.flushedOffset())
                    .setSizeBytes(r.sizeBytes())
                    .setOfflineReason(r.offlineReason());
            r.segments()
                    .forEach(s -> replica.addSegments(SegmentFile.newBuilder()
                            .setBaseOffset(s.baseOffset())
                            .setEndOffset(s.endOffset())
                            .setSizeBytes(s.sizeBytes())
                            .setMaxTimestampMs(s.maxTimestampMs())
                            .setActive(s.active())));
            response.setReplica(replica);
        });
        return response.build().toByteArray();
    }

    private byte[] led(PartitionIds ids) {
        if (ids.getPartitionsCount() > MAX_POSITIONS) {
            throw new Network.Rejected(ids.getPartitionsCount() + " partitions; at most " + MAX_POSITIONS);
        }
        LedPartitions.Builder response = LedPartitions.newBuilder();
        replicas.describeLeaders(ids.getPartitionsList().stream()
                        .map(ForwardedCallHandler::partition)
                        .toList())
                .forEach(led -> response.addPartitions(ReplicaDescriptionCodec.of(led)));
        return LookupResponse.newBuilder().setLed(response).build().toByteArray();
    }

    private byte[] logEnd(TopicPartition partition) {
        LookupResponse.Builder response = LookupResponse.newBuilder().setNothing(Nothing.getDefaultInstance());
        replicas.logEnd(self, partition).join().ifPresent(end -> response.setLogEnd(ReplicaDescriptionCodec.of(end)));
        return response.build().toByteArray();
    }

    private byte[] producers(TopicPartition partition) {
        Producers.Builder producers = Producers.newBuilder();
        replicas.producers(partition)
                .forEach(p -> producers.addProducers(Producer.newBuilder()
                        .setId(p.producerId())
                        .setEpoch(p.producerEpoch())
                        .setLastSequence(p.lastSequence())
                        .setLastTimestampMs(p.lastTimestampMs())
                        .setOpenTransactionStart(p.openTransactionStart())));
        return LookupResponse.newBuilder().setProducers(producers).build().toByteArray();
    }
}
