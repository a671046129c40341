package io.jofka.tests;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An empty folder for the first steps of a page. Maven works offline there, with what {@code ./jofka install} gives, and
 * without touching the user's repository: links to all that is in it, and the SDK.
 */
public record MavenProject(Path folder, Map<String, String> environment) {
    private static final String VERSION = "0.1.0-SNAPSHOT";

    /** Creates the project and its repository in a folder. */
    public static MavenProject in(Path scratch) throws IOException {
        return in(scratch, "-o");
    }

    /** The same with jofka-test, jofka-sdk-slim and the starter, for a project whose other libraries Maven may download. */
    public static MavenProject forTests(Path scratch) throws IOException {
        MavenProject project = in(scratch, "-ntp");
        install(
                scratch.resolve("repository/io/jofka"),
                "jofka-test",
                "sdk-java/test/pom.xml",
                "sdk-java/test/target/jofka-test-" + VERSION + ".jar");
        install(
                scratch.resolve("repository/io/jofka"),
                "jofka-sdk-slim",
                "sdk-java/slim/pom.xml",
                "sdk-java/slim/target/jofka-sdk-slim-" + VERSION + ".jar");
        install(
                scratch.resolve("repository/io/jofka"),
                "jofka-spring-boot-starter",
                "sdk-java/spring/pom.xml",
                "sdk-java/spring/target/jofka-spring-boot-starter-" + VERSION + ".jar");
        return project;
    }

    /** Runs a command in the project, and returns its output. Fails if the command does. */
    public String run(List<String> command) {
        return Commands.run(Duration.ofMinutes(10), command, new byte[0], environment, folder)
                .orFail();
    }

    private static MavenProject in(Path scratch, String option) throws IOException {
        Path folder = Files.createDirectory(scratch.resolve("first"));
        Path settings = Files.createDirectory(folder.resolve(".mvn")).resolve("maven.config");
        Files.write(settings, List.of(option, "-Dstyle.color=never", "-Dmaven.repo.local=" + repository(scratch)));
        String java = System.getProperty("java.home");
        return new MavenProject(
                folder,
                Map.of(
                        "JAVA_HOME",
                        java,
                        "MAVEN_OPTS",
                        "-XX:+UseSerialGC -XX:TieredStopAtLevel=1",
                        "PATH",
                        java + "/bin:" + System.getenv().getOrDefault("PATH", "")));
    }

    private static Path repository(Path scratch) throws IOException {
        Path users =
                Path.of(System.getProperty("maven.repo.local", System.getProperty("user.home") + "/.m2/repository"));
        Path repository = Files.createDirectory(scratch.resolve("repository"));
        link(users, repository, "io");
        link(users.resolve("io"), Files.createDirectory(repository.resolve("io")), "jofka");
        Path ours = repository.resolve("io/jofka");
        install(ours, "jofka", "pom.xml", "");
        install(ours, "jofka-api", "api/pom.xml", "api/target/jofka-api-" + VERSION + ".jar");
        install(ours, "jofka-sdk", "sdk-java/pom.xml", "sdk-java/target/jofka-sdk-" + VERSION + ".jar");
        install(
                ours,
                "jofka-streams",
                "sdk-java/streams/pom.xml",
                "sdk-java/streams/target/jofka-streams-" + VERSION + ".jar");
        return repository;
    }

    private static void link(Path from, Path to, String without) throws IOException {
        try (Stream<Path> entries = Files.list(from)) {
            for (Path entry : entries.toList()) {
                if (!entry.getFileName().toString().equals(without)) {
                    Files.createSymbolicLink(to.resolve(entry.getFileName()), entry);
                }
            }
        }
    }

    private static void install(Path group, String artifact, String pom, String jar) throws IOException {
        Path folder = Files.createDirectories(group.resolve(artifact).resolve(VERSION));
        Files.copy(Folders.root().resolve(pom), folder.resolve(artifact + "-" + VERSION + ".pom"));
        if (!jar.isEmpty()) {
            Files.copy(Folders.root().resolve(jar), folder.resolve(artifact + "-" + VERSION + ".jar"));
        }
    }
}
