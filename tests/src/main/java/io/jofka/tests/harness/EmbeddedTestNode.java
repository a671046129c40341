package io.jofka.tests.harness;

import io.jofka.testing.EmbeddedNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;
import java.util.logging.StreamHandler;

/** A node inside this JVM. Its log file also has the lines of other embedded nodes that run at the same time. */
final class EmbeddedTestNode implements TestNode {
    private static final Logger ROOT_LOGGER = Logger.getLogger("");

    private final NodeOptions options;
    private final InstantSource calendar;
    private final Path logFile;
    private final Handler log;
    private final EmbeddedNode node;
    private final Rest api;

    EmbeddedTestNode(NodeOptions options, InstantSource calendar) {
        this.calendar = calendar;
        if (options.needsProcess()) {
            throw new IllegalArgumentException("only a NodeProcess can have these options: " + options);
        }
        this.options = options;
        // the test runner counts these lines
        System.out.println("Starting the embedded node " + options.name());
        logFile = NodeLogs.next(options.name());
        log = handler(logFile);
        ROOT_LOGGER.addHandler(log);
        Map<String, String> settings = new HashMap<>(options.testDefaults());
        settings.putAll(options.settings());
        try {
            node = EmbeddedNode.start(settings, calendar);
        } catch (RuntimeException e) {
            closeLog();
            throw e;
        }
        api = new Rest(rest());
    }

    private static Handler handler(Path file) {
        try {
            return new StreamHandler(Files.newOutputStream(file), new SimpleFormatter()) {
                @Override
                public synchronized void publish(LogRecord record) {
                    super.publish(record);
                    flush();
                }
            };
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void closeLog() {
        ROOT_LOGGER.removeHandler(log);
        log.close();
    }

    @Override
    public NodeOptions options() {
        return options;
    }

    @Override
    public URI rest() {
        return options.restForClients(node.restUri());
    }

    @Override
    public Rest api() {
        return api;
    }

    @Override
    public String kafka() {
        return node.kafkaAddress();
    }

    @Override
    public boolean alive() {
        return node.isRunning();
    }

    @Override
    public void stop() {
        try {
            node.close();
        } finally {
            closeLog();
        }
    }

    @Override
    public TestNode again() {
        return new EmbeddedTestNode(options, calendar);
    }

    @Override
    public Path logFile() {
        return logFile;
    }

    @Override
    public void kill() {
        throw new IllegalStateException("an embedded node can be killed only in a TestCluster.crashable");
    }

    void stopWithoutHandover() {
        try {
            node.closeWithoutHandover();
        } finally {
            closeLog();
        }
    }

    @Override
    public void close() {
        stopWithoutHandover();
        Folders.delete(options.data());
    }
}
