package io.jofka.tests.kafka;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.SocketException;
import java.nio.ByteBuffer;
import org.apache.kafka.common.protocol.ApiKeys;

/** A connection that sends requests as they are written, without a client library's checks and retries. */
public final class RawConnection implements AutoCloseable {
    /** The only field of the answer to a request after which the server closed the connection. */
    static final String CLOSED = "connectionClosed";

    private static final int TIMEOUT_MS = 60_000;

    private final Socket socket;
    private int lastId;

    /** A request that waits for its answer. */
    record Sent(RawConnection connection, ApiKeys api, int version, int correlationId) {
        ObjectNode answer() {
            return connection.receive(this);
        }
    }

    /** @param address {@code host:port} */
    public RawConnection(String address) {
        String[] parts = address.split(":", -1);
        try {
            socket = new Socket(parts[0], Integer.parseInt(parts[1]));
            socket.setTcpNoDelay(true);
            socket.setSoTimeout(TIMEOUT_MS);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Sends a request in the newest stable version, and returns the answer. */
    public ObjectNode call(ApiKeys api, String body) {
        return send(api, api.latestVersion(false), Json.read(body)).answer();
    }

    Sent send(ApiKeys api, int version, JsonNode body) {
        ObjectNode header = Json.NODES
                .objectNode()
                .put("requestApiKey", api.id)
                .put("requestApiVersion", version)
                .put("correlationId", ++lastId)
                .put("clientId", "comparison");
        byte[] head = MessageWriter.write("RequestHeader", api.requestHeaderVersion(known(api, version)), header);
        byte[] rest = MessageWriter.write(api.name + "Request", version, body);
        int length = head.length + rest.length;
        try {
            socket.getOutputStream()
                    .write(ByteBuffer.allocate(4 + length)
                            .putInt(length)
                            .put(head)
                            .put(rest)
                            .array());
        } catch (IOException closedByServer) {
            close();
        }
        return new Sent(this, api, version, lastId);
    }

    private static short known(ApiKeys api, int version) {
        return (short) Math.clamp(version, api.oldestVersion(), api.latestVersion());
    }

    private ObjectNode receive(Sent sent) {
        byte[] bytes;
        try {
            DataInputStream in = new DataInputStream(socket.getInputStream());
            bytes = new byte[in.readInt()];
            in.readFully(bytes);
        } catch (EOFException | SocketException closedByServer) {
            close();
            return Json.NODES.objectNode().put(CLOSED, true);
        } catch (IOException e) {
            throw new UncheckedIOException("no answer to " + sent.api().name, e);
        }
        ByteBuffer frame = ByteBuffer.wrap(bytes);
        ApiKeys api = sent.api();
        JsonNode header =
                MessageReader.read("ResponseHeader", api.responseHeaderVersion(known(api, sent.version())), frame);
        // a version of ApiVersions that the server does not know is answered in version 0
        int version = api == ApiKeys.API_VERSIONS && sent.version() > api.latestVersion() ? 0 : sent.version();
        ObjectNode answer = MessageReader.read(api.name + "Response", version, frame);
        if (header.path("correlationId").asInt() != sent.correlationId() || frame.hasRemaining()) {
            throw new IllegalStateException(
                    "not the answer to " + api.name + ": " + header + ", " + frame.remaining() + " bytes left");
        }
        return answer;
    }

    boolean isClosed() {
        return socket.isClosed();
    }

    @Override
    public void close() {
        try {
            socket.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
