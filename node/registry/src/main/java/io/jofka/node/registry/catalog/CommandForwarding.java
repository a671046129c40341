package io.jofka.node.registry.catalog;

import com.google.protobuf.InvalidProtocolBufferException;
import io.jofka.node.common.Network;
import io.jofka.node.registry.machine.RegistryMachine;
import io.jofka.node.registry.proto.RegistryCommand;
import io.jofka.node.registry.proto.RegistryReply;
import io.jofka.node.server.Platform;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.function.Supplier;

/**
 * Sends commands to the {@link BatchCommitter} on the node of the active controller, so that nodes do not compete for the
 * table's revision. Thread-safe.
 */
public record CommandForwarding(Platform platform, BatchCommitter committer) {
    private static final Network.Call CALL = new Network.Call("REGISTRY", Network.Lane.BULK);
    private static final int TIMEOUT_MS = 5_000;
    private static final int APPLY_MS = 1_000;

    /** Answers the commands of other nodes. */
    public static void serve(Network net, Supplier<BatchCommitter> committer) {
        net.serve(CALL, (from, request) -> {
            try {
                return committer
                        .get()
                        .submit(from, RegistryCommand.parseFrom(request))
                        .thenApply(RegistryReply::toByteArray);
            } catch (InvalidProtocolBufferException e) {
                throw new Network.Rejected("unreadable command");
            }
        });
    }

    /** Blocks until there is a reply. */
    RegistryReply send(RegistryCommand change) {
        RegistryCommand command = change.toBuilder().setTimeoutMs(TIMEOUT_MS).build();
        int leader = platform.metadata().quorum().raftSummary().leader();
        Optional<RegistryReply> reply =
                leader < 0 || leader == platform.nodeId() ? Optional.empty() : forward(leader, command);
        return reply.orElseGet(
                () -> committer.submit(platform.nodeId(), command).join());
    }

    /** Empty if the other node has certainly done nothing. */
    private Optional<RegistryReply> forward(int leader, RegistryCommand command) {
        try {
            RegistryReply reply = RegistryReply.parseFrom(platform.net()
                    .call(leader, CALL, command.toByteArray(), 2 * TIMEOUT_MS)
                    .join());
            boolean _ = platform.images().await(reply.getIndex(), APPLY_MS);
            return Optional.of(reply);
        } catch (CompletionException | InvalidProtocolBufferException e) {
            if (e.getCause() instanceof Network.Unreachable || e.getCause() instanceof Network.Rejected) {
                return Optional.empty();
            }
        } catch (InterruptedException stopping) {
            Thread.currentThread().interrupt();
        }
        return Optional.of(RegistryMachine.reply(RegistryReply.Status.UNKNOWN));
    }
}
