package io.jofka.node.metadata.codec;

import io.jofka.node.common.ProtoIds;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.common.proto.PartitionKey;
import io.jofka.node.common.proto.Uuid;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.AddSessionKey;
import io.jofka.node.metadata.MetadataCommand.AlterConfigs;
import io.jofka.node.metadata.MetadataCommand.AlterIsr;
import io.jofka.node.metadata.MetadataCommand.AlterQuotas;
import io.jofka.node.metadata.MetadataCommand.AlterUsers;
import io.jofka.node.metadata.MetadataCommand.ConfigChange;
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
import io.jofka.node.metadata.MetadataCommand.NewTopic;
import io.jofka.node.metadata.MetadataCommand.RaiseMetadataLevel;
import io.jofka.node.metadata.MetadataCommand.RegisterNode;
import io.jofka.node.metadata.MetadataCommand.TakeProducerIds;
import io.jofka.node.metadata.MetadataCommand.TopicKey;
import io.jofka.node.metadata.MetadataCommand.UnregisterNode;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.UnreadableMetadata;
import io.jofka.node.metadata.proto.AlterConfigsMessage;
import io.jofka.node.metadata.proto.AlterIsrMessage;
import io.jofka.node.metadata.proto.CommandMessage;
import io.jofka.node.metadata.proto.ConfigChangeMessage;
import io.jofka.node.metadata.proto.ConfigOpMessage;
import io.jofka.node.metadata.proto.CreateTopicsMessage;
import io.jofka.node.metadata.proto.DeleteTopicsMessage;
import io.jofka.node.metadata.proto.ElectLeadersMessage;
import io.jofka.node.metadata.proto.GrowTopicsMessage;
import io.jofka.node.metadata.proto.GrowthMessage;
import io.jofka.node.metadata.proto.Ints;
import io.jofka.node.metadata.proto.IsrChangeMessage;
import io.jofka.node.metadata.proto.NewTopicMessage;
import io.jofka.node.metadata.proto.NodeStateMessage;
import io.jofka.node.metadata.proto.RegisterNodeMessage;
import io.jofka.node.metadata.proto.TakeProducerIdsMessage;
import io.jofka.node.metadata.proto.TopicKeyMessage;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;

/** Encodes commands for transfer between nodes (metadata_commands.proto). */
final class CommandCodec {
    private CommandCodec() {}

