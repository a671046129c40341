package io.jofka.node.boot;

import java.io.IOException;
import java.net.BindException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Checks and interprets the addresses that listeners bind to and advertise. */
final class ListenAddress {
    private static final Pattern HOST = Pattern.compile("\\[?[0-9a-fA-F]*:[0-9a-fA-F:.]+(%\\w+)?]?|[^:/@,\\s\\[\\]]+");

    private ListenAddress() {}

    /** Whether the address stands for all interfaces; no client can connect to it. */
    static boolean isWildcard(String address) {
        return switch (address.toLowerCase(Locale.ROOT)) {
            case "0.0.0.0", "::", "[::]", "0", "0:0:0:0:0:0:0:0" -> true;
            default -> false;
        };
    }

    static boolean isLoopback(String address) {
        String name = address.toLowerCase(Locale.ROOT);
        return name.equals("localhost") || name.startsWith("127.") || name.equals("::1") || name.equals("[::1]");
    }

    /** The advertised host: the configured one, the bound one or, for all interfaces, that of this machine. */
    static String advertised(String configured, String bound, ThisMachine machine) {
        if (!configured.isEmpty()) {
            return configured;
        }
        return isWildcard(bound) ? machine.host() : bound;
    }

    /** Why a host cannot be advertised. */
    static Optional<String> advertisedFault(String host) {
        if (isWildcard(host)) {
            return Optional.of("cannot be advertised: it stands for all interfaces. Set the host name of this node");
        }
        return HOST.matcher(host).matches()
                ? Optional.empty()
                : Optional.of("must be a host name or an IP address, without a port");
    }

    /** Fails the start early if the REST port cannot be opened. */
    static void requireFree(String address, int port) {
        InetSocketAddress socketAddress = new InetSocketAddress(address, port);
        if (socketAddress.isUnresolved()) {
            throw new StartFailure("server.address=" + address + " cannot be resolved.", null);
        }
        try (ServerSocket socket = new ServerSocket()) {
            socket.bind(socketAddress);
        } catch (BindException failure) {
            boolean taken = String.valueOf(failure.getMessage()).contains("in use");
            throw new StartFailure(
                    taken
                            ? "REST port " + port + " is already in use. Set server.port to use another."
                            : "Cannot listen on server.address=" + address + ", server.port=" + port + ": "
                                    + failure.getMessage() + ".",
                    failure);
        } catch (IOException failure) {
            throw new StartFailure("Cannot listen on " + address + ":" + port + ": " + failure.getMessage(), failure);
        }
    }
}
