package io.jofka.node.kafka;

import io.jofka.node.common.Outcome;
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
import java.util.OptionalInt;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** The real machine on a log that commits at once; time passes only where somebody waits. */
final class FakeGroups implements ConsumerGroups {
    private final FakeCluster cluster;
    private final GroupMachine<CompletableFuture<Outcome<?>>> machine = new GroupMachine<>(GroupSettings.DEFAULTS);
    private long nowMs = 1_000_000;
    /** If set, the outcome of the next request, which the machine does not see. */
    final AtomicReference<@Nullable Outcome<?>> next = new AtomicReference<>();

    FakeGroups(FakeCluster cluster) {
        this.cluster = cluster;
        var _ = machine.start(ClockReading.of(nowMs), topics());
    }

    private GroupTopics topics() {
        return new ClusterGroupTopics(
                cluster.current(), CoordinatorConfig.defaults().configs());
    }

    private static void give(Effects<CompletableFuture<Outcome<?>>, GroupRecord> effects) {
        effects.replies().forEach(reply -> reply.ticket().complete(reply.outcome()));
    }

    @Override
    @SuppressWarnings("unchecked") // the machine gives the answer that the request names
    public synchronized <A extends GroupResponse> CompletableFuture<Outcome<A>> ask(
            GroupRequest<A> request, int timeoutMs) {
        Outcome<?> scripted = next.getAndSet(null);
        if (scripted != null) {
            return CompletableFuture.completedFuture((Outcome<A>) scripted);
        }
        CompletableFuture<Outcome<?>> response = new CompletableFuture<>();
        give(machine.decide(response, request, ClockReading.of(nowMs), topics()));
        while (!response.isDone() && machine.deadlineMs() < Long.MAX_VALUE) {
            nowMs = Math.max(nowMs, machine.deadlineMs());
            give(machine.elapsed(ClockReading.of(nowMs), topics()));
        }
        return response.thenApply(outcome -> (Outcome<A>) outcome);
    }

    /** Lets time pass, and runs what is due. */
    synchronized void pass(long ms) {
        nowMs += ms;
        give(machine.elapsed(ClockReading.of(nowMs), topics()));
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
        return CompletableFuture.completedFuture(new ShardLocation.At(FakeCluster.NODE));
    }

    @Override
    public OptionalInt coordinatorEpoch(String group) {
        return OptionalInt.empty();
    }
}
