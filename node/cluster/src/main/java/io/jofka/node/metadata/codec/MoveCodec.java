package io.jofka.node.metadata.codec;

import io.jofka.node.common.ProtoIds;
import io.jofka.node.metadata.MetadataCommand.Move;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas;
import io.jofka.node.metadata.MetadataCommand.MoveReplicas.Origin;
import io.jofka.node.metadata.MetadataCommand.PinPartitions;
import io.jofka.node.metadata.proto.MoveMessage;
import io.jofka.node.metadata.proto.MoveReplicasMessage;
import io.jofka.node.metadata.proto.PinPartitionsMessage;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** Encodes the commands that move and pin partitions. */
final class MoveCodec {
    private MoveCodec() {}

    static MoveReplicasMessage message(MoveReplicas command) {
        MoveReplicasMessage.Builder message = MoveReplicasMessage.newBuilder()
                .setPlanned(command.origin() == Origin.PLANNED)
                .setAutomatic(command.origin() == Origin.AUTOMATIC);
        for (Move move : command.moves()) {
            MoveMessage.Builder one = message.addMovesBuilder()
                    .setKey(ProtoIds.key(move.partition()))
                    .setPartitionEpoch(move.partitionEpoch());
            move.target().ifPresent(target -> one.getTargetBuilder().addAllValues(target));
        }
        return message.build();
    }

    static PinPartitionsMessage message(PinPartitions command) {
        return PinPartitionsMessage.newBuilder()
                .setTopic(command.topic())
                .setPartition(command.partition().orElse(-1))
                .setPinned(command.pinned())
                .build();
    }

    static MoveReplicas command(MoveReplicasMessage message) {
        return new MoveReplicas(
                message.getMovesList().stream().map(MoveCodec::move).toList(),
                message.getAutomatic() ? Origin.AUTOMATIC : message.getPlanned() ? Origin.PLANNED : Origin.MANUAL);
    }

    static PinPartitions command(PinPartitionsMessage message) {
        return new PinPartitions(
                message.getTopic(),
                message.getPartition() < 0 ? OptionalInt.empty() : OptionalInt.of(message.getPartition()),
                message.getPinned());
    }

    private static Move move(MoveMessage move) {
        return new Move(
                CommandCodec.partition(move.getKey()),
                move.hasTarget() ? Optional.of(List.copyOf(move.getTarget().getValuesList())) : Optional.empty(),
                move.getPartitionEpoch());
    }
}
