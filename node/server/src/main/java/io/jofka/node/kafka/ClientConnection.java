package io.jofka.node.kafka;

import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/** The connection of a request, as seen by handlers. Thread-safe unless stated otherwise. */
public interface ClientConnection {
    /** Remote address and port. */
    String address();

    /** When the connection was opened, by this node's monotonic clock. */
    long openedNanos();

    /** Name of the listener that accepted the connection. */
    String listener();

    /** The login of this connection. Call only on the handler's own thread. */
    SaslExchange sasl();

    /** Checks the client's ACLs. Callable from any thread. */
    ClientAccess access();

    /** Enforces the quotas of the client. */
    ClientThrottle throttle();

    /** Logs the reason, and closes the connection once the responses to all requests so far are sent. */
    void endAfterResponses(String reason);

    /** Closes the connection. Produce requests with acks=0 have no other way to report an error. */
    void disconnect(String reason);

    /** Completes when the connection has ended, with true if the node is stopping. Dependent stages must not block. */
    CompletionStage<Boolean> closed();

    /** Runs a wait that a graceful shutdown may interrupt. Call only on the handler's own thread. */
    <T> T interruptibly(Supplier<T> wait);
}
