package io.jofka.testing;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What nodes do to the JVM that they run in. It is a new one, since other tests may have started nodes in this one. */
@Tag("slow")
@Tag("extended")
class HostTest {
    @Test
    void nodesIgnoreTheSettingsOfTheirHostAndLeaveNothingBehind(@TempDir Path directory) throws Exception {
        Path log = directory.resolve("log.txt");
        Path invalid = Files.writeString(directory.resolve("jofka.yaml"), "[invalid");
        Files.copy(invalid, directory.resolve("application.yaml"));
        Files.writeString(directory.resolve("application.properties"), "server.backlog=invalid");
        ProcessBuilder builder = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-Xmx512m",
                        // only to list the shutdown hooks
                        "--add-opens=java.base/java.lang=ALL-UNNAMED",
                        "-Djava.io.tmpdir=" + Files.createDirectory(directory.resolve("tmp")),
                        "-Dserver.node-id=invalid",
                        "-Daws.configFile=" + invalid,
                        "-cp",
                        System.getProperty("java.class.path"),
                        HostProgram.class.getName())
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().put("JOFKA_LOG_RESERVE", "invalid");
        Process host = builder.start();
        try {
            boolean ended = host.waitFor(10, TimeUnit.MINUTES);
            assertThat(Files.readString(log), ended && host.exitValue() == 0, is(true));
        } finally {
            host.destroyForcibly();
        }
    }
}
