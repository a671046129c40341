package io.jofka.node.common;

import java.util.concurrent.CompletableFuture;

/**
 * Port to the other nodes of the cluster: one request, one response, both opaque bytes that only the two endpoints
 * understand. Carried by gRPC in production, and in a simulation by a queue that loses, delays and reorders.
 * Thread-safe.
 */
public interface Network {
    /** Type of a request; a node has one handler for each. */
    enum Call {
        /** A message of the Raft engine. */
        RAFT,
        /** Asks whether a voter has a history; sent by a node with an empty metadata directory. */
        STANDING,
        /** A metadata change, for the active controller. */
        COMMAND,
        /** A heartbeat to the active controller, which answers with its view of the node. */
        HEARTBEAT,
        /** A follower fetches record batches from a leader. Responses can have megabytes. */
        REPLICA,
        /** A replica fetches copies of its damaged batches. Responses can have megabytes. */
        REPAIR,
        /** Asks a node for the damage in its replica of a partition, to look for more, or to give up lost records. */
        DAMAGE,
        /** Record batches forwarded to a leader by the node that received them. Requests can have megabytes. */
        PRODUCE,
        /** The same within a transaction. */
        PRODUCE_IN_TRANSACTION,
        /** A fetch forwarded to a leader by the node that received it. Responses can have megabytes. */
        FETCH,
        /** Asks the leader of the metadata quorum for the state of its voters, or to hand over leadership. */
        QUORUM,
        /** Looks up offsets, deletes records and describes replicas. */
        LOOKUP,
        /** A request for the coordinator of a group. The response may take long. */
        GROUP,
        /** Asks a transaction's coordinator about a partition, or writes a marker to the leader of a partition. */
        TRANSACTION,
        /** Fault injection, where it is allowed. */
        LAB,
        /** Live events of a node, for monitoring the cluster. The response is held back until there are some. */
        LIVE,
        /** Lists the demo loads that run on a node, or stops one of them. */
        DEMO,
        /** Lists the last requests that a node denied. */
        DENIALS,
        /** Waits until a node has applied a change of the metadata. */
        METADATA_APPLIED,
        /** Asks a node for the members of stream-processing applications that are connected to it, and for their rows. */
        STREAMS
    }

    /**
     * Sends a request. The future fails only with {@link Unreachable}, {@link Unanswered} or {@link Rejected}, and
     * always completes soon after {@code timeoutMs}, 1 to 120,000.
     */
    CompletableFuture<byte[]> call(int node, Call call, byte[] request, int timeoutMs);

    /** Sets the handler of a request type; once for each type, before the node is opened. */
    void serve(Call call, Handler handler);

    /**
     * Answers requests of one type. Called on a virtual thread, which it may block; a failed future becomes {@link
     * Rejected}.
     */
    @FunctionalInterface
    interface Handler {
        CompletableFuture<byte[]> handle(int from, byte[] request);
    }

    /** Why there is no response. */
    abstract sealed class NetFailure extends RuntimeException permits Unreachable, Unanswered, Rejected {
        private static final long serialVersionUID = 1L;

        NetFailure(String message) {
            super(message, null, false, false);
        }
    }

    /** The node certainly did not receive the request: no address, no connection. */
    sealed class Unreachable extends NetFailure permits Refused {
        private static final long serialVersionUID = 1L;

        public Unreachable(String message) {
            super(message);
        }
    }

    /** The node's address refuses connections: its process has ended, or is about to. */
    final class Refused extends Unreachable {
        private static final long serialVersionUID = 1L;

        public Refused(String message) {
            super(message);
        }
    }

    /** The request may have been carried out: it timed out or the connection broke. */
    final class Unanswered extends NetFailure {
        private static final long serialVersionUID = 1L;

        public Unanswered(String message) {
            super(message);
        }
    }

    /** The node rejected the request: another cluster, no handler, overload, or an unreadable request. */
    final class Rejected extends NetFailure {
        private static final long serialVersionUID = 1L;

        public Rejected(String message) {
            super(message);
        }
    }
}
