package io.jofka.tests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;

/**
 * A node of this project under test. {@link #start} runs it inside this JVM, which costs a tenth of a process. A test that
 * needs a signal, a heap limit, JVM options or environment variables starts a {@link NodeProcess} instead. {@link #close}
 * ends the node and deletes its data folder.
 */
public interface TestNode extends AutoCloseable {
    /** Starts an embedded node with an empty data folder, and waits until it is ready. */
    static TestNode start(String name) {
        return start(NodeOptions.fresh(name));
    }

    /** Starts an embedded node, and waits until it is ready. */
    static TestNode start(NodeOptions options) {
        return new EmbeddedTestNode(options, InstantSource.system());
    }

    /** Starts an embedded node with this source of dates. */
    static TestNode start(NodeOptions options, InstantSource calendar) {
        return new EmbeddedTestNode(options, calendar);
    }

    NodeOptions options();

    URI rest();

    /** A client for the REST API of the node, which keeps its connections. */
    Rest api();

    /** Address for Kafka clients as {@code host:port}. */
    String kafka();

    boolean alive();

    /** Stops the node in an orderly way, and keeps its data. */
    void stop();

    /** Ends a process, or a node of {@link TestCluster#crashable}, as {@code kill -9} does. */
    void kill();

    /** Starts the node again after it has ended, with the same data and ports. */
    TestNode again();

    /** Its log, in {@code tests/target/nodes}. */
    Path logFile();

    /** The last lines of the log. */
    default String logTail() {
        return NodeLogs.tail(logFile());
    }

    /** Returns the log once it has this text. Another thread writes the file, so it may lag. */
    default String awaitLog(String text) {
        Await.until(
                Duration.ofSeconds(60),
                () -> text + " in " + logTail(),
                () -> logText().contains(text));
        return logText();
    }

    private String logText() {
        try {
            return Files.readString(logFile());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Override
    void close();
}
