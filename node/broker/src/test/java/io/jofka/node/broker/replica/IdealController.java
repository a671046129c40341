package io.jofka.node.broker.replica;

import io.jofka.node.broker.replica.ReplicaWorld.Mark;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.controller.MetadataImages;
import io.jofka.node.controller.runtime.IsrChanges;
import io.jofka.node.controller.runtime.NodeWatch;
import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.AlterIsr;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders.Election;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.IsrChange;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLimits;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PreferredLeaders;
import io.jofka.node.metadata.decide.MetadataMachine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Consumer;

/** The decisions of the production controller, including fencing, on a metadata log that never fails. */
final class IdealController extends ReplicaController {
    private static final long MS = ReplicaWorld.MS;

    private final MetadataMachine machine =
            new MetadataMachine(MetadataLimits.defaults(), new EffectiveConfigs(1, Map.of()), world.rules);
    private final NodeWatch watch = new NodeWatch(300 * MS);

    IdealController(ReplicaWorld world, int partitions) {
        super(world, partitions);
    }

    @Override
    void begin(int minIsr) {
        decide(new MetadataCommand.NameCluster("sim"));
        for (ReplicaNode node : world.nodes.values()) {
            decide(RegisterNode.of(image(), node.registration()));
            decide(new FenceNode(node.id, node.incarnation, false));
        }
        decide(topic(minIsr));
        watch();
        balance();
        world.nodes.values().forEach(node -> node.open(image()));
    }

    private <A> A decide(MetadataCommand<A> command) {
        Decision<A> decision = machine.decide(image(), command);
        if (!decision.records().isEmpty()) {
            ImageReplay replay = new ImageReplay(image());
            long index = image().index();
            for (MetadataRecord record : decision.records()) {
                replay.replay(record, ++index, 1);
            }
            commit(replay.image());
            world.nodes.values().forEach(this::sendImage);
        }
        return decision.response();
    }

    private void sendImage(ReplicaNode node) {
        MetadataImage next = image();
        world.send(ReplicaWorld.CONTROLLER, node.id, () -> node.learn(next));
    }

    @Override
    public <A> void order(MetadataCommand<A> command, Consumer<A> done) {
        done.accept(decide(command));
    }

    @Override
    void started(ReplicaNode node) {
        register(node, node.incarnation);
    }

    private void register(ReplicaNode node, UUID incarnation) {
        if (!node.isStarting(incarnation)) {
            return;
        }
        // created before sending: the disk may have been replaced when the message arrives
        NodeImage registration = node.registration();
        world.send(node.id, ReplicaWorld.CONTROLLER, () -> {
            if (incarnation.equals(node.incarnation)) {
                decide(RegisterNode.of(image(), registration));
                if (lost == node.id && node.isUp()) {
                    lost = 0;
                }
                MetadataImage with = image();
                world.send(ReplicaWorld.CONTROLLER, node.id, () -> {
                    if (node.isStarting(incarnation)) {
                        node.open(with);
                    }
                });
            }
        });
        world.after(60 * MS, node.id, () -> node.deliver(() -> register(node, incarnation)));
    }

    @Override
    void shuttingDown(ReplicaNode node) {
        UUID incarnation = node.incarnation;
        world.send(node.id, ReplicaWorld.CONTROLLER, () -> decide(new FenceNode(node.id, incarnation, true)));
    }

    @Override
    void opened(ReplicaBroker broker) {
        ReplicaNode node = broker.node();
        broker.every(50 * MS, () -> {
            if (!broker.isShuttingDown()) {
                long applied = broker.current().index();
                boolean ready = broker.isHealthy();
                world.send(node.id, ReplicaWorld.CONTROLLER, () -> {
                    watch.heard(node.id, broker.incarnation(), applied, ready, world.now);
                    if (applied < image().index()) {
                        sendImage(node);
                    }
                });
            }
        });
    }

    @Override
    MetadataImages.ControllerContact contact(ReplicaNode node) {
        return MetadataImages.ControllerContact.CURRENT;
    }

    @Override
    void propose(ReplicaBroker from, IsrChange change, IsrChanges.Rejection rejection) {
        boolean[] answered = new boolean[1];
        ReplicaNode node = from.node();
        AlterIsr command = new AlterIsr(node.id, from.incarnation(), List.of(change));
        world.send(node.id, ReplicaWorld.CONTROLLER, () -> {
            if (lost == node.id) {
                return;
            }
            Outcome<Integer> verdict = decide(command).getFirst();
            world.send(
                    ReplicaWorld.CONTROLLER,
                    node.id,
                    () -> from.schedule(0, () -> {
                        if (!answered[0] && verdict instanceof Outcome.Rejected<Integer> no) {
                            world.mark(Mark.ISR_CHANGE_REJECTED);
                            rejection.rejected(true, no.detail());
                        }
                        answered[0] = true;
                    }));
        });
        from.schedule(200 * MS, () -> {
            if (!answered[0]) {
                answered[0] = true;
                world.mark(Mark.ISR_CHANGE_UNDECIDED);
                rejection.rejected(false, "no answer");
            }
        });
    }

    private void watch() {
        for (FenceNode fence : watch.due(image(), world.now)) {
            if (!fence.fenced() || lost == 0 || lost == fence.id()) {
                if (fence.fenced()) {
                    world.mark(Mark.FENCED);
                }
                decide(fence);
            }
        }
        if (isGoneAndFenced(lost)) {
            lost = 0;
        }
        if (world.planted == ReplicaWorld.Planted.ELECTED_FROM_ANYWHERE) {
            decide(new ElectLeaders(Election.UNCLEAN, keys()));
        }
        world.after(30 * MS, this::watch);
    }

    private List<TopicPartition> keys() {
        List<TopicPartition> keys = new ArrayList<>();
        for (int p = 0; p < partitions; p++) {
            keys.add(new TopicPartition(TOPIC, p));
        }
        return keys;
    }

    private void balance() {
        List<TopicPartition> missing = PreferredLeaders.findImbalanced(image(), partitions);
        if (!missing.isEmpty()) {
            world.mark(Mark.PREFERRED_LEADER_RESTORED);
            decide(new ElectLeaders(Election.PREFERRED, missing));
        }
        world.after(400 * MS, this::balance);
    }
}
