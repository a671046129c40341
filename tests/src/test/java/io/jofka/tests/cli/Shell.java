package io.jofka.tests.cli;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs lines in which {@code jofka} is the command line of this build, talking to a node. */
public record Shell(NodeProcess node, Path folder) {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    public static List<String> command() {
        Path jar = Folders.root().resolve("sdk-java/cli/target/jofka-cli.jar");
        if (!Files.exists(jar)) {
            throw new AssertionError("no command line at " + jar + ": build it first (mvn -DskipTests package)");
        }
        return List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Xmx128m",
                "-Xlog:disable",
                "-XX:+AutoCreateSharedArchive",
                "-XX:SharedArchiveFile=" + Folders.target().resolve("cli.jsa"),
                "-jar",
                jar.toString());
    }

    public Commands.Result run(String line) {
        return run(line, node.rest().toString());
    }

    /** The same with another address of the cluster. */
    public Commands.Result run(String line, String server) {
        String function = "jofka() { " + String.join(" ", command()) + " \"$@\"; }\n";
        return Commands.run(
                DEADLINE, List.of("bash", "-c", function + line), new byte[0], Map.of("JOFKA_SERVER", server), folder);
    }

    /** A command that runs until it is stopped. It gets Ctrl-C even if these tests ignore it, as background jobs do. */
    Process start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of("perl", "-e", "$SIG{INT} = 'DEFAULT'; exec @ARGV", "--"));
        command.addAll(command());
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
        builder.environment().put("JOFKA_SERVER", node.rest().toString());
        return builder.start();
    }
}
