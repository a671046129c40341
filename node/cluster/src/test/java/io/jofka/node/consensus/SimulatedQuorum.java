package io.jofka.node.consensus;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Several metadata logs in virtual time, and what is known of them. One thread. */
final class SimulatedQuorum {
    /** What is broken on purpose, to see that the simulation finds it. */
    enum Planted {
        NOTHING("no such thing"),
        /** The engine as it is, without {@link GuardedRaftLog}. */
        NO_GUARD("voters in memory"),
        /** A disk that loses what was flushed with the power. */
        NO_FLUSH("leads term"),
        /** A vote that a power cut takes back. */
        NO_VOTE("engine of node"),
        /** A wiped voter that returns as the replica that it was. */
        SAME_DIRECTORY_ID("id of a lost directory"),
        /** A leader that stops adding voters when it has three. */
        PARTIAL_PROMOTION("the voters are not the listed nodes");

        /** Part of the message of the failure that it causes. */
        final String finding;

        Planted(String finding) {
            this.finding = finding;
        }
    }

    final Timeline timeline;
    final SimulatedLinks links;
    final QuorumHistory history = new QuorumHistory();
    final Map<Mark, Integer> marks = new EnumMap<>(Mark.class);
    /** Ends of engines by themselves, by what they said. */
    final Map<String, Integer> failures = new TreeMap<>();

    final Planted planted;
    /** Where the engine's own logs are kept; empty where those in memory do. */
    private final Optional<Path> files;

    final boolean changesVoters;
    final List<SimulatedVoter> nodes = new ArrayList<>();
    private final Consumer<SimulatedVoter> ended;
    private final SplittableRandom random;
    private int disks;

    /** @param ended called when the process of a node has ended */
    SimulatedQuorum(
            long seed, boolean changesVoters, Planted planted, Optional<Path> files, Consumer<SimulatedVoter> ended) {
        timeline = new Timeline(seed);
        random = timeline.random;
        links = new SimulatedLinks(timeline);
        this.planted = planted;
        this.files = files;
        this.changesVoters = changesVoters;
        this.ended = ended;
    }

    /** Adds all nodes, whose first voters are these. */
    void found(List<Integer> voters, List<Integer> ids, int electionMs, int fetchMs) {
        for (int id : ids) {
            nodes.add(new SimulatedVoter(
                    this, new RaftConfig(Path.of("memory"), id, "simulated", voters, electionMs, fetchMs, 8 << 20)));
        }
    }

    /** Lets so much virtual time pass. */
    void run(int ms) {
        long end = timeline.nowMs() + ms;
        while (timeline.step(end)) {
            // each event checks what it touches
        }
    }

    /** As {@link MetadataDirectory#open} formats it. */
    VoterDisk newDisk(RaftConfig config, Fuse fuse) {
        return new VoterDisk(
                fuse,
                config.isOnlyVoter()
                        ? new UUID(random.nextLong(), random.nextLong())
                        : VoterDirectory.directoryId(config.clusterId(), config.nodeId()),
                config.isOnlyVoter() ? MetadataDirectory.Membership.SETTLED : MetadataDirectory.Membership.NEW,
                this::mark,
                files.map(path -> path.resolve("disk" + disks++)));
    }

    /** Whether every voter that any log names has its disk. */
    boolean hasAllDisks() {
        return nodes.stream().allMatch(node -> node.disk.membership.canStartWithoutRecovery() || !node.config.isVoter())
                && nodes.stream()
                        .map(node -> EngineVoters.directories(node.disk.log.lastVoters()))
                        .allMatch(voters -> nodes.stream()
                                .filter(node -> voters.containsKey(node.id))
                                .allMatch(node -> node.disk.directoryId.equals(voters.get(node.id))));
    }

    void mark(Mark mark) {
        marks.merge(mark, 1, Integer::sum);
    }

    /** An engine has ended by itself. With fixed voters only that of one without its past may, told that it leads. */
    void failed(SimulatedVoter node, RuntimeException failure) {
        if (!changesVoters && !(node.config.isVoter() && node.disk.membership == MetadataDirectory.Membership.GUEST)) {
            throw new AssertionError("the engine of node " + node.id + " has failed", failure);
        }
        String what = String.valueOf(failure.getMessage());
        failures.merge(what.substring(0, Math.min(50, what.length())).replaceAll("[0-9]+", "#"), 1, Integer::sum);
    }

    void ended(SimulatedVoter node) {
        ended.accept(node);
    }

    @Override
    public String toString() {
        return nodes.stream().map(SimulatedVoter::toString).collect(Collectors.joining("\n  ", "\n  ", ""));
    }
}
