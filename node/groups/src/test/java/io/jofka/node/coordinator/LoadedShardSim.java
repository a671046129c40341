package io.jofka.node.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.greaterThan;

import io.jofka.api.sim.PinnedSeeds;
import io.jofka.api.sim.Seeds;
import io.jofka.node.common.Clock;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.coordinator.ClusterGroupTopics;
import io.jofka.node.groups.coordinator.CoordinatorConfig;
import io.jofka.node.groups.coordinator.GroupKind;
import io.jofka.node.groups.coordinator.MemoryLog;
import io.jofka.node.groups.coordinator.MovingLead;
import io.jofka.node.groups.machine.ExpiryAction.Check;
import io.jofka.node.groups.machine.GroupMachine;
import io.jofka.node.groups.message.GroupRecord;
import io.jofka.node.groups.message.GroupRequest;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.FetchOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse;
import io.jofka.node.groups.message.GroupSettings;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Committed offsets of applications that run from time to time. Machines sleep, clocks are changed and coordinators
 * move, and memory is always short, but no offset may expire before its retention time. {@code -Dseed=} runs one seed, {@code -Dseeds=} sets
 * their number.
 */
final class LoadedShardSim {
    private static final long HOUR_MS = 3_600_000;
    private static final long RETENTION_MS = 24 * HOUR_MS;
    private static final int CLOCK_ERROR_MS = 3_600_000;
    private static final int GROUPS = 8;
    private static final GroupSettings SETTINGS =
            new GroupSettings(1_000, 60_000, 5_000, 100, 100, 500, 100, RETENTION_MS, 600_000, 100);

    /** While the machine sleeps, its monotonic clock stops and its wall clock advances. The wall clock may be wrong. */
    private static final class Machine implements Clock {
        private long trueMs = 1_800_000_000_000L;
        private long errorMs;
        private long nanos;

        @Override
        public long wallMs() {
            return trueMs + errorMs;
        }

        @Override
        public long nanos() {
            return nanos;
        }
    }

    private final Random random = new Random();
    private final Machine machine = new Machine();
    private final MemoryLog log = new MemoryLog();
    private final Map<String, Long> committed = new HashMap<>();
    private int expired;
    private boolean isChecking;
    private LoadedShard<GroupRequest<?>, GroupRecord> shard;

    LoadedShardSim() {
        log.commitsAtOnce = true;
        shard = load();
    }

    private LoadedShard<GroupRequest<?>, GroupRecord> load() {
        GroupMachine<PendingRequest<GroupRequest<?>>> loaded = new GroupMachine<>(SETTINGS);
        log.replay(loaded::replay, loaded::replayLoss, () -> {});
        return new LoadedShard<>(
                new GroupKind(CoordinatorConfig.defaults(), (action, _, _) -> isChecking |= action instanceof Check),
                GroupKind.hosted(loaded),
                log,
                new ClusterGroupTopics(
                        new MovingLead(1).current(),
                        CoordinatorConfig.defaults().configs()),
                machine,
                new CoordinatorMetrics(new SimpleMeterRegistry(), "test", "topic"),
                Runnable::run);
    }

    private Outcome<?> ask(GroupRequest<?> request) {
        PendingRequest<GroupRequest<?>> pending = new PendingRequest<>(request, new CompletableFuture<>());
        shard.decide(pending);
        shard.flush();
        return Objects.requireNonNull(pending.response().getNow(null));
    }

    private void advance(long ms) {
        for (long left = ms; left > 0; left -= 1_000) {
            machine.trueMs += 1_000;
            machine.nanos += 1_000_000_000;
            shard.elapsed();
            shard.flush();
            if (isChecking) {
                isChecking = false;
                var _ = ask(new GroupRequest.ExpireOffsets(Map.of(), Long.MAX_VALUE));
            }
        }
    }

    private void randomEvent() {
        switch (random.nextInt(6)) {
            case 0, 1 -> advance(random.nextInt(2 * (int) HOUR_MS));
            case 2 -> machine.trueMs += random.nextInt(15 * (int) HOUR_MS);
            case 3 -> machine.errorMs = random.nextInt(2 * CLOCK_ERROR_MS) - (long) CLOCK_ERROR_MS;
            case 4 -> {
                shard.resign();
                shard = load();
            }
            default -> {
                String app = "app" + random.nextInt(GROUPS);
                NewOffset offset = new NewOffset(new TopicPartition(MovingLead.ORDERS, 0), 5, OptionalInt.empty(), "");
                if (ask(new CommitOffsets(app, "", -1, Optional.empty(), List.of(offset), false))
                        instanceof Outcome.Ok<?>) {
                    committed.put(app, machine.trueMs);
                }
            }
        }
    }

    private void check(long seed) {
        committed.entrySet().removeIf(entry -> {
            FetchOffsets fetch = new FetchOffsets(entry.getKey(), Optional.empty(), -1, Optional.empty());
            boolean found = ask(fetch) instanceof Outcome.Ok<?>(GroupResponse.Offsets offsets)
                    && !offsets.offsets().isEmpty();
            if (!found) {
                expired++;
                assertThat(
                        "seed " + seed + ": age in ms of an expired offset",
                        machine.trueMs - entry.getValue(),
                        greaterThan(RETENTION_MS - 2L * CLOCK_ERROR_MS - 1));
            }
            return !found;
        });
    }

    private static int run(long seed) {
        LoadedShardSim sim = new LoadedShardSim();
        sim.random.setSeed(seed);
        for (int i = 0; i < 80; i++) {
            sim.randomEvent();
            sim.check(seed);
        }
        return sim.expired;
    }

    @Test
    void noOffsetExpiresBeforeItsRetentionTime() {
        Seeds.of(100).forEach(LoadedShardSim::run);
    }

    @Test
    void offsetsExpireAfterTheirRetentionTime() {
        PinnedSeeds.assertReach(List.of("an expiry"), seed -> run(seed) > 0 ? List.of("an expiry") : List.of(), 1);
    }
}
