package io.jofka.node.consensus;

import static io.jofka.node.consensus.QuorumHistory.require;

import io.jofka.node.consensus.MetadataLog.VoterChange;
import io.jofka.node.consensus.SimulatedQuorum.Planted;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.UUID;
import java.util.stream.IntStream;
import org.apache.kafka.common.protocol.ApiMessage;

/** One seed of a simulated quorum alone: its faults and its clients, then a time in which all must become level. */
final class QuorumRun {
    private static final int FAULTS_MS = 30_000;
    private static final int SETTLE_MS = 60_000;

    final SimulatedQuorum quorum;
    private final Timeline timeline;
    private final SimulatedLinks links;
    private final QuorumHistory history;
    private final List<SimulatedVoter> nodes;
    private final boolean changesVoters;
    private final SplittableRandom random;
    private final List<String> rejected = new ArrayList<>();
    private final Set<Integer> removed = new TreeSet<>();
    private long wipedMs;
    private boolean healed;
    private int appended;
    private long acknowledged;
    private long acknowledgedBefore;

    QuorumRun(long seed, boolean changesVoters, Planted planted, Optional<Path> files) {
        quorum = new SimulatedQuorum(seed, changesVoters, planted, files, this::ended);
        this.changesVoters = changesVoters;
        timeline = quorum.timeline;
        links = quorum.links;
        history = quorum.history;
        nodes = quorum.nodes;
        random = timeline.random;
        links.lossPerMille = random.nextInt(3) == 0 ? 0 : random.nextInt(80);
        links.delayMs = 1 + random.nextInt(random.nextInt(3) == 0 ? 100 : 5);
        List<Integer> voters =
                IntStream.range(0, random.nextBoolean() ? 3 : 5).boxed().toList();
        // who is no voter is a broker that follows, or waits to be made a voter
        int count = voters.size() + random.nextInt(3);
        quorum.found(
                changesVoters && random.nextBoolean() ? List.of(0) : voters,
                IntStream.range(0, count).boxed().toList(),
                1_000,
                2_000);
    }

    /** A process has ended, and is started again after a while. */
    private void ended(SimulatedVoter node) {
        timeline.after(healed ? 100 : 100 + random.nextInt(5_000), node::start);
    }

    void run() {
        nodes.forEach(node -> timeline.after(random.nextInt(500), node::start));
        timeline.after(1_000, this::fault);
        timeline.after(500, this::client);
        if (changesVoters) {
            timeline.after(2_000, this::change);
        }
        runUntil(FAULTS_MS);
        healed = true;
        links.lossPerMille = 0;
        links.delayMs = 5;
        links.heal();
        nodes.forEach(node -> node.pause(0));
        nodes.forEach(SimulatedVoter::start);
        acknowledgedBefore = acknowledged;
        long limit = timeline.nowMs() + SETTLE_MS;
        while (acknowledged == acknowledgedBefore || !isLevel()) {
            require(timeline.nowMs() < limit, () -> "not level in time: " + quorum);
            runUntil(timeline.nowMs() + 500);
        }
        while (changesVoters
                && !(isLevel() && nodes.getFirst().disk.log.lastVoters().size() == nodes.size())) {
            require(timeline.nowMs() < limit, () -> "the voters are not the listed nodes: " + quorum);
            runUntil(timeline.nowMs() + 500);
        }
        history.settle(rejected);
    }

    private void runUntil(long endMs) {
        while (timeline.step(endMs)) {
            // each event checks what it touches
        }
    }

    private boolean isLevel() {
        return quorum.hasAllDisks()
                && nodes.stream().allMatch(node -> {
                    SimulatedEngine engine = node.engine();
                    return engine != null
                            && node.disk.membership.canStartWithoutRecovery()
                            && engine.replica.client().highWatermark().orElse(-1) == history.end()
                            && engine.replica.client().logEndOffset() == history.end()
                            && node.applied.index == history.lastValue();
                });
    }

    /** Whom a client would ask: who says that it leads. */
    private Optional<SimulatedVoter> leader() {
        List<SimulatedVoter> leaders = nodes.stream()
                .filter(node -> node.isUp() && node.applied.led >= 0)
                .toList();
        return leaders.isEmpty() ? Optional.empty() : Optional.of(leaders.get(random.nextInt(leaders.size())));
    }

    private void client() {
        leader().ifPresent(node -> {
            int burst = 1 + random.nextInt(4);
            for (int i = 0; i < burst; i++) {
                append(node);
            }
        });
        if (!healed || acknowledged == acknowledgedBefore) {
            timeline.after(1 + random.nextInt(healed ? 200 : 800), this::client);
        }
    }

    private void append(SimulatedVoter node) {
        String value = "r" + appended++;
        var _ = node.append(Math.max(0, node.applied.led), List.of(value.getBytes(StandardCharsets.UTF_8)))
                .whenComplete((index, failure) -> {
                    if (failure == null) {
                        acknowledged++;
                        history.acknowledged(index, value);
                    } else if (failure instanceof MetadataLog.NotLeader) {
                        rejected.add(value);
                    } else {
                        quorum.mark(Mark.OUTCOME_UNKNOWN);
                    }
                });
    }

