package io.jofka.node.lab;

import io.jofka.node.common.Network;
import io.jofka.node.lab.proto.LabRequest;
import io.jofka.node.lab.proto.LabResponse;
import io.jofka.node.peer.FaultyNetwork;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Sends lab requests to nodes, including this one, by calls that faults of the lab do not affect. Thread-safe; blocks.
 *
 * @param members ids of all registered nodes
 */
record LabPeers(int self, LocalLab local, Supplier<List<Integer>> members, Network net) {
    /** The reply of a node to a request. */
    sealed interface Reply {
        /** The node answered, but may have rejected the request. */
        record Answered(LabResponse report) implements Reply {}

        /**
         * The node did not answer.
         *
         * @param why the end of a sentence that begins with the node
         * @param gone whether the process is not running, and therefore has no active faults
         */
        record Silent(String why, boolean gone) implements Reply {}

        /** The node's lab is disabled. */
        record Off() implements Reply {}
    }

    boolean isKnown(int node) {
        return node == self || members.get().contains(node);
    }

    /** Sends the request only to a node that answers: a suspended process would carry it out when it resumes. */
    Reply send(int node, LabRequest request, int timeoutMs) {
        Reply status = begin(node, LabWire.REPORT, timeoutMs).join();
        return status instanceof Reply.Answered
                ? begin(node, request, timeoutMs).join()
                : status;
    }

    /** Asks all nodes at the same time; returns the replies in the order of their ids. */
    Map<Integer, Reply> sendToAll(LabRequest request, Predicate<Integer> recipients, int timeoutMs) {
        List<Integer> nodes = members.get().stream().filter(recipients).sorted().toList();
        Map<Integer, CompletableFuture<Reply>> pending = new LinkedHashMap<>();
        nodes.forEach(node -> pending.put(node, begin(node, request, timeoutMs)));
        Map<Integer, Reply> replies = new LinkedHashMap<>();
        pending.forEach((node, reply) -> replies.put(node, reply.join()));
        return replies;
    }

    Map<Integer, Reply> sendTo(LabRequest request, Set<Integer> recipients, int timeoutMs) {
        return sendToAll(request, recipients::contains, timeoutMs);
    }

    private CompletableFuture<Reply> begin(int node, LabRequest request, int timeoutMs) {
        if (node == self) {
            return CompletableFuture.completedFuture(new Reply.Answered(local.execute(request)));
        }
        return net.call(node, FaultyNetwork.LAB, request.toByteArray(), timeoutMs)
                .handle((bytes, failure) -> {
                    if (failure != null) {
                        return silent(failure);
                    }
                    return LabWire.report(bytes)
                            .<Reply>map(Reply.Answered::new)
                            .orElseGet(() -> new Reply.Silent("sent a response that cannot be read", false));
                });
    }

    private static Reply silent(Throwable failure) {
        return switch (failure) {
            case Network.Rejected _ -> new Reply.Off();
            case Network.PortClosed _ -> new Reply.Silent("is not running; use 'restart' to start it", true);
            case Network.Unreachable _ -> new Reply.Silent("cannot be reached", false);
            default -> new Reply.Silent("is not responding; if it is paused, use 'resume'", false);
        };
    }
}
