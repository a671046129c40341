package io.jofka.node.broker.forward;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.broker.ReplicaDescriptions;
import io.jofka.node.broker.forward.proto.LookupRequest;
import io.jofka.node.broker.forward.proto.LookupResponse;
import io.jofka.node.broker.forward.proto.Nothing;
import io.jofka.node.broker.forward.proto.PartitionIds;
import io.jofka.node.common.Network;
import io.jofka.node.common.ProtoIds;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.storage.Log.SegmentInfo;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;

/** Describes the replicas of any partition, and the log directories of any node. Thread-safe. */
record ClusterReplicaDescriptions(int self, ReplicaDescriptions local, LeaderLookup leaders, Network net)
        implements ReplicaDescriptions {
    private static final int TIMEOUT_MS = 3_000;
    /** Short, since a node that is alive answers this immediately. */
    private static final int DIRECTORIES_MS = 500;

    @Override
    public Optional<Replica> replica(TopicPartition partition) {
        int leader = leaders.of(partition);
        if (leaders.isSelf(leader)) {
            return local.replica(partition);
        }
        return lookUp(leader, newRequest(partition).setReplica(Nothing.getDefaultInstance()))
                .filter(LookupResponse::hasReplica)
                .map(response -> replica(partition, response.getReplica()))
                .or(() -> local.replica(partition));
    }

    @Override
    public List<Replica> replicas() {
        return local.replicas();
    }

    @Override
    public List<LogDirectory> directories() {
        return local.directories();
    }

    @Override
    public CompletableFuture<Optional<List<LogDirectory>>> directories(int node) {
        if (node == self) {
            return local.directories(node);
        }
        byte[] request = LookupRequest.newBuilder()
                .setDirectories(Nothing.getDefaultInstance())
                .build()
                .toByteArray();
        return net.call(node, Network.Call.LOOKUP, request, DIRECTORIES_MS)
                .thenApply(bytes -> parse(bytes)
                        .filter(LookupResponse::hasDirectories)
                        .map(response -> ReplicaDescriptionCodec.of(response.getDirectories())))
                .exceptionally(_ -> Optional.empty());
    }

    @Override
    public List<ProducerEntry> producers(TopicPartition partition) {
        int leader = leaders.of(partition);
        if (leaders.isSelf(leader)) {
            return local.producers(partition);
        }
        return lookUp(leader, newRequest(partition).setProducers(Nothing.getDefaultInstance()))
                .filter(LookupResponse::hasProducers)
                .map(response -> response.getProducers().getProducersList().stream()
                        .map(p -> new ProducerEntry(
                                p.getId(),
                                (short) p.getEpoch(),
                                p.getLastSequence(),
                                p.getLastTimestampMs(),
                                p.getOpenTransactionStart(),
                                -1))
                        .toList())
                .orElseGet(() -> local.producers(partition));
    }

    @Override
    public List<ProducerEntry> ownProducers(TopicPartition partition) {
        return local.producers(partition);
    }

    @Override
    public List<Optional<LeaderDescription>> describeLeaders(List<TopicPartition> partitions) {
        Map<Integer, List<TopicPartition>> byLeader = new TreeMap<>();
        for (TopicPartition partition : partitions) {
            byLeader.computeIfAbsent(leaders.of(partition), _ -> new ArrayList<>())
                    .add(partition);
        }
        Map<TopicPartition, LeaderDescription> descriptions = new HashMap<>();
        Map<Integer, CompletableFuture<byte[]>> calls = new HashMap<>();
        byLeader.forEach((leader, led) -> {
            if (leaders.isSelf(leader)) {
                put(descriptions, led, local.describeLeaders(led));
            } else {
                calls.put(leader, net.call(leader, Network.Call.LOOKUP, ledRequest(led), TIMEOUT_MS));
            }
        });
        calls.forEach((leader, call) -> {
            List<TopicPartition> led = byLeader.getOrDefault(leader, List.of());
            response(call)
                    .filter(a -> a.getLed().getPartitionsCount() == led.size())
                    .ifPresent(a -> put(
                            descriptions,
                            led,
                            a.getLed().getPartitionsList().stream()
                                    .map(ReplicaDescriptionCodec::of)
                                    .toList()));
        });
        return partitions.stream()
                .map(p -> Optional.ofNullable(descriptions.get(p)))
                .toList();
    }

    private static byte[] ledRequest(List<TopicPartition> partitions) {
        PartitionIds.Builder ids = PartitionIds.newBuilder();
        partitions.forEach(partition -> ids.addPartitions(ProtoIds.id(partition)));
        return newRequest(partitions.getFirst()).setLed(ids).build().toByteArray();
    }

    private static void put(
            Map<TopicPartition, LeaderDescription> into,
            List<TopicPartition> partitions,
            List<Optional<LeaderDescription>> responses) {
        for (int i = 0; i < partitions.size(); i++) {
            TopicPartition partition = partitions.get(i);
            responses.get(i).ifPresent(led -> into.put(partition, led));
        }
    }

    @Override
    public CompletableFuture<Optional<LogEnd>> logEnd(int node, TopicPartition partition) {
        if (node == self) {
            return local.logEnd(node, partition);
        }
        byte[] request = newRequest(partition)
                .setLogEnd(Nothing.getDefaultInstance())
                .build()
                .toByteArray();
        return net.call(node, Network.Call.LOOKUP, request, TIMEOUT_MS)
                .thenApply(bytes -> parse(bytes)
                        .filter(LookupResponse::hasLogEnd)
                        .map(response -> ReplicaDescriptionCodec.of(response.getLogEnd())))
                .exceptionally(_ -> Optional.empty());
    }

    private static LookupRequest.Builder newRequest(TopicPartition partition) {
        return LookupRequest.newBuilder().setPartition(ProtoIds.id(partition)).setLeaderEpoch(-1);
    }

    private Optional<LookupResponse> lookUp(int leader, LookupRequest.Builder request) {
        return response(net.call(leader, Network.Call.LOOKUP, request.build().toByteArray(), TIMEOUT_MS));
    }

    private static Optional<LookupResponse> response(CompletableFuture<byte[]> call) {
        try {
            return parse(call.get());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        } catch (ExecutionException e) {
            // without the leader's answer, the local replica's description has to do
            return Optional.empty();
        }
    }

    private static Optional<LookupResponse> parse(byte[] bytes) {
        try {
            return Optional.of(LookupResponse.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }

    private static Replica replica(TopicPartition partition, io.jofka.node.broker.forward.proto.Replica r) {
        return new Replica(
                partition,
                ForwardCodec.of(r.getOffsets()),
                r.getForced(),
                r.getSizeBytes(),
                r.getSegmentsList().stream()
                        .map(s -> new SegmentInfo(
                                s.getBaseOffset(),
                                s.getEndOffset(),
                                s.getSizeBytes(),
                                s.getMaxTimestampMs(),
                                s.getActive()))
                        .toList(),
                r.getOfflineReason());
    }
}
