package io.jofka.streams;

import io.jofka.sdk.JofkaClient;
import io.jofka.streams.engine.Plan;
import io.jofka.streams.engine.TaskFailure;
import io.jofka.streams.run.Application;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * A running member of an application. Start as many as you like, in one process or in many: they share the tasks, and
 * take over those of a member that fails. Thread-safe.
 *
 * <pre>{@code
 * try (JofkaClient client = JofkaClient.connect("http://localhost:8080");
 *         Streams app = Streams.start(client, topology)) {
 *     app.join();
 * }
 * }</pre>
 */
public final class Streams implements AutoCloseable {
    private static final long READY_CHECK_NANOS = Duration.ofMillis(20).toNanos();

    private final Application application;
    private final TableReader tables;
    private final Thread atExit;

    private Streams(JofkaClient client, Plan plan, Application application) {
        this.application = application;
        this.tables = new TableReader(plan, client.admin().streams(), application::allRows);
        this.atExit = new Thread(application::close, "jofka-streams-exit");
    }

    /** Starts a member with the default settings. */
    public static Streams start(JofkaClient client, Topology topology) {
        return start(client, topology, new StreamsConfig());
    }

    /**
     * Starts a member. When the process is asked to end, by Ctrl-C for example, the member commits and leaves.
     *
     * @throws StreamsException if the topics do not suit the topology
     */
    public static Streams start(JofkaClient client, Topology topology, StreamsConfig config) {
        try {
            Plan plan = topology.plan();
            Streams streams = new Streams(client, plan, new Application(client, plan, config.settings()));
            Runtime.getRuntime().addShutdownHook(streams.atExit);
            return streams;
        } catch (TaskFailure e) {
            throw new StreamsException(e.getMessage(), e);
        }
    }

    /**
     * Waits until this member has tasks, and they have their state and tables. Returns false if that takes longer, for
     * example because there are more members than tasks.
     *
     * @throws StreamsException if the application has stopped
     */
    public boolean awaitReady(Duration longest) {
        long end = System.nanoTime() + longest.toNanos();
        while (!application.isReady()) {
            if (application.hasEnded()) {
                throwFailure();
                return false;
            }
            if (System.nanoTime() - end >= 0 || Thread.currentThread().isInterrupted()) {
                return false;
            }
            LockSupport.parkNanos(READY_CHECK_NANOS);
        }
        return true;
    }

    /**
     * Waits until the member is closed.
     *
     * @throws StreamsException if it stopped because of an error
     */
    public void join() throws InterruptedException {
        application.join();
        throwFailure();
    }

    /**
     * Returns the row of a key, null if there is none. It is asked for wherever the key's task runs, and is as it was at
     * the last commit there. While that task moves, this waits for it, up to the timeout of the client.
     *
     * @throws io.jofka.sdk.error.JofkaException if the cluster or the member with the row does not answer
     */
    public <K, V> @Nullable V get(Table<K, V> table, K key) {
        return tables.get(table, key);
    }

    /**
     * Returns up to {@code most} rows of a table from all tasks, in an order that means nothing. For a joined table, the
     * rows of the others are asked for one by one.
     *
     * @throws io.jofka.sdk.error.JofkaException if the cluster or a member does not answer
     */
    public <K, V> Map<K, V> rows(Table<K, V> table, int most) {
        return tables.rows(table, most);
    }

    private void throwFailure() {
        TaskFailure failure = application.failure();
        if (failure != null) {
            throw new StreamsException(failure.getMessage(), failure);
        }
    }

    /** Commits and leaves, so that other members can take over at once. */
    @Override
    public void close() {
        application.close();
        try {
            Runtime.getRuntime().removeShutdownHook(atExit);
        } catch (IllegalStateException e) {
            // the process is ending, and the hook has run or runs
        }
    }
}
