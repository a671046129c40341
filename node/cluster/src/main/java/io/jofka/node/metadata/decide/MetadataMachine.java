package io.jofka.node.metadata.decide;

import io.jofka.node.metadata.Decision;
import io.jofka.node.metadata.EffectiveConfigs;
import io.jofka.node.metadata.FeatureRules;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.AddSessionKey;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.AlterIsr;
import io.jofka.node.metadata.MetadataCommand.AlterQuotas;
import io.jofka.node.metadata.MetadataCommand.AlterUsers;
import io.jofka.node.metadata.MetadataCommand.CreateAcls;
import io.jofka.node.metadata.MetadataCommand.CreateTopics;
import io.jofka.node.metadata.MetadataCommand.DecommissionNode;
import io.jofka.node.metadata.MetadataCommand.DeleteAcls;
import io.jofka.node.metadata.MetadataCommand.DeleteTopics;
import io.jofka.node.metadata.MetadataCommand.DrainNode;
import io.jofka.node.metadata.MetadataCommand.ElectLeaders;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataCommand.GrowTopics;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataCommand.NameCluster;
import io.jofka.node.metadata.MetadataCommand.RaiseMetadataLevel;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.MetadataCommand.TakeProducerIds;
import io.jofka.node.metadata.MetadataCommand.UnregisterNode;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataLevel;
import io.jofka.node.metadata.MetadataLimits;
import java.util.List;

/**
 * Decides commands on an image: checks them and determines the records that carry them out. Changes nothing itself;
 * only the replay of the records does ({@code ImageReplay}), in the same way on every node. Pure and stateless,
 * thread-safe.
 */
public final class MetadataMachine {
    private final TopicDecisions topics;
    private final ConfigDecisions configs;
    private final TableDecisions tables;
    private final NodeDecisions nodes;
    private final ReplicaDecisions replicas;
    private final UserDecisions users = new UserDecisions();
    private final AccessDecisions access = new AccessDecisions();

    /** @param defaults provides the values that a command leaves to the default */
    public MetadataMachine(MetadataLimits limits, EffectiveConfigs defaults, List<FeatureRules> features) {
        this.configs = new ConfigDecisions(limits, defaults.with(features), List.copyOf(features));
        this.topics = new TopicDecisions(
                limits, new PartitionDecisions(limits, defaults), configs, defaults.deletionRejection());
        this.tables = new TableDecisions(limits, configs.features());
        this.nodes = new NodeDecisions(limits);
        this.replicas = new ReplicaDecisions(limits);
    }

    /**
     * Returns the records that carry out a command, all or none, and its answer.
     *
     * @throws IllegalStateException if the machine lacks the rules of a feature that the command or the image needs
     */
    @SuppressWarnings("unchecked") // each case returns the answer type of its command
    public <A> Decision<A> decide(MetadataImage image, MetadataCommand<A> command) {
        tables.requireRules(image, command);
        Decision<?> decision = switch (command) {
            case CreateTopics create -> topics.create(image, create);
            case DeleteTopics delete -> topics.delete(image, delete);
            case GrowTopics grow -> topics.grow(image, grow);
            case AlterConfigs alter -> configs.alter(image, alter);
            case RegisterNode register -> nodes.register(image, register);
            case FenceNode fence -> nodes.fence(image, fence);
            case DrainNode drain -> nodes.drain(image, drain);
            case DecommissionNode decommission -> nodes.decommission(image, decommission);
            case UnregisterNode unregister -> nodes.unregister(image, unregister);
            case AlterIsr alter -> replicas.alterIsr(image, alter);
            case ElectLeaders elect ->
                ReplicaDecisions.aboveLinkEpochs(image, configs.defaults(), replicas.elect(image, elect));
            case MoveReplicas move -> replicas.move(image, move);
            case MetadataCommand.PinPartitions pin -> BalanceDecisions.pin(image, pin);
            case MetadataCommand.SetBalanceMode set -> BalanceDecisions.setMode(set);
            case TakeProducerIds take -> nodes.takeProducerIds(image, take);
            case AlterUsers alter -> users.alter(image, alter);
            case CreateAcls create -> access.create(image, create);
            case DeleteAcls delete -> access.delete(image, delete);
            case AlterQuotas alter -> access.alter(image, alter);
            case AddSessionKey add -> access.add(image, add);
            case RaiseMetadataLevel raise -> MetadataLevel.raise(image, raise);
            case MetadataCommand.ChangeTable change -> tables.change(image, change);
            case MetadataCommand.CommitRemote _, MetadataCommand.Restore _ ->
                configs.ask(feature -> feature.decide(image, configs.limits(), command))
                        .orElseThrow(
                                () -> new IllegalStateException("No feature of this controller decides " + command));
            case MetadataCommand.AdoptLogs adopt -> LogAdoption.decide(image, adopt);
            case NameCluster name -> nodes.nameCluster(image, name);
        };
        return configs.minInSync().afterMoves(image, (Decision<A>) decision);
    }
}
