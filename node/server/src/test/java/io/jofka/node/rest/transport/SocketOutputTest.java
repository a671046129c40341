package io.jofka.node.rest.transport;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.SystemClock;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.Channels;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class SocketOutputTest {
    private static final int LARGER_THAN_SOCKET_BUFFERS = 16 << 20;

    @Test
    void sendsExactlyTheGivenPartOfAnArray() throws IOException {
        byte[] source = new byte[LARGER_THAN_SOCKET_BUFFERS];
        new Random(1).nextBytes(source);
        try (ServerSocketChannel server = ServerSocketChannel.open()) {
            server.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            try (SocketChannel client = SocketChannel.open(server.getLocalAddress());
                    SocketChannel accepted = server.accept()) {
                CompletableFuture<byte[]> received = new CompletableFuture<>();
                Thread.startVirtualThread(() -> receive(client, received));

                new SocketOutput(new WatchedConnection(accepted, new SystemClock()))
                        .write(source, 3, source.length - 5);
                accepted.shutdownOutput();

                assertThat(Arrays.equals(received.join(), Arrays.copyOfRange(source, 3, source.length - 2)), is(true));
            }
        }
    }

    private static void receive(SocketChannel from, CompletableFuture<byte[]> received) {
        try {
            received.complete(Channels.newInputStream(from).readAllBytes());
        } catch (IOException e) {
            received.completeExceptionally(e);
        }
    }
}