    private void fault() {
        if (healed) {
            return;
        }
        SimulatedVoter one = nodes.get(random.nextInt(nodes.size()));
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> one.crash(random.nextInt(12), random.nextBoolean());
            case 3 -> nodes.forEach(node -> node.crash(random.nextInt(12), true));
            case 4 -> one.pause(random.nextInt(6_000));
            case 5 -> links.cut(one.id, random.nextInt(nodes.size()));
            case 6 -> links.isolate(one.id);
            case 7, 8 -> links.heal();
            case 9 -> one.checkpoint(random.nextBoolean());
            case 10 -> transfer();
            default -> wipe(one);
        }
        timeline.after(random.nextInt(2_500), this::fault);
    }

    private void transfer() {
        leader().ifPresent(node -> {
            SimulatedEngine engine = node.engine();
            if (engine != null && engine.replica.client().leaderAndEpoch().isLeader(node.id)) {
                engine.replica.transfer(node.applied.led, random.nextInt(nodes.size()));
                quorum.mark(Mark.TRANSFERRED);
            }
        });
    }

    /** One disk at a time, and only with three voters: what half of them have lost is lost. */
    private void wipe(SimulatedVoter one) {
        // the leader may still be about to add the directory that was lost last
        boolean survives = !changesVoters
                || (timeline.nowMs() > wipedMs + 8_000
                        && !one.nextConfig.isOnlyVoter()
                        && nodes.stream()
                                .allMatch(node -> node.disk.log.lastVoters().size() >= 3));
        if (survives && quorum.hasAllDisks()) {
            wipedMs = timeline.nowMs();
            one.crash(0, true);
            one.wipe();
        }
    }

    /** Restarts a node with settings that list all nodes. Until then, its settings are outdated. */
    private void listAll(SimulatedVoter node) {
        RaftConfig old = node.nextConfig;
        if (old.voters().size() < nodes.size()) {
            List<Integer> all = nodes.stream().map(each -> each.id).toList();
            node.nextConfig = new RaftConfig(
                    old.directory(),
                    node.id,
                    old.clusterId(),
                    all,
                    old.electionMs(),
                    old.fetchMs(),
                    old.segmentBytes());
            node.crash(0, false);
            node.start();
        }
    }

    /** What an operator and the leader do: list all nodes, add those that are ready, and remove some; three are always kept. */
    private void change() {
        timeline.after(random.nextInt(800), this::change);
        SimulatedVoter node = leader().orElse(null);
        RaftReplica leader = node == null ? null : node.replica();
        if (node == null || leader == null) {
            return;
        }
        nodes.stream()
                .filter(_ -> random.nextBoolean())
                .filter(other -> other != node)
                .forEach(this::listAll);
        SimulatedVoter other = nodes.get(random.nextInt(nodes.size()));
        UUID votesWith = leader.voters().get(other.id);
        removed.removeIf(_ -> healed || random.nextInt(4) == 0);
        if (!healed
                && votesWith != null
                && other != node
                && leader.voters().size() > 3
                && keepsMajority(leader, other)
                && random.nextBoolean()) {
            removed.add(other.id);
            send(leader, new VoterChange(false, other.id, votesWith));
        } else if (!healed && votesWith == null && other.engine() != null && random.nextBoolean()) {
            send(leader, new VoterChange(true, other.id, other.disk.directoryId));
        } else if (quorum.planted != Planted.PARTIAL_PROMOTION
                || leader.voters().size() < 3) {
            var _ = VoterPromotion.next(node.config, leader, removed, node.net())
                    .thenAccept(next -> next.ifPresent(change -> send(leader, change)));
        }
        if (random.nextBoolean()) {
            listAll(node);
        }
    }

    /** Less than the service demands of a removal: the remaining majority has its disks, but need not be running. */
    private boolean keepsMajority(RaftReplica leader, SimulatedVoter leaving) {
        Map<Integer, UUID> voters = leader.voters();
        long intact = nodes.stream()
                .filter(node -> node != leaving
                        && node.disk.membership.canStartWithoutRecovery()
                        && node.disk.directoryId.equals(voters.get(node.id)))
                .count();
        return 2 * intact > voters.size() - 1;
    }

    private void send(RaftReplica leader, VoterChange change) {
        ApiMessage request = VoterChanges.request("simulated", change);
        var _ = leader.receive(RaftWire.request(request)).thenAccept(bytes -> {
            if (VoterChanges.outcome(RaftWire.readResponse(request.apiKey(), bytes)) == MetadataLog.VoterOutcome.DONE) {
                quorum.mark(change.adds() ? Mark.VOTER_ADDED : Mark.VOTER_REMOVED);
            }
        });
    }
}
