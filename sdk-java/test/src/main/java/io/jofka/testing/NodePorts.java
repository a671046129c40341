package io.jofka.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * The ports of a node that may be started again. They are below the range for outgoing connections, so they stay free while
 * the node is down. Whoever listens on the port before them owns them, which keeps the tests of other JVMs away.
 */
final class NodePorts implements AutoCloseable {
    private static final int FIRST = 10_000;
    private static final int BLOCKS = 1_990;
    /** The owner's port, REST, Kafka and two internal ports. */
    private static final int BLOCK = 5;

    /** Blocks are taken in turn, so that a client which a test has left running does not meet the node of a later test. */
    private static final AtomicInteger NEXT =
            new AtomicInteger(ThreadLocalRandom.current().nextInt(BLOCKS));

    private final ServerSocket owner;

    private NodePorts(ServerSocket owner) {
        this.owner = owner;
    }

    static NodePorts reserve() {
        for (int i = 0; i < BLOCKS; i++) {
            try {
                return reserve(FIRST + Math.floorMod(NEXT.getAndIncrement(), BLOCKS) * BLOCK);
            } catch (BindException taken) {
                // the next block may be free
            } catch (IOException e) {
                throw new UncheckedIOException("Cannot listen on the loopback interface: " + e, e);
            }
        }
        throw new IllegalStateException(
                "No " + BLOCK + " consecutive ports are free between " + FIRST + " and " + (FIRST + BLOCKS * BLOCK));
    }

    private static NodePorts reserve(int first) throws IOException {
        ServerSocket owner = listen(first);
        try {
            for (int port = first + 1; port < first + BLOCK; port++) {
                listen(port).close();
            }
            return new NodePorts(owner);
        } catch (IOException e) {
            owner.close();
            throw e;
        }
    }

    private static ServerSocket listen(int port) throws IOException {
        return new ServerSocket(port, 1, InetAddress.getLoopbackAddress());
    }

    int rest() {
        return owner.getLocalPort() + 1;
    }

    int kafka() {
        return owner.getLocalPort() + 2;
    }

    /** The node also uses the next port. */
    int peer() {
        return owner.getLocalPort() + 3;
    }

    @Override
    public void close() {
        try {
            owner.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