    static CommandMessage message(MetadataCommand<?> command) {
        CommandMessage.Builder message = CommandMessage.newBuilder();
        switch (command) {
            case CreateTopics c ->
                message.setCreateTopics(
                        CreateTopicsMessage.newBuilder().addAllTopics(each(c.topics(), CommandCodec::message)));
            case DeleteTopics c ->
                message.setDeleteTopics(
                        DeleteTopicsMessage.newBuilder().addAllTopics(each(c.topics(), CommandCodec::message)));
            case GrowTopics c -> {
                GrowTopicsMessage.Builder growths = GrowTopicsMessage.newBuilder();
                c.growths()
                        .forEach(g -> growths.addGrowths(GrowthMessage.newBuilder()
                                .setTopic(g.topic())
                                .setTotalPartitions(g.totalPartitions())
                                .addAllAssignment(each(g.assignment(), CommandCodec::ints))));
                message.setGrowTopics(growths);
            }
            case AlterConfigs c ->
                message.setAlterConfigs(
                        AlterConfigsMessage.newBuilder().addAllChanges(each(c.changes(), CommandCodec::message)));
            case RegisterNode c -> message.setRegisterNode(registration(c));
            case FenceNode c ->
                message.setFenceNode(NodeStateMessage.newBuilder()
                        .setId(c.id())
                        .setIncarnation(ProtoIds.uuid(c.incarnation()))
                        .setOn(c.fenced()));
            case DrainNode c ->
                message.setDrainNode(NodeStateMessage.newBuilder().setId(c.id()).setOn(c.draining()));
            case DecommissionNode c -> message.setDecommissionNode(c.id());
            case UnregisterNode c -> message.setUnregisterNode(c.id());
            case AlterIsr c -> message.setAlterIsr(message(c));
            case ElectLeaders c ->
                message.setElectLeaders(ElectLeadersMessage.newBuilder()
                        .setUnclean(c.kind() == ElectLeaders.Election.UNCLEAN)
                        .setDesignated(c.kind() == ElectLeaders.Election.DESIGNATED)
                        .addAllChosen(c.chosen())
                        .addAllPartitions(each(c.partitions(), ProtoIds::key)));
            case MoveReplicas c -> message.setMoveReplicas(MoveCodec.message(c));
            case MetadataCommand.PinPartitions c -> message.setPinPartitions(MoveCodec.message(c));
            case MetadataCommand.SetBalanceMode c -> message.setSetBalanceMode(c.mode());
            case TakeProducerIds c ->
                message.setTakeProducerIds(
                        TakeProducerIdsMessage.newBuilder().setNode(c.node()).setSize(c.size()));
            case AlterUsers c -> message.setAlterUsers(UserRecordCodec.message(c));
            case RaiseMetadataLevel c -> message.setRaiseMetadataLevel(c.level());
            case CreateAcls c -> message.setCreateAcls(AccessRecordCodec.messages(c.acls()));
            case DeleteAcls c -> message.setDeleteAcls(AccessRecordCodec.message(c));
            case AlterQuotas c -> message.setAlterQuotas(AccessRecordCodec.message(c));
            case AddSessionKey c -> message.setAddSessionKey(AccessRecordCodec.sessionKey(c.node(), c.key()));
            case MetadataCommand.CommitRemote c -> message.setCommitRemote(TableCodec.message(c));
            case MetadataCommand.ChangeTable c ->
                message.setChangeTable(TableCodec.message(c.table(), c.revision(), c.rows()));
            case MetadataCommand.Restore c -> message.setRestore(TableCodec.message(c));
            case MetadataCommand.AdoptLogs c ->
                message.getAdoptLogsBuilder()
                        .setNode(c.node())
                        .addAllLogs(c.logs().stream().map(ProtoIds::id).toList());
            case NameCluster c -> message.setNameCluster(c.clusterId());
        }
        return message.build();
    }

    private static NewTopicMessage message(NewTopic topic) {
        NewTopicMessage.Builder message = NewTopicMessage.newBuilder()
                .setName(topic.name())
                .setId(ProtoIds.uuid(topic.id()))
                .setPartitions(topic.partitions())
                .setReplicationFactor(topic.replicationFactor())
                .putAllConfigs(topic.configs());
        topic.assignment().forEach((partition, nodes) -> message.putAssignment(partition, ints(nodes)));
        return message.build();
    }

    private static TopicKeyMessage message(TopicKey key) {
        TopicKeyMessage.Builder message = TopicKeyMessage.newBuilder();
        key.name().ifPresent(message::setName);
        key.id().ifPresent(id -> message.setId(ProtoIds.uuid(id)));
        key.expectedChangedIndex().ifPresent(message::setExpectedChangedIndex);
        return message.build();
    }

    private static ConfigChangeMessage message(ConfigChange change) {
        ConfigChangeMessage.Builder message =
                ConfigChangeMessage.newBuilder().setTopic(change.topic()).setResource(change.resource());
        change.expectedChangedIndex().ifPresent(message::setExpectedChangedIndex);
        change.ops()
                .forEach(op -> message.addOps(ConfigOpMessage.newBuilder()
                        .setKind(op.kind().name())
                        .setKey(op.key())
                        .setValue(op.value())));
        return message.build();
    }

    private static AlterIsrMessage message(AlterIsr alter) {
        AlterIsrMessage.Builder message =
                AlterIsrMessage.newBuilder().setNode(alter.node()).setIncarnation(ProtoIds.uuid(alter.incarnation()));
        alter.changes().forEach(change -> {
            IsrChangeMessage.Builder one = IsrChangeMessage.newBuilder()
                    .setTopicId(ProtoIds.uuid(change.topicId()))
                    .setPartition(change.partition())
                    .setLeaderEpoch(change.leaderEpoch())
                    .setPartitionEpoch(change.partitionEpoch())
                    .addAllIsr(change.isr());
            change.joining().forEach((node, incarnation) -> one.putJoining(node, ProtoIds.uuid(incarnation)));
            message.addChanges(one);
        });
        return message.build();
    }

