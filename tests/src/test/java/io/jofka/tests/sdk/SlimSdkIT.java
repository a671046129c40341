package io.jofka.tests.sdk;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.startsWith;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.api.batch.Compression;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.ProducerConfig;
import io.jofka.sdk.Serde;
import io.jofka.tests.MavenProject;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A Maven project that depends on jofka-sdk-slim. */
@Tag("extended")
class SlimSdkIT {
    private static final String POM = """
            <project xmlns="http://maven.apache.org/POM/4.0.0">
              <modelVersion>4.0.0</modelVersion>
              <groupId>example</groupId><artifactId>slim</artifactId><version>1</version>
              <dependencies>
                <dependency><groupId>io.jofka</groupId><artifactId>jofka-sdk-slim</artifactId><version>0.1.0-SNAPSHOT</version></dependency>
              </dependencies>
            </project>
            """;

    private static final String PROGRAM = """
            import io.jofka.api.batch.Compression;
            import io.jofka.sdk.*;
            import io.jofka.sdk.error.DataException;
            import java.time.Duration;

            void main(String[] arguments) {
                try (JofkaClient client = JofkaClient.connect(arguments[0])) {
                    for (Compression codec : Compression.values()) {
                        ProducerConfig config = new ProducerConfig();
                        try {
                            config.compression(codec);
                        } catch (IllegalArgumentException missing) {
                            IO.println(missing.getMessage());
                            continue;
                        }
                        try (var producer = client.producer(config, Serde.text(), Serde.text())) {
                            producer.send("slim", codec.configName()).join();
                        }
                    }
                    read(client, "slim");
                    read(client, "zstd");
                }
            }

            void read(JofkaClient client, String topic) {
                try (var consumer = client.consumer(topic, Serde.text(), Serde.text())) {
                    consumer.subscribe(topic);
                    for (int count = 0; count < 2; ) {
                        for (var record : consumer.poll(Duration.ofSeconds(1))) {
                            IO.println(record.value());
                            count++;
                        }
                    }
                } catch (DataException missing) {
                    IO.println(missing.getMessage());
                }
            }
            """;

    private final Path scratch = Folders.temporary("slim-sdk");

    @AfterEach
    void deleteProject() {
        Folders.delete(scratch);
    }

    @Test
    void gzipWorksAndTheOtherCodecsNameTheirLibraries() throws IOException {
        assumeTrue(Commands.find("mvn").isPresent(), "Maven is not on the PATH: the project is not built");
        MavenProject project = MavenProject.forTests(scratch);
        Files.writeString(project.folder().resolve("pom.xml"), POM);
        Files.writeString(project.folder().resolve("Slim.java"), PROGRAM);
        project.run(List.of("mvn", "-B", "org.apache.maven.plugins:maven-dependency-plugin:3.11.0:copy-dependencies"));

        try (TestNode node = TestNode.start("slim-sdk");
                JofkaClient client = JofkaClient.connect(node.rest().toString());
                Producer<String, String> zstd = client.producer(
                        new ProducerConfig().compression(Compression.ZSTD), Serde.text(), Serde.text())) {
            client.admin().topics().create("slim", 1);
            client.admin().topics().create("zstd", 1);
            zstd.send("zstd", "a".repeat(1000)).join();
            String output = project.run(Commands.java(List.of(
                    "-cp", "target/dependency/*", "Slim.java", node.rest().toString())));

            assertThat(
                    output.lines().toList(),
                    contains(
                            containsString("Add the dependency org.xerial.snappy:snappy-java:"),
                            containsString("Add the dependency at.yawk.lz4:lz4-java:"),
                            containsString("Add the dependency com.github.luben:zstd-jni:"),
                            is("none"),
                            is("gzip"),
                            allOf(
                                    startsWith("Cannot read the batch at or after offset 0"),
                                    containsString("Add the dependency com.github.luben:zstd-jni:"),
                                    not(containsString("Seek")))));
        }
    }
}
