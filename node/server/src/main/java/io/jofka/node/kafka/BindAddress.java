package io.jofka.node.kafka;

/**
 * Where a listener accepts connections. Clients that connect to it get the addresses that nodes have registered under
 * its name.
 *
 * @param listener name of the listener in a node's endpoints
 * @param host address to bind, for example 127.0.0.1
 * @param port 0 to 65,535; 0 lets the system choose
 */
public record BindAddress(String listener, String host, int port, ListenerProtocol protocol) {
    /** Without encryption and authentication. */
    public BindAddress(String listener, String host, int port) {
        this(listener, host, port, ListenerProtocol.PLAINTEXT);
    }
}
