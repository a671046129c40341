package io.jofka.node.consensus;

import static io.jofka.node.consensus.QuorumHistory.require;

import io.jofka.node.consensus.SimulatedQuorum.Planted;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.apache.kafka.common.message.AddRaftVoterResponseData;
import org.apache.kafka.common.message.RemoveRaftVoterResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.raft.RaftUtil;
import org.apache.kafka.raft.ReplicaKey;
import org.apache.kafka.raft.VoterSet;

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
    private final List<String> refused = new ArrayList<>();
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
        quorum.found(voters, IntStream.range(0, count).boxed().toList(), 1_000, 2_000);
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
        history.settle(refused);
    }

    private void runUntil(long endMs) {
        while (timeline.step(endMs)) {
            // each event checks what it touches
        }
    }

    private boolean isLevel() {
        return nodes.stream().allMatch(node -> {
            SimulatedEngine engine = node.engine();
            return engine != null
                    && node.disk.membership.isClear()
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
                        refused.add(value);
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

    /** One disk at a time: what a majority has lost is lost. */
    private void wipe(SimulatedVoter one) {
        boolean alone = changesVoters
                ? timeline.nowMs() > one.askedMs + 5_000
                        && nodes.stream()
                                .noneMatch(node ->
                                        node.disk.log.lastVoters().voterIds().contains(one.id))
                : nodes.stream().allMatch(node -> node.disk.membership == MetadataFolder.Membership.SETTLED);
        if (alone) {
            one.crash(0, true);
            one.wipe();
        }
    }

    /** Asks the leader to add or to remove a voter; three are always kept. */
    private void change() {
        if (healed) {
            return;
        }
        timeline.after(random.nextInt(1_500), this::change);
        SimulatedVoter node = leader().orElse(null);
        SimulatedEngine engine = node == null ? null : node.engine();
        if (engine == null) {
            return;
        }
        VoterSet voters = engine.voters();
        SimulatedVoter other = nodes.get(random.nextInt(nodes.size()));
        boolean adds = !voters.voterIds().contains(other.id);
        // who leads is not removed: see VoterRules
        if (adds ? !other.isUp() : voters.size() <= 3 || other == node) {
            return;
        }
        other.askedMs = timeline.nowMs();
        ReplicaKey key = ReplicaKey.of(other.id, RaftEngine.uuid(other.disk.directoryId));
        ApiMessage request = adds
                ? RaftUtil.addVoterRequest(
                        "simulated", 2_000, key, VoterDirectory.endpoints(other.id), random.nextBoolean())
                : RaftUtil.removeVoterRequest("simulated", key);
        var _ = engine.replica.receive(RaftWire.request(request)).thenAccept(bytes -> {
            ApiMessage answer = RaftWire.readResponse(request.apiKey(), bytes);
            if (answer instanceof AddRaftVoterResponseData added && added.errorCode() == 0) {
                quorum.mark(Mark.VOTER_ADDED);
            } else if (answer instanceof RemoveRaftVoterResponseData removed && removed.errorCode() == 0) {
                quorum.mark(Mark.VOTER_REMOVED);
            }
        });
    }
}
