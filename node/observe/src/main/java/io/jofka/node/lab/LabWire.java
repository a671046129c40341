package io.jofka.node.lab;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.lab.InjectedFault.Kind;
import io.jofka.node.lab.InjectedFault.Scope;
import io.jofka.node.lab.proto.ActiveFault;
import io.jofka.node.lab.proto.LabRequest;
import io.jofka.node.lab.proto.LabResponse;
import io.jofka.node.lab.proto.StartFaults;
import io.jofka.node.lab.proto.StopFaults;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Converts the values of the lab to and from the messages between nodes. */
final class LabWire {
    private LabWire() {}

    static final LabRequest REPORT = LabRequest.newBuilder().setTell(true).build();
    static final LabRequest KILL = LabRequest.newBuilder().setKill(true).build();
    static final LabRequest FLIP_BIT = LabRequest.newBuilder().setFlipBit(true).build();

    static LabRequest begin(List<InjectedFault> faults, long ttlMs) {
        return LabRequest.newBuilder()
                .setBegin(StartFaults.newBuilder()
                        .addAllWhat(
                                faults.stream().map(fault -> of(fault, ttlMs)).toList())
                        .setTtlMs(ttlMs))
                .build();
    }

    static LabRequest end(Scope scope) {
        return LabRequest.newBuilder()
                .setEnd(StopFaults.newBuilder()
                        .setKind(scope.kind().map(Kind::name).orElse(""))
                        .setNode(scope.node())
                        .setTo(scope.to()))
                .build();
    }

    static LabRequest pause(long ttlMs) {
        return LabRequest.newBuilder().setPauseMs(ttlMs).build();
    }

    static Scope scope(StopFaults end) {
        return new Scope(kind(end.getKind()), end.getNode(), end.getTo());
    }

    static ActiveFault of(InjectedFault fault, long leftMs) {
        return ActiveFault.newBuilder()
                .setKind(fault.kind().name())
                .setNode(fault.node())
                .setTo(fault.to())
                .setDelayMs(fault.delayMs())
                .setLossPercent(fault.lossPercent())
                .setLeftMs(leftMs)
                .build();
    }

    /** Empty for a type that this version does not know. */
    static Optional<InjectedFault> of(ActiveFault fault) {
        return kind(fault.getKind())
                .map(kind -> new InjectedFault(
                        kind, fault.getNode(), fault.getTo(), fault.getDelayMs(), fault.getLossPercent()));
    }

    private static Optional<Kind> kind(String name) {
        return Stream.of(Kind.values()).filter(kind -> kind.name().equals(name)).findFirst();
    }

    static Optional<LabResponse> report(byte[] bytes) {
        try {
            return Optional.of(LabResponse.parseFrom(bytes));
        } catch (InvalidProtocolBufferException e) {
            return Optional.empty();
        }
    }
}
