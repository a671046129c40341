package io.jofka.node.balance;

import io.jofka.api.model.BalanceStatus;
import io.jofka.api.model.ProposedMove;
import io.jofka.node.balance.plan.BalancePlanner;
import io.jofka.node.balance.plan.PlannedMove;
import io.jofka.node.balance.plan.PlannedMove.Reason;
import io.jofka.node.common.Meters;
import io.jofka.node.common.NodeContext;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.BalanceState;
import io.jofka.node.metadata.ClusterImage;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Plans moves on the active controller and starts a few at a time. The plan is only a cache: a new controller makes
 * its own from the metadata. One thread calls {@link #tick}.
 */
final class Balancer {
    static final int MOVES_PER_NODE = 4;
    private static final int MOVES_PER_TICK = 100;
    private static final int MAX_PROPOSALS = 100;

    /** The pause after planning, as a multiple of its duration. */
    private static final int PLANNING_PAUSE = 20;

    /** What a plan depends on, besides the replicas that it changes itself. */
    private record PlanInputs(
            List<NodeImage> nodes,
            Set<Integer> gone,
            Set<Integer> closed,
            MoveAdmission.Limits limits,
            PlacementSummary.Shape shape) {}

    private final NodeContext node;
    private final BalanceConfig config;
    private final BalancedCluster cluster;
    private final BrokerStateTracker brokers;
    private final MoveMonitor ongoing;
    private final MoveAdmission admission;
    private final LongAdder started;
    private final long originNanos;
    private final Map<TopicPartition, PlannedMove> plan = new LinkedHashMap<>();

    private PlacementSummary placement = PlacementSummary.EMPTY;
    private @Nullable PlanInputs planInputs;
    private long plannedIndex;
    private long nextPlanMs;

    private long activeSinceMs;

    /** Whether the plan is being carried out. A new one would cost time, and could undo half of a chain of moves. */
    private boolean isExecutingPlan;

    /** Moves since the event {@code balance.started}. */
    private int movesOfRun;

    private volatile Optional<BalanceStatus> status = Optional.empty();

    Balancer(NodeContext node, BalanceConfig config, BalancedCluster cluster) {
        this.node = node;
        this.config = config;
        this.cluster = cluster;
        this.brokers = new BrokerStateTracker(config);
        this.ongoing = new MoveMonitor(node, cluster);
        this.admission = new MoveAdmission(cluster, config.maxDiskPercent());
        this.originNanos = node.clock().nanos();
        this.started = Meters.counter(node.metrics(), "jofka.balance.moves.started", "Moves that the balancer started");
        gauge("jofka.balance.moves.proposed", "Planned moves that have not started", BalanceStatus::proposed);
        gauge("jofka.balance.moves.ongoing", "Partitions whose replicas are moving", BalanceStatus::moving);
    }

    private void gauge(String name, String description, Function<BalanceStatus, Integer> value) {
        Meters.gauge(
                node.metrics(),
                name,
                description,
                this,
                balancer -> balancer.status.map(value).orElse(0));
    }

    /** As of the last tick; empty unless this node is the active controller. Thread-safe. */
    Optional<BalanceStatus> status() {
        return status;
    }

    /** @param active whether this node is the active controller */
    void tick(ClusterImage image, boolean active) {
        brokers.observe(image, nowMs());
        String mode = BalanceState.mode(image, config.mode());
        if (!active || mode.equals(BalanceState.OFF)) {
            plan.clear();
            ongoing.clear();
            planInputs = null;
            movesOfRun = 0;
        }
        if (!active) {
            activeSinceMs = nowMs();
            status = Optional.empty();
            return;
        }
        placement = placement.updated(image);
        Map<TopicPartition, PartitionImage> moving = placement.stillMoving(image);
        status = Optional.of(
                mode.equals(BalanceState.OFF)
                        ? view(mode, "off", Optional.empty(), moving.size())
                        : balance(image, mode, moving));
    }

    private BalanceStatus balance(ClusterImage image, String mode, Map<TopicPartition, PartitionImage> moving) {
        boolean auto = mode.equals(BalanceState.AUTO);
        var _ = updatePlan(image);
        admission.refresh(image, !plan.isEmpty() || !moving.isEmpty(), nowMs());
        boolean current = updatePlan(image);
        Optional<String> unsafe = brokers.reasonToPauseAll(image, placement.nodesWithReplicas());
        Optional<String> holdsAll = unsafe.or(
                () -> when(nowMs() - activeSinceMs < config.settleMs(), "The controller has just been elected"));
        Optional<String> hold = holdsAll.or(() -> brokers.reasonToPauseSpreading(placement.nodesWithReplicas()));
        int begun = 0;
        if (auto && unsafe.isEmpty()) {
            ongoing.review(image, moving, admission.limits().full(), nowMs());
            begun = current && holdsAll.isEmpty()
                    ? start(
                            image,
                            admission.admit(image, startableMoves(image, moving.values(), hold.isEmpty()), moving))
                    : 0;
        } else {
            ongoing.clear();
        }
        isExecutingPlan = !plan.isEmpty() && (begun > 0 || (movesOfRun > 0 && auto && !moving.isEmpty()));
        if (begun > 0 || !moving.isEmpty()) {
            return view(
                    mode,
                    "moving",
                    hold.filter(_ -> auto && !plan.isEmpty()).or(() -> leaderless(image, moving)),
                    moving.size() + begun);
        }
        if (!auto && !plan.isEmpty()) {
            return view(mode, "proposed", Optional.empty(), 0);
        }
        boolean allUsable = placement.nodesWithReplicas().stream()
                .allMatch(id -> image.node(id).filter(NodeImage::isUsable).isPresent());
        Optional<String> stale =
                when(!current || plannedIndex != placement.changedIndex(), "The plan is being updated");
        Optional<String> waitsFor =
                hold.filter(_ -> !plan.isEmpty() || !allUsable).or(() -> stale).or(() -> blockingReason(image));
        if (plan.isEmpty() && stale.isEmpty() && movesOfRun > 0) {
            node.events()
                    .publish("balance.finished", "The balancer has finished its moves", Map.of("moves", movesOfRun));
            movesOfRun = 0;
        }
        return view(mode, waitsFor.isPresent() ? "waiting" : "balanced", waitsFor, 0);
    }

    /** Returns whether the plan can be used. */
    private boolean updatePlan(ClusterImage image) {
        long beforeMs = nowMs();
        Set<Integer> closed = new HashSet<>(admission.limits().full());
        closed.addAll(ongoing.nodesInBackoff(beforeMs));
        PlanInputs now = new PlanInputs(
                List.copyOf(image.nodes()), brokers.lostBrokers(), closed, admission.limits(), placement.shape());
        boolean outdated = !now.equals(planInputs) || (!isExecutingPlan && plannedIndex != placement.changedIndex());
        if (outdated && beforeMs >= nextPlanMs) {
            plan.clear();
            BalancePlanner.plan(
                            image, now.gone(), closed, (id, to) -> now.limits().allows(image, id, to))
                    .forEach(move -> plan.put(move.id(), move));
            planInputs = now;
            plannedIndex = placement.changedIndex();
            nextPlanMs = beforeMs + PLANNING_PAUSE * (nowMs() - beforeMs);
        }
        return now.equals(planInputs);
    }

    /** The planned moves that can start now. */
    private List<PlannedMove> startableMoves(ClusterImage image, Collection<PartitionImage> moving, boolean maySpread) {
        Map<Integer, Integer> receiving = new HashMap<>();
        // a move without a leader copies nothing, and may never end
        moving.stream()
                .filter(partition -> partition.leader() >= 0)
                .forEach(partition -> partition.adding().forEach(to -> receiving.merge(to, 1, Integer::sum)));
        List<PlannedMove> moves = new ArrayList<>();
        for (PlannedMove move : plan.values()) {
            boolean replaces = move.reason() == Reason.REPLACE;
            if (moves.size() == MOVES_PER_TICK || !(replaces || maySpread)) {
                break;
            }
            if (isBelowMoveLimit(move, receiving)) {
                PartitionImage partition = image.partition(move.id()).orElseThrow();
                if (!partition.isMoving()
                        && partition.replicas().equals(move.from())
                        && partition.leader() >= 0
                        && (replaces || partition.isr().containsAll(move.from()))) {
                    move.adding().forEach(to -> receiving.merge(to, 1, Integer::sum));
                    moves.add(move);
                }
            }
        }
        return moves;
    }

    private static boolean isBelowMoveLimit(PlannedMove move, Map<Integer, Integer> receiving) {
        for (Integer to : move.to()) {
            if (receiving.getOrDefault(to, 0) >= MOVES_PER_NODE && !move.from().contains(to)) {
                return false;
            }
        }
        return true;
    }

    /** Returns how many have started. The others stay in the plan. */
    private int start(ClusterImage image, List<PlannedMove> admitted) {
        List<Move> moves = admitted.stream()
                .map(move -> new Move(
                        move.id(),
                        Optional.of(move.to()),
                        image.partition(move.id()).orElseThrow().partitionEpoch()))
                .toList();
        int planned = plan.size();
        List<Outcome<List<Integer>>> outcomes = moves.isEmpty() ? List.of() : cluster.submit(moves);
        for (int i = 0; i < moves.size(); i++) {
            if (outcomes.get(i) instanceof Outcome.Ok<?>) {
                plan.remove(moves.get(i).partition());
            }
        }
        int begun = planned - plan.size();
        if (begun > 0 && movesOfRun == 0) {
            node.events()
                    .publish("balance.started", "The balancer has started to move replicas", Map.of("moves", planned));
        }
        movesOfRun += begun;
        started.add(begun);
        return begun;
    }

    private static Optional<String> leaderless(ClusterImage image, Map<TopicPartition, PartitionImage> moving) {
        return moving.entrySet().stream()
                .filter(move -> move.getValue().leader() < 0)
                .map(Map.Entry::getKey)
                .findFirst()
                .map(id -> image.topic(id.topicId()).orElseThrow().name() + "-" + id.partition()
                        + " cannot move: it has no leader");
    }

    /** Returns why balancing is blocked while no move is running, if it is. */
    private Optional<String> blockingReason(ClusterImage image) {
        return Stream.of(
                        plan.values().stream()
                                .limit(1)
                                .map(
                                        move -> move.topic() + "-" + move.id().partition()
                                                + " has no leader, or a replica that is not in sync, or its new broker has not confirmed that it fits"),
                        admission.describeLimits(image),
                        ongoing.nodesInBackoff(nowMs()).stream()
                                .map(id -> "Node " + id
                                        + " gets no replicas for ten minutes: a move to it stalled or filled its disk"),
                        brokers.lostBrokers().stream()
                                .filter(placement.nodesWithReplicas()::contains)
                                .map(id -> "Node " + id
                                        + " is gone, but its partitions are pinned or no other broker can take them"))
                .flatMap(Function.identity())
                .findFirst();
    }

    private BalanceStatus view(String mode, String state, Optional<String> waitsFor, int moving) {
        List<ProposedMove> proposals = plan.values().stream()
                .limit(MAX_PROPOSALS)
                .map(move -> new ProposedMove(
                        move.topic(),
                        move.id().partition(),
                        move.to(),
                        move.adding(),
                        move.removing(),
                        move.reason().name().toLowerCase(Locale.ROOT)))
                .toList();
        return new BalanceStatus(
                mode, state, waitsFor.orElse(null), moving, placement.pinned(), plan.size(), proposals);
    }

    private static Optional<String> when(boolean condition, String message) {
        return condition ? Optional.of(message) : Optional.empty();
    }

    private long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(node.clock().nanos() - originNanos);
    }
}
