package io.jofka.tests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The program that nodes under test call to resume or restart other nodes ({@code jofka.lab.supervisor}). It is a
 * script that passes requests to this JVM in files, since the nodes are child processes of this JVM.
 */
public final class ClusterSupervisor implements AutoCloseable {
    private static final long PAUSE_NANOS = Duration.ofMillis(20).toNanos();

    private final Path folder = Folders.temporary("supervisor");
    private final Path script = folder.resolve("supervisor");
    private final Thread watcher =
            Thread.ofPlatform().name("supervisor").daemon().unstarted(this::watch);
    private volatile @Nullable TestCluster cluster;
    private volatile boolean closed;

    public ClusterSupervisor() {
        try {
            Files.writeString(script, """
                #!/bin/sh
                asked="%s/$1-$2"
                : >"$asked"
                while [ -f "$asked" ]; do sleep 0.05; done
                """.formatted(folder));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        if (!script.toFile().setExecutable(true)) {
            throw new IllegalStateException(script + " cannot be made executable");
        }
    }

    /** The value for {@code jofka.lab.supervisor}. */
    public String program() {
        return script.toString();
    }

    /** Serves requests for this cluster from now on. */
    public synchronized void supervise(TestCluster nodes) {
        boolean first = cluster == null;
        cluster = nodes;
        if (first) {
            watcher.start();
        }
    }

    private void watch() {
        while (!closed) {
            for (Path asked : requests()) {
                String[] words = asked.getFileName().toString().split("-", -1);
                obey(words[0], Integer.parseInt(words[1]));
                Folders.delete(asked);
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
    }

    private List<Path> requests() {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(file -> !file.equals(script)).toList();
        } catch (IOException e) {
            return List.of();
        }
    }

    private void obey(String verb, int node) {
        TestCluster nodes = Objects.requireNonNull(cluster);
        switch (verb) {
            case "resume" -> nodes.process(node).resume();
            case "restart" -> {
                if (nodes.runs(node)) {
                    nodes.node(node).stop();
                }
                nodes.start(node);
            }
            default -> throw new IllegalArgumentException(verb);
        }
    }

    @Override
    public void close() {
        closed = true;
        Folders.delete(folder);
    }
}
