package io.jofka.cli;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.jofka.api.batch.BatchBuilder;
import io.jofka.api.batch.Compression;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Backs up a partition of three records from a server whose leader changes after the backup has begun. */
class BackupCommandTest {
    private static final String TOPICS = """
            {"items":[{"name":"t","id":"00000000-0000-0007-0000-000000000007","internal":false,"partitions":1,
            "replicationFactor":3,"underReplicatedPartitions":0,"offlinePartitions":0,"configs":{},"createdIndex":1,
            "changedIndex":1}]}""";

    private final AtomicInteger fetches = new AtomicInteger();

    @Test
    void aLowerLastStableOffsetDoesNotShortenTheBackup(@TempDir Path directory) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext("/", this::respond);
        server.start();
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8)) {
            String address = "http://127.0.0.1:" + server.getAddress().getPort();
            int exit = new Main(new ByteArrayInputStream(new byte[0]), out, out)
                    .run("backup", directory.toString(), "--server", address);
            assertThat(bytes.toString(StandardCharsets.UTF_8), startsWith("Saved 1 topic with 3 records"));
            assertThat(exit, is(0));
        } finally {
            server.stop(0);
        }
    }

    private void respond(HttpExchange exchange) throws IOException {
        String target = exchange.getRequestURI().toString();
        byte[] body = target.contains("/fetch") ? nextBatch() : json(target).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(target.startsWith("/api/") ? 200 : 404, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private static String json(String target) {
        if (target.contains("/cuts")) {
            return """
                    {"createdAt":"2026-03-01T12:00:00Z","groups":[],"queues":[],"topicIds":{},"nextProducerId":0,
                    "details":{"gaps":[],"offsets":[],"groups":[]},
                    "partitions":[{"topic":"t","partition":0,"startOffset":0,"stableOffset":3,"endOffset":3}]}""";
        }
        if (target.contains("/offsets")) {
            return "{\"topic\":\"t\",\"offsets\":[{\"partition\":0,\"offset\":3}]}";
        }
        return target.contains("/topics") ? TOPICS : "{\"items\":[]}";
    }

    /** One record at a time. The first response has the offsets of a leader that knows of only two. */
    private byte[] nextBatch() {
        long offset = fetches.getAndIncrement();
        long end = offset == 0 ? 2 : 3;
        BatchBuilder builder = new BatchBuilder(Compression.NONE, -1);
        builder.append(1_000, null, ByteBuffer.allocate(1), List.of());
        ByteBuffer batch = builder.build(offset, 1);
        return ByteBuffer.allocate(37 + batch.remaining())
                .put((byte) 0)
                .putLong(offset + 1)
                .putLong(0)
                .putLong(end)
                .putLong(end)
                .putInt(batch.remaining())
                .put(batch)
                .array();
    }
}
