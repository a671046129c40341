package io.jofka.tests.product.clients;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpServer;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;

/** A webhook on loopback that takes whole records. Thread-safe. */
public final class Endpoint implements AutoCloseable {
    private final HttpServer server;
    private final Set<String> ids = ConcurrentHashMap.newKeySet();
    private final BlockingQueue<JsonNode> accepted = new LinkedBlockingQueue<>();

    /** @param failsOnce whether it answers the first request for each record with 500 */
    public Endpoint(boolean failsOnce) {
        try {
            server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        server.createContext("/", exchange -> {
            try (exchange) {
                JsonNode record = Rest.JSON.readTree(exchange.getRequestBody());
                boolean fails =
                        failsOnce && ids.add(exchange.getRequestHeaders().getFirst("webhook-id"));
                if (!fails) {
                    accepted.add(record);
                }
                exchange.sendResponseHeaders(fails ? 500 : 204, -1);
            }
        });
        server.start();
    }

    public String url() {
        return "http://127.0.0.1:" + server.getAddress().getPort() + "/hooks";
    }

    /** The records that it has accepted since the last call. */
    public List<JsonNode> take() {
        List<JsonNode> records = new ArrayList<>();
        accepted.drainTo(records);
        return records;
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
