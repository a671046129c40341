package io.jofka.node.tier;

import io.jofka.api.model.TierNode;
import io.jofka.api.model.TierStatus;
import io.jofka.node.common.Network;
import io.jofka.node.common.PeerRequests;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.RemoteLog;
import io.jofka.node.metadata.TierTables;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.server.Platform;
import io.jofka.node.tier.proto.StoreReport;
import io.jofka.node.tier.store.LeasedStore;
import io.jofka.node.tier.upload.Uploader;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the state of tiered storage from the metadata, the store and all nodes. */
record TierReport(
        Platform platform,
        String url,
        LeasedStore store,
        StoreJobs jobs,
        Uploader uploader,
        Supplier<StoreSharing> sharing) {
    static final Network.Call CALL = new Network.Call("TIER_STATUS", Network.Lane.CONTROL);
    private static final int WAIT_MS = 3_000;
    private static final int MAX_PREFIXES = 1_000;

    Optional<String> storeProblem() {
        return store.problem().or(sharing.get().problem()).or(jobs::problem);
    }

    StoreReport localReport() {
        Optional<String> problem = storeProblem().or(uploader.status()::problem);
        String state = problem.isPresent() ? "failing" : store.isReady() ? "ready" : "checking";
        StoreReport.Builder report = StoreReport.newBuilder()
                .setState(url.isEmpty() ? "unconfigured" : state)
                .setPendingBytes(uploader.status().pendingBytes());
        problem.ifPresent(report::setProblem);
        return report.build();
    }

    TierStatus status() {
        ClusterImage image = platform.images().current();
        List<CompletableFuture<TierNode>> nodes =
                platform.nodeIds().stream().map(this::fetchNodeStatus).toList();
        Optional<String> generation = TierTables.generation(image);
        Optional<List<String>> unknown =
                generation.filter(_ -> store.isReady()).flatMap(own -> unknownPrefixes(image, own));
        return new TierStatus(
                url.isEmpty() ? null : url,
                generation.orElse(null),
                remoteBytes(image),
                nodes.stream().map(CompletableFuture::join).toList(),
                waitingTopics(image),
                unknown.orElse(null));
    }

    CompletableFuture<Boolean> isReady(int node) {
        return fetchNodeStatus(node).thenApply(report -> report.state().equals("ready"));
    }

    private CompletableFuture<TierNode> fetchNodeStatus(int node) {
        CompletableFuture<StoreReport> response = node == platform.nodeId()
                ? CompletableFuture.completedFuture(localReport())
                : platform.net()
                        .call(node, CALL, new byte[0], WAIT_MS)
                        .thenApply(bytes -> PeerRequests.parse(StoreReport.parser(), bytes, "unreadable report"));
        return response.thenApply(report -> new TierNode(
                        node,
                        report.getState(),
                        report.hasProblem() ? report.getProblem() : null,
                        report.getPendingBytes()))
                .exceptionally(_ -> new TierNode(node, "unknown", "The node does not answer", 0));
    }

    private Optional<List<String>> unknownPrefixes(ClusterImage before, String generation) {
        return store.directories("")
                .thenCombine(store.directories(generation + "/"), (top, own) -> {
                    Set<String> known = new HashSet<>(List.of(
                            generation + "/",
                            generation + "/cluster/",
                            generation + "/backups/",
                            generation + "/chunks/",
                            generation + "/damaged/"));
                    for (ClusterImage image : List.of(before, platform.images().current())) {
                        sharing.get().generations().apply(image).forEach(ancestor -> known.add(ancestor + "/"));
                        known.addAll(TierTables.keys(image, TierTables.RETIRED));
                        image.topics()
                                .forEach(topic ->
                                        TierTables.directory(image, topic.id()).ifPresent(known::add));
                    }
                    return Optional.of(Stream.concat(own.stream().map(name -> generation + "/" + name), top.stream())
                            .map(name -> name + "/")
                            .filter(prefix -> !known.contains(prefix))
                            .limit(MAX_PREFIXES)
                            .toList());
                })
                .orTimeout(WAIT_MS, TimeUnit.MILLISECONDS)
                .exceptionally(_ -> Optional.empty())
                .join();
    }

    static long remoteBytes(ClusterImage image) {
        return image.table(TierTables.POINTERS).rows().values().stream()
                .mapToLong(row -> RemoteLog.decode("", row).manifest().dataBytes())
                .sum();
    }

    /** Topics that got the setting when the cluster had no store. */
    static List<String> waitingTopics(ClusterImage image) {
        return image.topics().stream()
                .filter(topic -> Boolean.parseBoolean(topic.configs()
                        .getOrDefault("remote.storage.enable", "")
                        .strip()))
                .filter(topic -> TierTables.activation(image, topic.id()).isEmpty())
                .map(TopicImage::name)
                .toList();
    }
}
