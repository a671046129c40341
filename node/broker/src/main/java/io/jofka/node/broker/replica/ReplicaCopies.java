package io.jofka.node.broker.replica;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnsafeByteOperations;
import io.jofka.node.broker.repair.proto.AbortedOffsets;
import io.jofka.node.broker.repair.proto.CopyRequest;
import io.jofka.node.broker.repair.proto.CopyResponse;
import io.jofka.node.common.ByteStrings;
import io.jofka.node.common.Network;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.storage.Log;
import io.jofka.node.storage.LogIntegrity;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;

/** Sends batches to replicas that repair their logs, and fetches batches from them. Thread-safe; blocks. */
final class ReplicaCopies {
    private static final System.Logger LOG = System.getLogger(ReplicaCopies.class.getName());
    private static final int TIMEOUT_MS = 3_000;

    private final int self;
    private final LogStore store;
    private final MetadataImages images;
    private final Network net;

    ReplicaCopies(int self, LogStore store, MetadataImages images, Network net) {
        this.self = self;
        this.store = store;
        this.images = images;
        this.net = net;
        net.serve(Network.Call.REPAIR, (_, request) -> CompletableFuture.completedFuture(response(request)));
    }

    private byte[] response(byte[] bytes) {
        CopyRequest request;
        try {
            request = CopyRequest.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("invalid request for a copy: " + e.getMessage(), e);
        }
        TopicPartition partition =
                new TopicPartition(new UUID(request.getTopicHigh(), request.getTopicLow()), request.getPartition());
        LogIntegrity.Copy copy = store.integrity(partition)
                .orElseThrow(() -> new IllegalStateException("the log of " + partition + " has not been opened"))
                .copy(request.getOffset());
        return CopyResponse.newBuilder()
                .setBatches(UnsafeByteOperations.unsafeWrap(copy.batches()))
                .setAvailableFrom(copy.availableFrom())
                .setLogStart(copy.logStartOffset())
                .setHighWatermark(copy.highWatermark())
                .addAllAborted(copy.aborted().stream()
                        .map(one -> AbortedOffsets.newBuilder()
                                .setProducerId(one.producerId())
                                .setFirstOffset(one.firstOffset())
                                .setLastOffset(one.lastOffset())
                                .setLastStableOffset(one.lastStableOffset())
                                .build())
                        .toList())
                .build()
                .toByteArray();
    }

    /** The other replicas of a partition, the leader first; those on fenced nodes, if included, never answer. */
    List<LogIntegrity.Source> sources(TopicPartition partition, boolean withFenced) {
        return images.current().partition(partition).stream()
                .flatMap(
                        image -> image.replicas().stream().sorted(Comparator.comparing(node -> node != image.leader())))
                .filter(node -> node != self && (withFenced || isRunning(node)))
                .<LogIntegrity.Source>map(node -> offset -> copy(node, partition, offset))
                .toList();
    }

    private boolean isRunning(int node) {
        return images.current().node(node).filter(found -> !found.fenced()).isPresent();
    }

    private Optional<LogIntegrity.Copy> copy(int node, TopicPartition partition, long offset) {
        if (!isRunning(node)) {
            return Optional.empty();
        }
        CopyRequest request = CopyRequest.newBuilder()
                .setTopicHigh(partition.topicId().getMostSignificantBits())
                .setTopicLow(partition.topicId().getLeastSignificantBits())
                .setPartition(partition.partition())
                .setOffset(offset)
                .build();
        try {
            CopyResponse response =
                    CopyResponse.parseFrom(net.call(node, Network.Call.REPAIR, request.toByteArray(), TIMEOUT_MS)
                            .join());
            return Optional.of(new LogIntegrity.Copy(
                    ByteStrings.buffer(response.getBatches()),
                    response.getAvailableFrom(),
                    response.getLogStart(),
                    response.getHighWatermark(),
                    response.getAbortedList().stream()
                            .map(one -> new Log.AbortedTransaction(
                                    one.getProducerId(),
                                    one.getFirstOffset(),
                                    one.getLastOffset(),
                                    one.getLastStableOffset()))
                            .toList()));
        } catch (CompletionException | InvalidProtocolBufferException e) {
            LOG.log(System.Logger.Level.DEBUG, "Node " + node + " sent no copy of " + partition, e);
            return Optional.empty();
        }
    }
}
