package io.jofka.tests.bench;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.KafkaNode;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.harness.ProcessFigures;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures the time from the start of the launcher to the ready line of a built node, and the memory of the node after
 * some idle seconds.
 */
final class Startup {
    static final String FRESH = "fresh folder";

    private static final Duration IDLE = Duration.ofSeconds(5);

    private final Figures figures;
    private final String name;
    private final Path launcher;

    Startup(Figures figures, String name, Path checkout) {
        this.figures = figures;
        this.name = name;
        this.launcher = checkout.resolve("jofka");
    }

    /** A start is measured through the launcher, so the jar must be inside a checkout. */
    static Path checkoutOf(Path jar) {
        for (Path folder = jar.toAbsolutePath(); folder != null; folder = folder.getParent()) {
            if (Files.isRegularFile(folder.resolve("jofka"))) {
                return folder;
            }
        }
        throw new IllegalArgumentException(jar + " is not inside a checkout");
    }

    /** Runs {@code ./jofka up} with an empty folder, then again with the same folder. */
    void run() {
        Path data = Folders.temporary("startup");
        try {
            one(data, FRESH, IDLE);
            one(data, "second start", IDLE);
        } finally {
            Folders.delete(data);
        }
    }

    /** Runs {@code ./jofka up} with an empty folder, and stops the node as soon as it is ready. */
    void runFresh() {
        Path data = Folders.temporary("startup");
        try {
            one(data, FRESH, Duration.ZERO);
        } finally {
            Folders.delete(data);
        }
    }

    /** Starts Apache Kafka with an empty folder and again with the same folder, for comparison. */
    void kafka(int heapMiB) {
        try (KafkaNode node = KafkaNode.start(heapMiB, Map.of())) {
            figures.add("kafka", "start_to_ready", FRESH, node.readyAfter().toNanos() / 1e6, "ms");
            node.restart();
            figures.add(
                    "kafka", "start_to_ready", "second start", node.readyAfter().toNanos() / 1e6, "ms");
        }
    }

    /** Runs {@code ./jofka up --nodes 3} with an empty folder; the command ends when all nodes are ready. */
    void cluster() {
        Path scratch = Folders.temporary("startup");
        // the launcher adds 10 to the ports for each further node
        int first = Ports.range(30);
        try {
            long started = System.nanoTime();
            launcher(
                            scratch,
                            "up --nodes 3 --rest-port %s --kafka-port %s --peer-port %s"
                                    .formatted(first, first + 1, first + 2))
                    .orFail();
            figures.add(name, "start_to_ready", "three nodes", (System.nanoTime() - started) / 1e6, "ms");
        } finally {
            var _ = launcher(scratch, "down");
            Folders.delete(scratch);
        }
    }

    private Commands.Result launcher(Path scratch, String arguments) {
        List<String> command = new ArrayList<>(List.of(launcher.toString()));
        command.addAll(List.of(arguments.split(" ", -1)));
        command.addAll(List.of("--dir", scratch.resolve("cluster").toString()));
        return Commands.run(Duration.ofMinutes(2), command);
    }

    private void one(Path data, String config, Duration idle) {
        long started = System.nanoTime();
        Process process = launch(data);
        try (BufferedReader lines =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            String line = lines.readLine();
            while (line != null && !line.contains("ready rest=")) {
                line = lines.readLine();
            }
            if (line == null) {
                throw new IllegalStateException("the node exited before it was ready");
            }
            figures.add(name, "start_to_ready", config, (System.nanoTime() - started) / 1e6, "ms");
            figures.add(
                    name, "start_cpu", config, ProcessFigures.of(process.pid()).cpuSeconds() * 1000, "ms");
            LockSupport.parkNanos(idle.toNanos());
            figures.add(
                    name,
                    "idle_memory",
                    config,
                    ProcessFigures.of(process.pid()).residentMiB(),
                    "MiB");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            process.destroy();
            if (!Await.within(Duration.ofSeconds(20), () -> !process.isAlive())) {
                process.destroyForcibly();
            }
        }
    }

    private Process launch(Path data) {
        try {
            return new ProcessBuilder(List.of(
                            launcher.toString(),
                            "up",
                            "jofka.data-dir=" + data,
                            "server.port=" + Ports.free(),
                            "jofka.kafka.port=" + Ports.free()))
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
