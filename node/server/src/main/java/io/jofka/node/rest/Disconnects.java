package io.jofka.node.rest;

import com.google.common.base.Throwables;
import io.helidon.common.buffers.DataReader;
import io.helidon.webserver.ServerConnectionException;
import java.io.UncheckedIOException;
import java.util.logging.Logger;

/** Tells the failures that only mean that a client has hung up, which are not worth a line in the log. */
public final class Disconnects {
    /** Held, since a logger without references loses its filter. */
    private static final Logger JERSEY = Logger.getLogger("org.glassfish.jersey.server.ServerRuntime$Responder");

    private Disconnects() {}

    public static boolean isDisconnect(Throwable failure) {
        return failure instanceof ServerConnectionException
                || failure instanceof UncheckedIOException
                || failure instanceof DataReader.InsufficientDataAvailableException;
    }

    /** Jersey logs an error whenever it cannot write a response. */
    public static void filterJersey() {
        JERSEY.setFilter(line -> line.getThrown() == null
                || Throwables.getCausalChain(line.getThrown()).stream()
                        .noneMatch(ServerConnectionException.class::isInstance));
    }
}
