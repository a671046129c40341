package io.jofka.tests.bench;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Server;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** The process of a server that does the least work possible: an {@link IdealServer}, or Helidon with an empty handler. */
final class LimitServer implements Server {
    private final String name;
    private final Path directory;
    private final Process process;
    private final int port;

    private LimitServer(String name, Path directory, List<String> arguments) {
        this.name = name;
        this.directory = directory;
        List<String> command = new ArrayList<>(List.of(KafkaLoad.java(), "-XX:+UseSerialGC"));
        command.addAll(arguments);
        try {
            process = new ProcessBuilder(command)
                    .redirectError(ProcessBuilder.Redirect.INHERIT)
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(process::destroyForcibly));
            String line = process.inputReader(UTF_8).readLine();
            if (line == null) {
                throw new IllegalStateException(name + " has exited before it was ready");
            }
            port = Integer.parseInt(line);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** @param design {@code threads} or {@code loop} */
    static LimitServer ideal(String design, String durability) {
        Path directory = Folders.temporary("ideal");
        return new LimitServer(
                BenchTarget.nameOf("ideal-" + design, durability),
                directory,
                List.of(
                        "-cp",
                        System.getProperty("java.class.path"),
                        IdealServer.class.getName(),
                        directory.toString(),
                        design,
                        durability));
    }

    /** It is compiled against the node's libraries, which are not on the class path of this module. */
    static LimitServer emptyHandler() {
        Path classes = Folders.temporary("helidon");
        String libraries = NodeProcess.jar().resolveSibling("libs") + "/*";
        String source = Folders.root().resolve("tests/bench/EmptyHandler.java").toString();
        Commands.run(
                        Duration.ofMinutes(2),
                        List.of(
                                KafkaLoad.java() + "c",
                                "-proc:none",
                                "-d",
                                classes.toString(),
                                "-cp",
                                libraries,
                                source))
                .orFail();
        String quiet = "-Djava.util.logging.config.file=" + Folders.root().resolve("tests/logging.properties");
        return new LimitServer("helidon", classes, List.of(quiet, "-cp", classes + ":" + libraries, "EmptyHandler"));
    }

    int port() {
        return port;
    }

    @Override
    public String name() {
        return name;
    }

    @Override
    public String kafka() {
        return "127.0.0.1:" + port;
    }

    @Override
    public long pid() {
        return process.pid();
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
        Folders.delete(directory);
    }
}
