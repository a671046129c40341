package io.jofka.testing;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A node that runs inside this JVM, which must be Java 25 or newer. It has its own copies of all libraries, and reads
 * neither settings files nor settings in system properties or the environment.
 */
public final class EmbeddedNode implements AutoCloseable {
    static final String DATA_DIR = "jofka.data-dir";

    private final NodeThread thread;
    private final @Nullable TemporaryDirectory directory;
    private final URI restUri;
    private final String kafkaAddress;
    private final int id;
    private final Path dataDirectory;
    private boolean closed;

    private EmbeddedNode(Map<String, String> settings, InstantSource calendar, @Nullable TemporaryDirectory directory) {
        thread = new NodeThread(settings, calendar);
        this.directory = directory;
        List<?> started = thread.start();
        restUri = URI.create((String) started.get(0));
        kafkaAddress = (String) started.get(1);
        id = Integer.parseInt((String) started.get(2));
        dataDirectory = Path.of((String) started.get(3));
    }

    /** Starts a node on free ports of the loopback interface, with a temporary data folder. */
    public static EmbeddedNode start() {
        return start(Map.of());
    }

    /**
     * Starts a node and returns when it serves all requests. A node of a cluster waits for the other controllers, so
     * each needs a thread to start it; an interrupt ends the wait.
     *
     * @param settings any settings of a node. Without {@code server.port} and {@code jofka.kafka.port}, it takes free
     *     ports. Without {@code jofka.data-dir}, it has a temporary data folder; a given folder is never deleted.
     * @throws IllegalStateException if the node cannot start, with the reason; it then holds no ports, files or threads
     */
    public static EmbeddedNode start(Map<String, String> settings) {
        return start(settings, InstantSource.system());
    }

    /**
     * Like {@link #start(Map)}, but the node reads dates from the given calendar, which a test may move. Timestamps,
     * retention, delays and schedules follow it, while timeouts and heartbeats keep real time.
     */
    public static EmbeddedNode start(Map<String, String> settings, InstantSource calendar) {
        Map<String, String> all = new HashMap<>(Map.of("server.port", "0", "jofka.kafka.port", "0"));
        all.putAll(settings);
        TemporaryDirectory directory = all.getOrDefault(DATA_DIR, "").isEmpty() ? TemporaryDirectory.create() : null;
        if (directory == null) {
            return new EmbeddedNode(all, calendar, null);
        }
        try {
            all.put(DATA_DIR, directory.path().toString());
            return new EmbeddedNode(all, calendar, directory);
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /** The value of {@code server.node-id}. */
    public int id() {
        return id;
    }

    /** The value of {@code jofka.data-dir}. */
    public Path dataFolder() {
        return dataDirectory;
    }

    void awaitActive(List<Integer> ids, Duration longest) {
        thread.awaitActive(ids, longest);
    }

    /** The address of the REST API, such as {@code http://127.0.0.1:40123}. */
    public URI restUri() {
        return restUri;
    }

    /** The value of {@code bootstrap.servers} for Kafka clients, such as {@code 127.0.0.1:40125}. */
    public String kafkaAddress() {
        return kafkaAddress;
    }

    /** False once the node has stopped: after {@link #close}, a fatal fault, or a kill by the failure lab. */
    public boolean isRunning() {
        return thread.isRunning();
    }

    /** Whether the failure lab has killed this node. It then stops without handing over, but closes its files. */
    public boolean wasKilled() {
        return thread.isKilled();
    }

    /** The fault that has ended this node, where it would have ended a node's process. */
    public Optional<Throwable> failure() {
        return thread.failure().map(Throwable.class::cast);
    }

    /**
     * Stops the node as SIGTERM stops a process, and deletes its temporary data folder. Further calls do nothing.
     *
     * @throws IllegalStateException if the node has had a fatal fault, or does not stop within 90 seconds
     */
    @Override
    public void close() {
        stop(true);
    }

    /**
     * Like {@link #close}, but does not hand leadership over to other nodes first, which saves seconds when a whole
     * cluster stops. Unlike {@code kill -9}, it still flushes and closes the logs.
     */
    public void closeWithoutHandover() {
        stop(false);
    }

    private synchronized void stop(boolean handOver) {
        if (closed) {
            return;
        }
        closed = true;
        try (directory) {
            thread.stop(handOver);
            failure().ifPresent(failure -> {
                throw new IllegalStateException(failure.getMessage(), failure);
            });
        }
    }
}
