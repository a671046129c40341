package io.jofka.node.settings;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.channels.ServerSocketChannel;
import java.util.Optional;

/**
 * On most machines, {@code localhost} is both 127.0.0.1 and ::1, and some clients try only one of them. So a listener
 * on the first also listens on the second. Its clients count as coming from 127.0.0.1 on both, so that an ACL or a
 * trusted proxy with that address does not depend on their choice.
 */
public final class Loopback {
    public static final String IPV4 = "127.0.0.1";

    /** The name of the web server's listener on ::1. */
    public static final String SECOND_LISTENER = "second-loopback";

    private static final System.Logger LOGGER = System.getLogger(Loopback.class.getName());

    private Loopback() {}

    /** The further address for a listener; empty if it needs none, the machine lacks it, or its port is taken. */
    public static Optional<InetSocketAddress> second(String host, int port) {
        InetAddress bound = new InetSocketAddress(host, port).getAddress();
        InetSocketAddress second = new InetSocketAddress(InetAddress.ofLiteral("::1"), port);
        try {
            if (bound == null
                    || !bound.getHostAddress().equals(IPV4)
                    || NetworkInterface.getByInetAddress(second.getAddress()) == null) {
                return Optional.empty();
            }
            try (ServerSocketChannel probe = ServerSocketChannel.open()) {
                probe.bind(second);
            }
            return Optional.of(second);
        } catch (IOException e) {
            LOGGER.log(
                    System.Logger.Level.WARNING,
                    "Cannot listen on [::1]:" + port + " (" + e.getMessage() + "), so clients must use " + IPV4
                            + " instead of localhost");
            return Optional.empty();
        }
    }
}