    /** Throws {@link UnreadableMetadata} on anything that this version does not understand. */
    static MetadataCommand<?> command(CommandMessage message) {
        return switch (message.getCommandCase()) {
            case CREATE_TOPICS ->
                new CreateTopics(each(message.getCreateTopics().getTopicsList(), CommandCodec::topic));
            case DELETE_TOPICS ->
                new DeleteTopics(each(message.getDeleteTopics().getTopicsList(), CommandCodec::topicKey));
            case GROW_TOPICS ->
                new GrowTopics(message.getGrowTopics().getGrowthsList().stream()
                        .map(g -> new MetadataCommand.PartitionIncrease(
                                g.getTopic(),
                                g.getTotalPartitions(),
                                g.getAssignmentList().stream()
                                        .map(Ints::getValuesList)
                                        .map(List::copyOf)
                                        .toList()))
                        .toList());
            case ALTER_CONFIGS ->
                new AlterConfigs(each(message.getAlterConfigs().getChangesList(), CommandCodec::change));
            case REGISTER_NODE -> {
                MetadataRecord record =
                        RecordCodec.record(message.getRegisterNode().getNode().toByteArray());
                if (record instanceof MetadataRecord.NodeRegistered registered) {
                    RegisterNodeMessage asked = message.getRegisterNode();
                    yield new RegisterNode(
                            registered.node(),
                            asked.hasFollows() ? Optional.of(ProtoIds.uuid(asked.getFollows())) : Optional.empty());
                }
                throw new UnreadableMetadata("A registration contains no node");
            }
            case FENCE_NODE ->
                new FenceNode(
                        message.getFenceNode().getId(),
                        ProtoIds.uuid(message.getFenceNode().getIncarnation()),
                        message.getFenceNode().getOn());
            case DRAIN_NODE ->
                new DrainNode(
                        message.getDrainNode().getId(), message.getDrainNode().getOn());
            case DECOMMISSION_NODE -> new DecommissionNode(message.getDecommissionNode());
            case UNREGISTER_NODE -> new UnregisterNode(message.getUnregisterNode());
            case ALTER_ISR -> alterIsr(message.getAlterIsr());
            case ELECT_LEADERS ->
                new ElectLeaders(
                        election(message.getElectLeaders()),
                        each(message.getElectLeaders().getPartitionsList(), CommandCodec::partition),
                        List.copyOf(message.getElectLeaders().getChosenList()));
            case MOVE_REPLICAS -> MoveCodec.command(message.getMoveReplicas());
            case PIN_PARTITIONS -> MoveCodec.command(message.getPinPartitions());
            case SET_BALANCE_MODE -> new MetadataCommand.SetBalanceMode(message.getSetBalanceMode());
            case TAKE_PRODUCER_IDS ->
                new TakeProducerIds(
                        message.getTakeProducerIds().getNode(),
                        message.getTakeProducerIds().getSize());
            case ALTER_USERS -> UserRecordCodec.command(message.getAlterUsers());
            case RAISE_METADATA_LEVEL -> new RaiseMetadataLevel(message.getRaiseMetadataLevel());
            case CREATE_ACLS -> AccessRecordCodec.creation(message.getCreateAcls());
            case DELETE_ACLS -> AccessRecordCodec.deletion(message.getDeleteAcls());
            case ALTER_QUOTAS -> AccessRecordCodec.quotas(message.getAlterQuotas());
            case ADD_SESSION_KEY -> AccessRecordCodec.sessionKey(message.getAddSessionKey());
            case COMMIT_REMOTE -> TableCodec.command(message.getCommitRemote());
            case CHANGE_TABLE -> TableCodec.command(message.getChangeTable());
            case RESTORE -> TableCodec.command(message.getRestore());
            case ADOPT_LOGS -> TableCodec.command(message.getAdoptLogs());
            case NAME_CLUSTER -> new NameCluster(message.getNameCluster());
            case REPAIR_NODE, COMMAND_NOT_SET ->
                throw new UnreadableMetadata("A command has a kind that this version does not support");
        };
    }

