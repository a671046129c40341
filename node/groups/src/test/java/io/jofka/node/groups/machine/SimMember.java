package io.jofka.node.groups.machine;

import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupResponse.Committed;
import io.jofka.node.groups.message.GroupResponse.Offsets;
import io.jofka.node.groups.message.ResponseCodec;
import io.jofka.node.shard.PartitionSet;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A member that reads its partitions from the committed offsets on, and commits its positions. */
abstract class SimMember {
    static final String GROUP = "g";
    static final int TIMEOUT_MS = 1_500;

    final GroupWorld world;
    final GroupChecks checks;
    final String name;
    final Optional<String> instance;
    final List<String> topics;
    /** The positions in the partitions that the member reads. */
    final Map<TopicPartition, Long> positions = new HashMap<>();

    int epoch;
    boolean ended;
    long pausedUntilMs;
    /** Whether all requests use one connection. REST members may use another node for each request. */
    final boolean ordered;

    private long lastArrival;
    /** When each topic appears in the metadata of the member. */
    private final Map<UUID, Long> knownFromMs = new HashMap<>();

    private final int lagMs;

    SimMember(
            GroupWorld world,
            GroupChecks checks,
            String name,
            Optional<String> instance,
            List<String> topics,
            boolean ordered) {
        this.ordered = ordered;
        this.world = world;
        this.checks = checks;
        this.name = name;
        this.instance = instance;
        this.topics = topics;
        this.lagMs = ordered && world.slowMetadata && world.random.nextInt(3) == 0 ? world.random.nextInt(2_500) : 0;
        after(0, this::read);
    }

    /** Runs an action later, unless the member has ended. A paused member runs it when it resumes. */
    final void after(long ms, Runnable action) {
        world.after(ms, () -> {
            if (ended) {
                return;
            }
            if (pausedUntilMs > world.nowMs) {
                after(pausedUntilMs - world.nowMs, action);
            } else {
                action.run();
            }
        });
    }

    /** Sends a request; those of an ordered member arrive in order. Without a response, the outcome is null. */
    final <A extends GroupResponse> void send(
            GroupRequest<A> request, int timeoutMs, Consumer<@Nullable Outcome<A>> response) {
        lastArrival = world.send(
                request,
                ordered ? lastArrival : GroupWorld.ANY_TIME,
                timeoutMs,
                outcome -> after(
                        0,
                        () -> response.accept(
                                outcome == null
                                        ? null
                                        : ResponseCodec.outcome(request, ResponseCodec.bytes(outcome)))));
    }

    /** Whether its metadata contain the topic. A new topic appears after a delay, a deleted one never. */
    final boolean knows(UUID topic) {
        return world.topics.withId(topic).isPresent()
                && knownFromMs.computeIfAbsent(topic, _ -> world.nowMs + lagMs) <= world.nowMs;
    }

    abstract String id();

    final PartitionSet owned() {
        return PartitionSet.of(positions.keySet());
    }

    private void read() {
        positions.replaceAll((_, position) -> position + world.random.nextInt(5));
        if (world.random.nextInt(4) == 0) {
            commit(owned(), () -> {});
        }
        after(300, this::read);
    }

    /** Commits the positions in these partitions, and continues whether that succeeds or not. */
    final void commit(PartitionSet partitions, Runnable then) {
        List<NewOffset> offsets = new ArrayList<>();
        for (TopicPartition partition : partitions) {
            offsets.add(new NewOffset(partition, positions.getOrDefault(partition, 0L), OptionalInt.empty(), ""));
        }
        if (offsets.isEmpty() || epoch <= 0) {
            then.run();
            return;
        }
        send(new CommitOffsets(GROUP, id(), epoch, instance, offsets, !ordered), TIMEOUT_MS, outcome -> {
            if (outcome instanceof Outcome.Ok<Committed>(Committed response)) {
                for (int i = 0; i < offsets.size(); i++) {
                    if (response.results().get(i).isEmpty()) {
                        checks.acknowledged(offsets.get(i));
                    }
                }
            }
            then.run();
        });
    }

    /** Starts to read partitions at their committed offsets. */
    final void open(PartitionSet partitions, Runnable then) {
        open(partitions, () -> true, then);
    }

    /** The same, unless the member no longer wants them when the response arrives. */
    final void open(PartitionSet partitions, BooleanSupplier isWanted, Runnable then) {
        if (partitions.isEmpty()) {
            then.run();
            return;
        }
        Map<TopicPartition, Long> acknowledged = checks.acknowledged();
        FetchOffsets request = new FetchOffsets(GROUP, Optional.empty(), -1, Optional.of(partitions.toList()));
        send(request, TIMEOUT_MS, outcome -> {
            if (outcome instanceof Outcome.Ok<Offsets>(Offsets found)) {
                checks.fetched(acknowledged, partitions, found.offsets());
                if (!isWanted.getAsBoolean()) {
                    return;
                }
                partitions.forEach(partition -> positions.put(partition, 0L));
                found.offsets()
                        .forEach(entry -> positions.put(
                                entry.offset().partition(), entry.offset().offset()));
                then.run();
            } else {
                after(50, () -> open(partitions, isWanted, then));
            }
        });
    }

    final void close(PartitionSet partitions) {
        partitions.forEach(positions::remove);
    }

    /** Crashes: the member sends nothing more. */
    final void crash() {
        ended = true;
        positions.clear();
    }

    /** Leaves the group and ends. */
    abstract void leave();
}
