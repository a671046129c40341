package io.jofka.node.peer;

/** Where a node listens for other nodes. */
public record PeerAddress(String host, int port, int bulkPort) {}
