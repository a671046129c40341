package io.jofka.node.metadata.decide;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;

import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.ImageRecords;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.AlterIsr;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.metadata.codec.RecordCodec;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;

/** One history of a small cluster: what is decided, checked after every decision. */
final class SimCluster {
    private static final int STEPS = 60;
    private static final int MAX_PARTS = 100;

    private final Random random;
    private final MachineFixture kit;
    private final SimCommands commands;
    private final SimCommits commits = new SimCommits();

    SimCluster(Random random) {
        this.random = random;
        // few changes in one decision: what changes more partitions is decided in parts, with others in between
        int maxChanges = 1 + random.nextInt(12);
        this.kit = new MachineFixture(new MetadataLimits(100, 1_000, 5, 1_000, 1 << 20, maxChanges));
        this.commands = new SimCommands(kit, random);
    }

    void run() {
        commands.begin();
        Map<String, Integer> shards = internalTopics();
        for (int step = 0; step < STEPS; step++) {
            run(commands.next(), 0);
            commits.write(kit.image, random);
            assertThat("who finds its state by the number of partitions finds it", internalTopics(), is(shards));
        }
        MetadataImage again = ImageRecords.image(
                ImageRecords.of(kit.image).stream()
                        .map(RecordCodec::bytes)
                        .map(RecordCodec::record)
                        .toList(),
                kit.image.index(),
                kit.image.term());
        assertThat(ImageRecords.of(again), is(ImageRecords.of(kit.image)));
        new SimDeparture(this, kit, random).run();
    }

    private Map<String, Integer> internalTopics() {
        Map<String, Integer> partitions = new HashMap<>();
        kit.image.topics().stream()
                .filter(TopicImage::internal)
                .forEach(
                        topic -> partitions.put(topic.name(), topic.partitions().size()));
        return partitions;
    }

    /** Decides a command to its end; others may come between its parts. */
    <A> A run(MetadataCommand<A> command, int depth) {
        if (command instanceof MetadataCommand.RegisterNode register) {
            NodeImage node = register.node();
            boolean otherDisk = !kit.image
                    .node(node.id())
                    .map(NodeImage::logDirectories)
                    .filter(disks -> disks.isEmpty() || disks.equals(node.logDirectories()))
                    .isPresent();
            commits.lost(kit.image, node.id(), otherDisk, random);
        }
        for (int part = 0; part < MAX_PARTS; part++) {
            Decision<A> decision = step(command);
            if (!decision.unfinished()) {
                return decision.response();
            }
            // whoever has what a restarted node may have lost has to stay as it is until the loss is known
            if (depth == 0 && random.nextInt(4) == 0 && !(command instanceof MetadataCommand.RegisterNode)) {
                run(commands.next(), 1);
                commits.write(kit.image, random);
            }
        }
        throw new AssertionError("never finished: " + command);
    }

    private <A> Decision<A> step(MetadataCommand<A> command) {
        MetadataImage before = kit.image;
        int from = kit.log.size();
        Decision<A> decision = kit.step(command);
        List<MetadataRecord> records = kit.log.subList(from, kit.log.size());
        if (command instanceof AlterIsr alter && decision.response() instanceof List<?> verdicts) {
            for (int i = 0; i < verdicts.size(); i++) {
                IsrChange change = alter.changes().get(i);
                if (verdicts.get(i) instanceof Outcome.Ok<?>) {
                    commits.inSync(new TopicPartition(change.topicId(), change.partition()), change.isr());
                }
            }
        }
        boolean unclean = command instanceof ElectLeaders elect && elect.kind() == ElectLeaders.Election.UNCLEAN;
        Set<TopicPartition> accepted =
                unclean && command instanceof ElectLeaders elect ? new HashSet<>(elect.partitions()) : Set.of();
        check(before, records, command instanceof MetadataCommand.RegisterNode, accepted);
        commits.changed(before, kit.image, accepted);
        return decision;
    }

    private void check(
            MetadataImage before, List<MetadataRecord> records, boolean registers, Set<TopicPartition> unclean) {
        assertThat("changes in one decision", (long) records.size(), is(lessThan(30L)));
        for (TopicImage topic : kit.image.topics()) {
            Optional<TopicImage> known = before.topic(topic.id());
            for (PartitionImage p : topic.partitions()) {
                if (known.isPresent()
                        && p.partition() < known.get().partitions().size()) {
                    PartitionImage old = known.get().partitions().get(p.partition());
                    if (p.equals(old)) {
                        continue;
                    }
                    String what = topic.name() + " " + old + " -> " + p + " by " + records;
                    check(what, old, p, registers);
                    boolean fromKnown = p.isr().stream().anyMatch(old.isr()::contains)
                            || old.eligible().contains(p.leader())
                            || p.isr().isEmpty()
                            || unclean.contains(new TopicPartition(topic.id(), p.partition()))
                            // a leader's word may end a move, which drops all who were in sync before
                            || (old.isMoving() && !p.isMoving());
                    assertThat("in-sync set made from nowhere: " + what, fromKnown, is(true));
                }
            }
        }
    }

    private void check(String what, PartitionImage old, PartitionImage p, boolean registers) {
        assertThat(what, p.replicas().containsAll(p.isr()), is(true));
        assertThat(what, new HashSet<>(p.replicas()).size(), is(p.replicas().size()));
        assertThat(what, p.replicas().containsAll(p.eligible()), is(true));
        assertThat(what, p.isr().stream().noneMatch(p.eligible()::contains), is(true));
        assertThat(what, p.replicas().containsAll(p.adding()), is(true));
        assertThat(what, p.replicas().containsAll(p.removing()), is(true));
        assertThat(what, p.leader() < 0 || p.isr().contains(p.leader()), is(true));
        assertThat(what, p.leader() == old.leader() || p.leaderEpoch() > old.leaderEpoch(), is(true));
        assertThat(what, p.equals(old) || p.partitionEpoch() == old.partitionEpoch() + 1, is(true));
        assertThat(what, !p.isr().isEmpty() || registers || old.isr().isEmpty(), is(true));
        boolean alone = p.isr().size() == 1;
        boolean lives = kit.image.node(p.leader()).filter(n -> !n.fenced()).isPresent();
        assertThat(what, p.leader() < 0 || alone || lives || unfinished(p), is(true));
    }

    /** The leader has been fenced by a decision whose other parts are still to come. */
    private boolean unfinished(PartitionImage p) {
        return p.replicas().contains(p.leader());
    }

    /** What every leader can do at best: all replicas that live fetch everything and are in sync. */
    void catchUp(boolean all) {
        for (TopicImage topic : kit.image.topics()) {
            for (PartitionImage p : topic.partitions()) {
                Optional<NodeImage> leader = kit.image.node(p.leader()).filter(node -> !node.fenced());
                List<Integer> living = p.replicas().stream()
                        .filter(id ->
                                kit.image.node(id).filter(n -> !n.fenced()).isPresent())
                        .toList();
                if (leader.isPresent() && (all || random.nextBoolean())) {
                    IsrChange change = new IsrChange(
                            topic.id(),
                            p.partition(),
                            p.leaderEpoch(),
                            p.partitionEpoch(),
                            living,
                            MachineFixture.lives(kit.image));
                    run(new AlterIsr(p.leader(), leader.get().incarnation(), List.of(change)), 1);
                }
            }
        }
    }

    void fence(int node, boolean fenced) {
        run(new FenceNode(node, kit.image.node(node).orElseThrow().incarnation(), fenced), 1);
    }
}
