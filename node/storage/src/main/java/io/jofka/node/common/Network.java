package io.jofka.node.common;

import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * Port to the other nodes of the cluster: one request, one response, both opaque bytes that only the two endpoints
 * understand. Carried by gRPC in production, and in a simulation by a queue that loses, delays and reorders.
 * Thread-safe.
 */
public interface Network {
    /** Each lane has a connection and limits of its own, so that its calls never wait for those of another. */
    enum Lane {
        /** Small messages that are answered at once. */
        CONTROL,
        /** Small messages whose response may be held back for long. */
        WAITING,
        /** Megabytes in a request or response; see docs/internals/decisions/0013-bulk-over-netty.md. */
        BULK
    }

    /**
     * Type of a request; a node has one handler for each. These are the platform's; features define their own.
     *
     * @param name sent with each request; at most 64 characters
     */
    record Call(String name, Lane lane) {
        /** A message of the Raft engine. */
        public static final Call RAFT = new Call("RAFT", Lane.CONTROL);
        /** Asks whether a voter has a history; sent by a node with an empty metadata directory. */
        public static final Call VOTER_HISTORY = new Call("STANDING", Lane.CONTROL);
        /** A metadata change, for the active controller. */
        public static final Call COMMAND = new Call("COMMAND", Lane.CONTROL);
        /** A heartbeat to the active controller, which answers with its view of the node. */
        public static final Call HEARTBEAT = new Call("HEARTBEAT", Lane.CONTROL);
        /** A follower fetches record batches from a leader. Responses can have megabytes. */
        public static final Call REPLICA = new Call("REPLICA", Lane.BULK);
        /** A replica fetches copies of its damaged batches. Responses can have megabytes. */
        public static final Call REPAIR = new Call("REPAIR", Lane.BULK);
        /** Asks a node for the damage in its replica of a partition, to look for more, or to give up lost records. */
        public static final Call DAMAGE = new Call("DAMAGE", Lane.CONTROL);
        /** Record batches forwarded to a leader by the node that received them. Requests can have megabytes. */
        public static final Call PRODUCE = new Call("PRODUCE", Lane.BULK);
        /** The same within a transaction. */
        public static final Call PRODUCE_IN_TRANSACTION = new Call("PRODUCE_IN_TRANSACTION", Lane.BULK);
        /** A fetch forwarded to a leader by the node that received it. Responses can have megabytes. */
        public static final Call FETCH = new Call("FETCH", Lane.BULK);
        /** Asks the leader of the metadata quorum for the state of its voters, or to hand over leadership. */
        public static final Call QUORUM = new Call("QUORUM", Lane.CONTROL);
        /** Looks up offsets, deletes records and describes replicas. */
        public static final Call LOOKUP = new Call("LOOKUP", Lane.CONTROL);
        /** Succeeds if a broker counts retention from the write of a record. Release 0.1.0 counts from its timestamp. */
        public static final Call AGES_BY_WRITE = new Call("AGES_BY_WRITE", Lane.CONTROL);
        /** Waits until a node has applied a change of the metadata. */
        public static final Call METADATA_APPLIED = new Call("METADATA_APPLIED", Lane.CONTROL);

        @Override
        public String toString() {
            return name;
        }
    }

    /**
     * Sends a request. The future fails only with {@link Unreachable}, {@link NoResponse} or {@link Rejected}, and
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
    abstract sealed class NetFailure extends RuntimeException permits Unreachable, NoResponse, Rejected {
        private static final long serialVersionUID = 1L;

        NetFailure(String message) {
            super(message, null, false, false);
        }
    }

    /** The node certainly did not receive the request: no address, no connection. */
    sealed class Unreachable extends NetFailure permits PortClosed {
        private static final long serialVersionUID = 1L;

        public Unreachable(String message) {
            super(message);
        }
    }

    /** The node's address refuses connections: its process has ended, or is about to. */
    final class PortClosed extends Unreachable {
        private static final long serialVersionUID = 1L;

        public PortClosed(String message) {
            super(message);
        }
    }

    /** The request may have been carried out: it timed out or the connection broke. */
    sealed class NoResponse extends NetFailure permits FailedHandshake {
        private static final long serialVersionUID = 1L;

        public NoResponse(String message) {
            super(message);
        }
    }

    /** The two nodes cannot set up TLS. */
    final class FailedHandshake extends NoResponse {
        private static final long serialVersionUID = 1L;

        public FailedHandshake(String node, @Nullable String cause) {
            super(node + " fails the TLS handshake: " + cause);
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
