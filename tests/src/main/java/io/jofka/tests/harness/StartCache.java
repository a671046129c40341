package io.jofka.tests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * JVM options that start nodes quickly on few cores: the ahead-of-time cache, which the launcher creates too, and only the
 * C1 compiler. They save two thirds of the processor time of a start. The cache is created once per build of the node.
 * Thread-safe, also between the JVMs that run tests side by side.
 */
final class StartCache {
    private static final Duration TRAINED = Duration.ofMinutes(10);
    private static final List<String> JVM = List.of("-Xms32m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    /** The cache at its original address, no compilation ahead of use, and large pages if the system has them. */
    private static final List<String> AS_LAUNCHER = List.of(
            "-XX:+UnlockDiagnosticVMOptions",
            "-XX:ArchiveRelocationMode=0",
            "-XX:-AOTReplayTraining",
            "-XX:+IgnoreUnrecognizedVMOptions",
            "-XX:+UseTransparentHugePages");

    private static final Map<Path, List<String>> OPTIONS = new HashMap<>();

    private StartCache() {}

    /** JVM options for this build of the node. */
    static synchronized List<String> options(Path jar) {
        return OPTIONS.computeIfAbsent(jar, StartCache::prepared);
    }

    private static List<String> prepared(Path jar) {
        try {
            Path cache = Folders.target().resolve("node-" + version(jar) + ".aot");
            SharedSetup.exclusively("node.aot", () -> {
                if (!Files.exists(cache)) {
                    removeOlder();
                    train(jar, cache);
                }
            });
            List<String> options = new ArrayList<>(JVM);
            if (!Files.exists(cache)) {
                return List.copyOf(options);
            }
            options.addAll(List.of("-XX:AOTCache=" + cache, "-Xlog:disable", "-Xlog:all=error:stderr"));
            options.addAll(AS_LAUNCHER);
            return List.copyOf(options);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Differs as soon as the JVM, the jar or one of its libraries has changed: the JVM rejects the cache of others. */
    private static String version(Path jar) throws IOException {
        List<Path> jars = new ArrayList<>(List.of(jar));
        Path libraries = jar.resolveSibling("libs");
        if (Files.isDirectory(libraries)) {
            try (Stream<Path> files = Files.list(libraries)) {
                jars.addAll(files.sorted().toList());
            }
        }
        CRC32 sum = new CRC32();
        sum.update(Runtime.version().toString().getBytes(StandardCharsets.UTF_8));
        for (Path file : jars) {
            String state = file + " " + Files.size(file) + " " + Files.getLastModifiedTime(file);
            sum.update(state.getBytes(StandardCharsets.UTF_8));
        }
        return Long.toHexString(sum.getValue());
    }

    private static void removeOlder() throws IOException {
        try (Stream<Path> files = Files.list(Folders.target())) {
            files.filter(file -> file.getFileName().toString().matches("node-\\w+\\.aot"))
                    .forEach(Folders::delete);
        }
    }

    /** Without a cache, nodes start more slowly. */
    private static void train(Path jar, Path cache) throws IOException {
        Path data = Folders.temporary("train");
        Path made = data.resolveSibling(data.getFileName() + ".aot");
        List<String> command = new ArrayList<>();
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.add("-XX:AOTCacheOutput=" + made);
        command.addAll(JVM);
        command.addAll(NodeProcess.JVM);
        command.addAll(List.of(
                "-Djofka.boot.train=true",
                "-Djofka.data-dir=" + data.resolve("data"),
                "-Dserver.port=0",
                "-Djofka.kafka.port=0",
                "-jar",
                jar.toString()));
        try {
            Commands.run(TRAINED, command, new byte[0], Map.of(), data).orFail();
            Files.move(made, cache, StandardCopyOption.REPLACE_EXISTING);
        } catch (AssertionError | NoSuchFileException e) {
            System.out.println("no startup cache for the nodes of tests: " + e.getMessage());
        } finally {
            Folders.delete(made);
            Folders.delete(data);
        }
    }
}
