package io.jofka.node.resilience;

import com.google.common.base.Suppliers;
import io.jofka.api.model.Resilience;
import io.jofka.node.common.Meters;
import io.jofka.node.controller.QuorumAdmin;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.server.Platform;
import java.time.Duration;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Checks the running cluster, for requests and for a gauge. Thread-safe. */
public final class ClusterResilience {
    /** A running follower fetches at least twice a second. */
    private static final long MAX_SILENCE_MS = 3_000;

    private final Platform platform;

    /** Kept for a moment, since callers need no login. */
    private final Supplier<Boolean> isStoppable;

    public ClusterResilience(Platform platform) {
        this.platform = platform;
        this.isStoppable = Suppliers.memoizeWithExpiration(
                () -> check((result, check) -> !result.hasQuorum() || !check.isNeededForNow(platform.nodeId())),
                Duration.ofMillis(200));
        Meters.gauge(
                platform.node().metrics(),
                "jofka.resilience.critical.nodes",
                "Nodes whose loss the cluster would not survive; 0 except on the active controller of several nodes",
                this,
                ClusterResilience::criticalNodes);
    }

    /** Blocks for a request to the active controller. */
    public Resilience check() {
        return check((result, _) -> result);
    }

    /**
     * Whether a planned restart of this node need not wait for other nodes. Waiting does not help against a lasting risk,
     * such as a topic with one replica, or in a cluster without a quorum.
     */
    public boolean isStoppable() {
        return isStoppable.get();
    }

    private <T> T check(BiFunction<Resilience, ResilienceCheck, T> answer) {
        QuorumAdmin quorum = platform.metadata().quorum();
        Set<Integer> running = quorum.quorum().join().voters().stream()
                .filter(voter -> voter.lastCaughtUpMsAgo() >= 0 && voter.lastCaughtUpMsAgo() <= MAX_SILENCE_MS)
                .map(QuorumAdmin.Voter::nodeId)
                .collect(Collectors.toSet());
        ClusterImage image = platform.images().current();
        ResilienceCheck check = new ResilienceCheck(image, quorum.controllers(), running);
        return answer.apply(
                check.run(topic -> platform.metadata()
                        .configs()
                        .settings(image, topic.configs())
                        .minInsyncReplicas()),
                check);
    }

    private double criticalNodes() {
        if (platform.nodeIds().size() < 2
                || platform.metadata().quorum().raftSummary().leader() != platform.nodeId()) {
            return 0;
        }
        return (double) check().domains().stream()
                .filter(domain -> domain.rack() == null && !domain.survivable())
                .count();
    }
}
