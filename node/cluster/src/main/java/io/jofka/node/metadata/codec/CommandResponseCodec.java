package io.jofka.node.metadata.codec;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.Outcome.Ok;
import io.jofka.node.common.ProtoIds;
import io.jofka.node.metadata.ControllerReply;
import io.jofka.node.metadata.MetadataCommand;
import io.jofka.node.metadata.MetadataCommand.CreatedTopic;
import io.jofka.node.metadata.MetadataCommand.RemovedTopic;
import io.jofka.node.metadata.UnreadableMetadata;
import io.jofka.node.metadata.proto.CreatedTopicMessage;
import io.jofka.node.metadata.proto.RefusedMessage;
import io.jofka.node.metadata.proto.SubmitResponse;
import io.jofka.node.metadata.proto.TopicKeyMessage;
import io.jofka.node.metadata.proto.VerdictMessage;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.UUID;
import java.util.function.Function;

/** Encodes the controller's answers for transfer between nodes (metadata_commands.proto). */
public final class CommandResponseCodec {
    private CommandResponseCodec() {}

    /** @param response to the command: an {@link Outcome} or a list of them */
    public static byte[] done(long index, Object response) {
        SubmitResponse.Builder message = SubmitResponse.newBuilder().setIndex(index);
        if (response instanceof List<?> verdicts) {
            verdicts.forEach(verdict -> message.addVerdicts(verdict((Outcome<?>) verdict)));
        } else {
            message.addVerdicts(verdict((Outcome<?>) response));
        }
        return message.build().toByteArray();
    }

    public static byte[] failed(Fault fault, String detail) {
        return SubmitResponse.newBuilder()
                .setIndex(-1)
                .setFailed(rejected(fault, detail, ""))
                .build()
                .toByteArray();
    }

    private static VerdictMessage verdict(Outcome<?> verdict) {
        return switch (verdict) {
            case Outcome.Rejected<?> no ->
                VerdictMessage.newBuilder()
                        .setRefused(rejected(no.fault(), no.detail(), no.pointer()))
                        .build();
            case Ok<?>(Object value) -> value(value);
        };
    }

    private static VerdictMessage value(Object value) {
        VerdictMessage.Builder message = VerdictMessage.newBuilder();
        switch (value) {
            case CreatedTopic made ->
                message.setCreated(CreatedTopicMessage.newBuilder()
                        .setName(made.name())
                        .setId(ProtoIds.uuid(made.id()))
                        .setPartitions(made.partitions())
                        .setReplicationFactor(made.replicationFactor())
                        .putAllConfigs(made.configs()));
            case RemovedTopic gone ->
                message.setRemoved(
                        TopicKeyMessage.newBuilder().setName(gone.name()).setId(ProtoIds.uuid(gone.id())));
            case Integer number -> message.setNumber(number);
            case Long number -> message.setNumber(number);
            case OptionalInt number -> message.setNumber(number.orElse(-1));
            case String text -> message.setText(text);
            case MetadataCommand.DeletedAcls deleted -> message.setAcls(AccessRecordCodec.messages(deleted.acls()));
            case List<?> nodes ->
                message.setNodes(CommandCodec.ints(
                        nodes.stream().map(Integer.class::cast).toList()));
            default -> throw new IllegalArgumentException("unsupported result type: " + value.getClass());
        }
        return message.build();
    }

    private static RefusedMessage rejected(Fault fault, String detail, String pointer) {
        return RefusedMessage.newBuilder()
                .setFault(fault.name())
                .setDetail(detail)
                .setPointer(pointer)
                .build();
    }

