package io.jofka.node.groups.rest.member;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.coordinator.ShardLocation;
import io.jofka.node.groups.coordinator.ClusterGroupTopics;
import io.jofka.node.groups.coordinator.ConsumerGroups;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.groups.machine.GroupMachine;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.ListGroups;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.Listing;
import io.jofka.node.groups.message.GroupSettings;
import io.jofka.node.groups.message.GroupTopics;
import io.jofka.node.shard.ClockReading;
import io.jofka.node.shard.Effects;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The coordinator of all groups: the real machine on a log that commits at once, and on real time, which a test can move
 * forward. Remembers what it was asked, and can lose answers.
 */
public final class MemoryGroups implements ConsumerGroups, AutoCloseable {
    private final MetadataImages images;
    private final GroupMachine<CompletableFuture<Outcome<?>>> machine = new GroupMachine<>(GroupSettings.DEFAULTS);
    private final List<GroupRequest<?>> asked = new ArrayList<>();
    private final Queue<Fault> rejections = new ArrayDeque<>();
    private final ScheduledExecutorService ticker = Executors.newSingleThreadScheduledExecutor(
            Thread.ofPlatform().daemon().name("memory-groups").factory());
    private long aheadMs;

    public MemoryGroups(MetadataImages images) {
        this.images = images;
        synchronized (this) {
            give(machine.start(ClockReading.of(nowMs()), topics()));
        }
        var _ = ticker.scheduleWithFixedDelay(() -> advance(0), 2, 2, TimeUnit.MILLISECONDS);
    }

    private long nowMs() {
        return System.currentTimeMillis() + aheadMs;
    }

    /** Lets time pass. */
    synchronized void advance(long milliseconds) {
        aheadMs += milliseconds;
        give(machine.elapsed(ClockReading.of(nowMs()), topics()));
    }

    /** What the metadata listener of a real coordinator does. */
    synchronized void topicsChanged() {
        give(machine.topicsChanged(ClockReading.of(nowMs()), topics()));
    }

    /** The next requests are refused so. */
    synchronized void reject(Fault... faults) {
        rejections.addAll(List.of(faults));
    }

    /** All requests since the last call. */
    synchronized List<GroupRequest<?>> asked() {
        List<GroupRequest<?>> since = List.copyOf(asked);
        asked.clear();
        return since;
    }

    private GroupTopics topics() {
        return new ClusterGroupTopics(
                images.current(), CoordinatorConfig.defaults().configs());
    }

    private static void give(Effects<CompletableFuture<Outcome<?>>, GroupRecord> effects) {
        effects.replies().forEach(reply -> reply.ticket().complete(reply.outcome()));
    }

    @Override
    @SuppressWarnings("unchecked") // the machine gives the answer that the request names
    public synchronized <A extends GroupResponse> CompletableFuture<Outcome<A>> ask(
            GroupRequest<A> request, int timeoutMs) {
        asked.add(request);
        Fault rejection = rejections.poll();
        if (rejection != null) {
            return CompletableFuture.completedFuture(new Outcome.Rejected<>(rejection, "As the test wishes"));
        }
        CompletableFuture<Outcome<?>> response = new CompletableFuture<>();
        give(machine.decide(response, request, ClockReading.of(nowMs()), topics()));
        return response.thenApply(outcome -> (Outcome<A>) outcome);
    }

    @Override
    public CompletableFuture<Outcome<Listing>> list(ListGroups request, int timeoutMs) {
        return ask(request, timeoutMs);
    }

    @Override
    public CompletableFuture<Outcome<Listing>> listHere(ListGroups request, int timeoutMs) {
        return ask(request, timeoutMs);
    }

    @Override
    public CompletableFuture<ShardLocation> coordinator(String group, int timeoutMs) {
        return CompletableFuture.completedFuture(new ShardLocation.At(1));
    }

    @Override
    public void close() {
        ticker.shutdownNow();
    }

    @Override
    public OptionalInt coordinatorEpoch(String group) {
        return OptionalInt.empty();
    }
}
