package io.jofka.node.boot;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.node.kafka.training.KafkaWorkload;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.HttpURLConnection;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.Socket;
import java.net.URI;
import java.util.Optional;
import javax.net.SocketFactory;
import javax.net.ssl.HttpsURLConnection;
import javax.net.ssl.SSLContext;

/** The requests of {@link AotCacheTraining}. It does little work of its own, which would take the place of the node's in the cache. Thread-safe. */
record TrainingClient(int restPort, int kafkaPort, Optional<SSLContext> tls) {
    /** A training may share its machine with other builds. */
    private static final int TIMEOUT_MS = 300_000;

    private static final int BUFFER_BYTES = 64 << 10;

    /** Returns the body of the response. Single quotes in the request stand for double ones. */
    String call(String method, String path, String json) throws IOException {
        HttpURLConnection http =
                (HttpURLConnection) URI.create((tls.isPresent() ? "https" : "http") + "://127.0.0.1:" + restPort + path)
                        .toURL()
                        .openConnection(Proxy.NO_PROXY);
        if (http instanceof HttpsURLConnection secure) {
            secure.setSSLSocketFactory(tls.orElseThrow().getSocketFactory());
        }
        http.setReadTimeout(TIMEOUT_MS);
        http.setRequestMethod(method);
        http.setRequestProperty("Accept", "*/*");
        if (!json.isEmpty()) {
            http.setRequestProperty("Content-Type", "application/json");
            http.setDoOutput(true);
            http.getOutputStream().write(json.replace('\'', '"').getBytes(UTF_8));
        }
        try (InputStream body = http.getInputStream()) {
            return new String(body.readAllBytes(), UTF_8);
        }
    }

    /** Posts the same records again whenever some response has arrived. */
    void post(String topic, String headers, String records, int times) throws IOException {
        String body = "{\"records\":[" + records.replace('\'', '"') + "]}";
        byte[] request = ("POST /api/v1/topics/" + topic + "/records HTTP/1.1\r\nHost: 127.0.0.1:" + restPort + "\r\n"
                        + headers + "Content-Type: application/json\r\nContent-Length: " + body.length() + "\r\n\r\n"
                        + body)
                .getBytes(UTF_8);
        byte[] response = new byte[BUFFER_BYTES];
        try (Socket socket = connect(restPort)) {
            for (int i = 0; i < times; i++) {
                socket.getOutputStream().write(request);
                if (socket.getInputStream().read(response) < 0) {
                    throw new EOFException("the node has closed the connection");
                }
            }
        }
    }

    void produceAndFetch(String topic, int times) throws IOException {
        try (Socket socket = connect(kafkaPort)) {
            KafkaWorkload.produceAndFetch(socket, topic, times);
        }
    }

    private Socket connect(int port) throws IOException {
        Socket socket = tls.<SocketFactory>map(SSLContext::getSocketFactory)
                .orElseGet(SocketFactory::getDefault)
                .createSocket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(TIMEOUT_MS);
        socket.setTcpNoDelay(true);
        return socket;
    }
}