    /** Decodes the answer to this command. Throws {@link UnreadableMetadata} on invalid data. */
    @SuppressWarnings("unchecked") // each case returns the answer type of its command
    public static <A> ControllerReply<A> parse(MetadataCommand<A> command, byte[] bytes) {
        SubmitResponse message;
        try {
            message = SubmitResponse.parseFrom(bytes);
        } catch (InvalidProtocolBufferException e) {
            throw new UnreadableMetadata("An answer of " + bytes.length + " bytes cannot be parsed", e);
        }
        if (message.hasFailed()) {
            return new ControllerReply.Failed<>(
                    fault(message.getFailed()), message.getFailed().getDetail());
        }
        Object response = switch (command) {
            case MetadataCommand.CreateTopics c -> each(message, c.topics().size(), CommandResponseCodec::created);
            case MetadataCommand.DeleteTopics c -> each(message, c.topics().size(), CommandResponseCodec::removed);
            case MetadataCommand.GrowTopics c -> each(message, c.growths().size(), CommandResponseCodec::integer);
            case MetadataCommand.AlterConfigs c -> each(message, c.changes().size(), VerdictMessage::getText);
            case MetadataCommand.AlterUsers c -> each(message, c.changes().size(), VerdictMessage::getText);
            case MetadataCommand.CreateAcls c -> each(message, c.acls().size(), CommandResponseCodec::integer);
            case MetadataCommand.DeleteAcls c ->
                each(
                        message,
                        c.filters().size(),
                        verdict -> new MetadataCommand.DeletedAcls(AccessRecordCodec.acls(verdict.getAcls())));
            case MetadataCommand.AlterQuotas c -> each(message, c.changes().size(), CommandResponseCodec::integer);
            case MetadataCommand.CommitRemote c -> each(message, c.commits().size(), VerdictMessage::getNumber);
            case MetadataCommand.AlterIsr c -> each(message, c.changes().size(), CommandResponseCodec::integer);
            case MetadataCommand.ElectLeaders c -> each(message, c.partitions().size(), CommandResponseCodec::integer);
            case MetadataCommand.MoveReplicas c ->
                each(message, c.moves().size(), v -> List.copyOf(v.getNodes().getValuesList()));
            case MetadataCommand.RegisterNode _,
                    MetadataCommand.FenceNode _,
                    MetadataCommand.DrainNode _,
                    MetadataCommand.DecommissionNode _,
                    MetadataCommand.UnregisterNode _ -> only(message, v -> OptionalInt.of(integer(v)));
            case MetadataCommand.RaiseMetadataLevel _, MetadataCommand.AddSessionKey _ ->
                only(message, CommandResponseCodec::integer);
            case MetadataCommand.TakeProducerIds _,
                    MetadataCommand.Restore _,
                    MetadataCommand.AdoptLogs _,
                    MetadataCommand.ChangeTable _ -> only(message, VerdictMessage::getNumber);
            case MetadataCommand.NameCluster _, MetadataCommand.PinPartitions _, MetadataCommand.SetBalanceMode _ ->
                only(message, VerdictMessage::getText);
        };
        return new ControllerReply.Done<>(message.getIndex(), (A) response);
    }

    private static <V> List<Outcome<V>> each(SubmitResponse message, int count, Function<VerdictMessage, V> value) {
        if (message.getVerdictsCount() != count) {
            throw new UnreadableMetadata(message.getVerdictsCount() + " verdicts for " + count + " items");
        }
        return message.getVerdictsList().stream()
                .map(verdict -> verdict(verdict, value))
                .toList();
    }

    private static <V> Outcome<V> only(SubmitResponse message, Function<VerdictMessage, V> value) {
        return each(message, 1, value).getFirst();
    }

    private static <V> Outcome<V> verdict(VerdictMessage message, Function<VerdictMessage, V> value) {
        if (message.hasRefused()) {
            RefusedMessage no = message.getRefused();
            return Outcome.rejected(fault(no), no.getDetail(), no.getPointer());
        }
        return new Ok<>(value.apply(message));
    }

    private static Fault fault(RefusedMessage rejected) {
        return Fault.named(rejected.getFault()).orElse(Fault.INTERNAL);
    }

    private static int integer(VerdictMessage message) {
        return (int) message.getNumber();
    }

    private static CreatedTopic created(VerdictMessage message) {
        CreatedTopicMessage made = message.getCreated();
        return new CreatedTopic(
                made.getName(),
                ProtoIds.uuid(made.getId()),
                made.getPartitions(),
                made.getReplicationFactor(),
                Map.copyOf(made.getConfigsMap()));
    }

    private static RemovedTopic removed(VerdictMessage message) {
        UUID id = ProtoIds.uuid(message.getRemoved().getId());
        return new RemovedTopic(message.getRemoved().getName(), id);
    }
}