    private static ElectLeaders.Election election(ElectLeadersMessage message) {
        if (message.getUnclean()) {
            return ElectLeaders.Election.UNCLEAN;
        }
        return message.getDesignated() ? ElectLeaders.Election.DESIGNATED : ElectLeaders.Election.PREFERRED;
    }

    private static NewTopic topic(NewTopicMessage message) {
        Map<Integer, List<Integer>> assignment = new HashMap<>();
        message.getAssignmentMap()
                .forEach((partition, nodes) -> assignment.put(partition, List.copyOf(nodes.getValuesList())));
        return new NewTopic(
                message.getName(),
                ProtoIds.uuid(message.getId()),
                message.getPartitions(),
                message.getReplicationFactor(),
                Map.copyOf(assignment),
                Map.copyOf(message.getConfigsMap()));
    }

    private static TopicKey topicKey(TopicKeyMessage message) {
        return new TopicKey(
                message.hasName() ? Optional.of(message.getName()) : Optional.empty(),
                message.hasId() ? Optional.of(ProtoIds.uuid(message.getId())) : Optional.empty(),
                message.hasExpectedChangedIndex() ? Optional.of(message.getExpectedChangedIndex()) : Optional.empty());
    }

    private static ConfigChange change(ConfigChangeMessage message) {
        return new ConfigChange(
                message.getTopic(),
                message.getResource(),
                each(message.getOpsList(), CommandCodec::op),
                message.hasExpectedChangedIndex() ? Optional.of(message.getExpectedChangedIndex()) : Optional.empty());
    }

    private static MetadataCommand.ConfigOp op(ConfigOpMessage message) {
        for (MetadataCommand.ConfigOp.Kind kind : MetadataCommand.ConfigOp.Kind.values()) {
            if (kind.name().equals(message.getKind())) {
                return new MetadataCommand.ConfigOp(kind, message.getKey(), message.getValue());
            }
        }
        throw new UnreadableMetadata("A configuration change has an unknown kind");
    }

    private static AlterIsr alterIsr(AlterIsrMessage message) {
        return new AlterIsr(
                message.getNode(),
                ProtoIds.uuid(message.getIncarnation()),
                message.getChangesList().stream()
                        .map(change -> new MetadataCommand.IsrChange(
                                ProtoIds.uuid(change.getTopicId()),
                                requireNumber(change.getPartition()),
                                change.getLeaderEpoch(),
                                change.getPartitionEpoch(),
                                List.copyOf(change.getIsrList()),
                                incarnations(change.getJoiningMap())))
                        .toList());
    }

    private static Map<Integer, UUID> incarnations(Map<Integer, Uuid> messages) {
        Map<Integer, UUID> incarnations = new TreeMap<>();
        messages.forEach((node, incarnation) -> incarnations.put(node, ProtoIds.uuid(incarnation)));
        return incarnations;
    }

    static TopicPartition partition(PartitionKey key) {
        var _ = requireNumber(key.getPartition());
        return ProtoIds.partition(key);
    }

    private static int requireNumber(int partition) {
        if (partition < 0) {
            throw new UnreadableMetadata("A command names the partition " + partition);
        }
        return partition;
    }

    static Ints ints(List<Integer> values) {
        return Ints.newBuilder().addAllValues(values).build();
    }

    private static RegisterNodeMessage registration(RegisterNode command) {
        RegisterNodeMessage.Builder message = RegisterNodeMessage.newBuilder()
                .setNode(com.google.protobuf.ByteString.copyFrom(
                        RecordCodec.bytes(new MetadataRecord.NodeRegistered(command.node()))));
        command.previousIncarnation().ifPresent(incarnation -> message.setFollows(ProtoIds.uuid(incarnation)));
        return message.build();
    }

    private static <A, B> List<B> each(List<A> items, Function<A, B> convert) {
        return items.stream().map(convert).toList();
    }
}
