package io.jofka.node.boot;

import io.jofka.node.common.Network;
import io.jofka.node.peer.PeerAddress;
import io.jofka.node.peer.PeerConfig;
import io.jofka.node.peer.PeerNetwork;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;

/**
 * Sends the node typical requests of people, Kafka clients and other nodes, then stops it, so that the JVM's
 * ahead-of-time cache also has the classes of the first requests. Cached classes load faster and are shared by the
 * nodes on one machine.
 */
final class AotCacheTraining implements Runnable {
    private static final int UNKNOWN_NODE = 999;
    private static final int CALL_MS = 2_000;
    /** The smallest requests of the Kafka protocol: size, api key, version 0, correlation id, no client id, no topics. */
    private static final List<String> FRAMES =
            List.of("0000000a0012000000000001ffff", "0000000e0003000000000002ffff00000000");

    private final String root;
    private final int kafkaPort;
    private final Optional<SSLContext> tls;
    private final String clusterId;
    private final Optional<PeerAddress> node;

    /**
     * @param tls for calls of the node to itself; empty if it does not use TLS
     * @param node where other nodes would reach this one; empty for a single node
     */
    AotCacheTraining(
            int restPort, int kafkaPort, Optional<SSLContext> tls, String clusterId, Optional<PeerAddress> node) {
        this.root = (tls.isPresent() ? "https" : "http") + "://127.0.0.1:" + restPort;
        this.tls = tls;
        this.kafkaPort = kafkaPort;
        this.clusterId = clusterId;
        this.node = node;
    }

    @Override
    public void run() {
        try (HttpClient client = client()) {
            send(client, "POST", "/api/v1/topics", "{\"name\":\"training\",\"partitions\":1}");
            send(
                    client,
                    "POST",
                    "/api/v1/topics/training/records",
                    "{\"records\":[{\"key\":\"k\",\"value\":{\"a\":1}}]}");
            send(client, "GET", "/api/v1/topics/training/records?from=earliest", "");
            // most starts read a snapshot with H2
            send(client, "POST", "/api/v1/raft/snapshots", "");
            send(client, "GET", "/health/ready", "");
            send(client, "GET", "/metrics", "");
            speakKafka();
            node.ifPresent(this::callAsNode);
        } catch (IOException e) {
            System.err.println("training: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        System.exit(0);
    }

    private HttpClient client() {
        HttpClient.Builder client = HttpClient.newBuilder();
        tls.ifPresent(client::sslContext);
        return client.build();
    }

    private SocketFactory sockets() {
        return tls.<SocketFactory>map(SSLContext::getSocketFactory).orElseGet(SocketFactory::getDefault);
    }

    private void speakKafka() throws IOException {
        try (Socket socket = sockets().createSocket(InetAddress.getLoopbackAddress(), kafkaPort)) {
            socket.setSoTimeout(CALL_MS);
            DataInputStream responses = new DataInputStream(socket.getInputStream());
            for (String frame : FRAMES) {
                socket.getOutputStream().write(HexFormat.of().parseHex(frame));
                responses.skipNBytes(responses.readInt());
            }
        }
    }

    /** Makes a call on each port; the empty requests are rejected, which is enough. */
    private void callAsNode(PeerAddress address) {
        PeerConfig config = PeerConfig.defaults(UNKNOWN_NODE, clusterId, "127.0.0.1", 0, 0);
        try (PeerNetwork net = new PeerNetwork(config, _ -> Optional.of(address))) {
            for (Network.Call call : List.of(Network.Call.COMMAND, Network.Call.FETCH)) {
                CompletableFuture<byte[]> rejected = net.call(1, call, new byte[0], CALL_MS);
                rejected.exceptionally(_ -> new byte[0]).join();
            }
        }
    }

    private void send(HttpClient client, String method, String path, String body)
            throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(root + path))
                .header("Content-Type", "application/json")
                .method(method, HttpRequest.BodyPublishers.ofString(body))
                .build();
        client.send(request, HttpResponse.BodyHandlers.discarding());
    }
}
