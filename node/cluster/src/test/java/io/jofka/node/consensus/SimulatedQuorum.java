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
import java.util.stream.Stream;
import org.apache.kafka.raft.VoterSet;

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
        NO_VOTE("engine of node");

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
    private VoterSet first = VoterSet.empty();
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
            List<Integer> named = changesVoters && !voters.contains(id)
                    ? Stream.concat(voters.stream(), Stream.of(id)).toList()
                    : voters;
            nodes.add(new SimulatedVoter(
                    this,
                    new RaftConfig(
                            Path.of("memory"), id, "simulated", named, electionMs, fetchMs, 8 << 20, changesVoters),
                    voters.contains(id)));
        }
        first = VoterSet.fromMap(nodes.stream()
                .filter(node -> voters.contains(node.id))
                .collect(Collectors.toMap(
                        node -> node.id, node -> VoterDirectory.voter(node.id, node.disk.directoryId))));
    }

    /** Lets so much virtual time pass. */
    void run(int ms) {
        long end = timeline.nowMs() + ms;
        while (timeline.step(end)) {
            // each event checks what it touches
        }
    }

    VoterSet firstVoters() {
        return first;
    }

    /** @param founds whether it is the first disk of a first voter */
    VoterDisk newDisk(RaftConfig config, boolean founds, Fuse fuse) {
        Optional<Path> folder = files.map(path -> path.resolve("disk" + disks++));
        return changesVoters || !config.isVoter()
                ? new VoterDisk(
                        fuse,
                        new UUID(random.nextLong(), random.nextLong()),
                        changesVoters && !founds ? MetadataFolder.Membership.GUEST : MetadataFolder.Membership.SETTLED,
                        this::mark,
                        folder)
                : new VoterDisk(
                        fuse,
                        VoterDirectory.directoryId(config.clusterId(), config.nodeId()),
                        MetadataFolder.Membership.NEW,
                        this::mark,
                        folder);
    }

    void mark(Mark mark) {
        marks.merge(mark, 1, Integer::sum);
    }

    /** An engine has ended by itself. With fixed voters only that of one without its past may, told that it leads. */
    void failed(SimulatedVoter node, RuntimeException failure) {
        if (!changesVoters && node.disk.membership != MetadataFolder.Membership.LOST) {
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
