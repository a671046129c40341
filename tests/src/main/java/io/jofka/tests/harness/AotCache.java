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
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import java.util.zip.CRC32;

/**
 * Creates the JVM's ahead-of-time cache for a program, once per build. Thread-safe, also between the JVMs that run tests
 * side by side.
 */
public final class AotCache {
    private static final Duration TRAINED = Duration.ofMinutes(10);
    private static final Map<Path, Optional<Path>> CACHES = new HashMap<>();

    private AotCache() {}

    /**
     * Returns the cache, or empty if it cannot be created: then the program starts more slowly.
     *
     * @param training Java's arguments for a typical run, given a temporary folder
     */
    public static synchronized Optional<Path> of(String name, Path jar, Function<Path, List<String>> training) {
        return CACHES.computeIfAbsent(jar, _ -> prepared(name, jar, training));
    }

    /** JVM options as the launcher's: the cache at its original address, and no compilation ahead of use. */
    public static List<String> options(Path cache) {
        return List.of(
                "-XX:AOTCache=" + cache,
                "-Xlog:disable",
                "-Xlog:all=error:stderr",
                "-XX:+UnlockDiagnosticVMOptions",
                "-XX:ArchiveRelocationMode=0",
                "-XX:-AOTReplayTraining");
    }

    private static Optional<Path> prepared(String name, Path jar, Function<Path, List<String>> training) {
        try {
            Path cache = Folders.target().resolve(name + "-" + version(jar) + ".aot");
            SharedSetup.exclusively(name + ".aot", () -> {
                if (!Files.exists(cache)) {
                    removeOlder(name);
                    train(cache, training);
                }
            });
            return Optional.of(cache).filter(Files::exists);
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

    private static void removeOlder(String name) throws IOException {
        try (Stream<Path> files = Files.list(Folders.target())) {
            files.filter(file -> file.getFileName().toString().matches(name + "-\\w+\\.aot"))
                    .forEach(Folders::delete);
        }
    }

    private static void train(Path cache, Function<Path, List<String>> training) throws IOException {
        Path folder = Folders.temporary("train");
        Path made = folder.resolve("made.aot");
        List<String> arguments = new ArrayList<>(List.of("-XX:AOTCacheOutput=" + made));
        arguments.addAll(training.apply(folder));
        try {
            Commands.run(TRAINED, Commands.java(arguments), new byte[0], Map.of(), folder)
                    .orFail();
            Files.move(made, cache, StandardCopyOption.REPLACE_EXISTING);
        } catch (AssertionError | NoSuchFileException e) {
            System.out.println("no startup cache " + cache + ": " + e.getMessage());
        } finally {
            Folders.delete(folder);
        }
    }
}
