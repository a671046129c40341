package io.jofka.node.metadata.decide;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.AlterIsr;
import io.jofka.node.metadata.MetadataCommand.ConfigChange;
import io.jofka.node.metadata.MetadataCommand.ConfigOp;
import io.jofka.node.metadata.MetadataCommand.DecommissionNode;
import io.jofka.node.metadata.MetadataCommand.DrainNode;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.GrowTopics;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataCommand.PartitionIncrease;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;

/** What nodes, leaders and operators of a small cluster ask for, drawn by chance. */
final class SimCommands {
    static final int NODES = 5;
    private static final String MIN_ISR = "min.insync.replicas";

    private final MachineFixture kit;
    private final Random random;

    SimCommands(MachineFixture kit, Random random) {
        this.kit = kit;
        this.random = random;
    }

    /** Five nodes and topics with different settings; in some clusters single nodes have kept settings of their own. */
    void begin() {
        kit.nodes(NODES, "a", "a", "b", "b", "c");
        kit.create(kit.topic("plain", 4, 3));
        kit.create(new NewTopic("strict", kit.freshId(), 4, 3, Map.of(), Map.of(MIN_ISR, "2")));
        kit.create(new NewTopic("paged", kit.freshId(), 3, 3, Map.of(), Map.of("durability", "replicated")));
        kit.create(new NewTopic("__consumer_offsets", kit.freshId(), 3, 3, Map.of(), Map.of(MIN_ISR, "2")));
        for (String name : List.of("plain", "paged")) {
            // these follow the defaults of the nodes
            kit.image
                    .topic(name)
                    .ifPresent(topic ->
                            kit.replay(new MetadataRecord.TopicConfig(topic.id(), Map.of(MIN_ISR, Optional.empty()))));
        }
        for (int node = 1; node <= NODES; node++) {
            if (random.nextInt(8) == 0) {
                kit.replay(new MetadataRecord.NodeConfig(
                        Integer.toString(node), Map.of(MIN_ISR, Optional.of(Integer.toString(1 + random.nextInt(3))))));
            }
        }
    }

    MetadataCommand<?> next() {
        int node = 1 + random.nextInt(NODES);
        NodeImage known = kit.image.node(node).orElseThrow();
        List<TopicImage> topics = List.copyOf(kit.image.topics());
        TopicImage topic = topics.get(random.nextInt(topics.size()));
        PartitionImage partition =
                topic.partitions().get(random.nextInt(topic.partitions().size()));
        TopicPartition key = new TopicPartition(topic.id(), partition.partition());
        return switch (random.nextInt(16)) {
            case 0, 1, 2 -> new FenceNode(node, known.incarnation(), true);
            case 3, 4, 5 -> new FenceNode(node, known.incarnation(), false);
            case 6 -> random.nextInt(4) == 0 ? new DecommissionNode(node) : new DrainNode(node, random.nextBoolean());
            case 7 -> RegisterNode.of(kit.image, anew(known));
            case 8 -> new ElectLeaders(ElectLeaders.Election.PREFERRED, List.of(key));
            case 9 -> random.nextInt(4) == 0 ? new ElectLeaders(ElectLeaders.Election.UNCLEAN, List.of(key)) : isr(key);
            case 10 -> {
                List<Integer> target = some(List.of(1, 2, 3, 4, 5));
                yield new MoveReplicas(
                        List.of(new Move(key, random.nextInt(4) == 0 ? Optional.empty() : Optional.of(target))));
            }
            case 11 ->
                new GrowTopics(List.of(
                        new PartitionIncrease(topic.name(), topic.partitions().size() + 1, List.of())));
            case 12, 13 -> configs(topic, node);
            default -> isr(key);
        };
    }

    private NodeImage anew(NodeImage known) {
        long disk = known.id() * 100L + (random.nextInt(20) == 0 ? random.nextInt(50) : 0);
        return new NodeImage(
                known.id(),
                new UUID(3, random.nextLong()),
                true,
                true,
                true,
                known.rack(),
                known.endpoints(),
                List.of(new UUID(4, disk)));
    }

    /** An operator changes what leaders go by: for a topic, for all nodes, or for one. */
    private MetadataCommand<?> configs(TopicImage topic, int node) {
        boolean ofTopic = random.nextBoolean();
        String resource = ofTopic ? topic.name() : random.nextInt(3) == 0 ? Integer.toString(node) : "";
        ConfigOp.Kind kind = random.nextInt(4) == 0 ? ConfigOp.Kind.DELETE : ConfigOp.Kind.SET;
        ConfigOp op = new ConfigOp(kind, MIN_ISR, Integer.toString(1 + random.nextInt(3)));
        return new AlterConfigs(List.of(new ConfigChange(ofTopic, resource, List.of(op), Optional.empty())));
    }

    /** A leader's view of who is in sync. */
    private MetadataCommand<?> isr(TopicPartition key) {
        PartitionImage partition =
                kit.image.topic(key.topicId()).orElseThrow().partitions().get(key.partition());
        int leader = Math.max(1, partition.leader());
        List<Integer> isr = new ArrayList<>(some(partition.replicas()));
        if (!isr.contains(leader) && partition.replicas().contains(leader)) {
            isr.add(leader);
        }
        return new AlterIsr(
                leader,
                kit.image.node(leader).orElseThrow().incarnation(),
                List.of(new IsrChange(
                        key.topicId(),
                        key.partition(),
                        partition.leaderEpoch(),
                        partition.partitionEpoch(),
                        isr,
                        MachineFixture.lives(kit.image))));
    }

    private List<Integer> some(List<Integer> of) {
        List<Integer> chosen = new ArrayList<>(of);
        Collections.shuffle(chosen, random);
        return List.copyOf(chosen.subList(0, 1 + random.nextInt(chosen.size())));
    }
}
