package io.jofka.tests.kafka;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Clients differ in the versions that they send and in the errors that they retry; all of them survive these. */
@Tag("extended")
class KafkaClientSituationsIT {
    private static final Duration DEADLINE = Duration.ofMinutes(2);
    private static final Path PROGRAMS = Folders.root().resolve("tests/data");

    @TempDir
    @SuppressWarnings("NullAway.Init")
    private static Path classes;

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    enum Client {
        LIBRDKAFKA("2.14"),
        JAVA_3_6("3.6"),
        JAVA_4_4("4.4");

        private final String version;

        Client(String version) {
            this.version = version;
        }
    }

    @BeforeAll
    static void start() {
        node = TestNode.start("situations");
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    static Stream<Arguments> groupProtocols() {
        return Stream.of(Client.values())
                .flatMap(client -> (client == Client.JAVA_3_6 ? Stream.of("classic") : Stream.of("classic", "consumer"))
                        .map(protocol -> Arguments.of(client, protocol)));
    }

    static Stream<Arguments> producers() {
        return Stream.of(Client.values())
                .flatMap(client -> Stream.of("idempotent", "transactional").map(kind -> Arguments.of(client, kind)));
    }

    @ParameterizedTest
    @MethodSource("groupProtocols")
    void aRestartedStaticMemberGetsItsPartitionsBack(Client client, String protocol) {
        assertThat(run(client, "static-member", protocol), is(List.of("read before", "read after")));
    }

    @ParameterizedTest
    @MethodSource("groupProtocols")
    void aConsumerWaitsForTheOffsetsOfATransaction(Client client, String protocol) {
        assertThat(run(client, "pending-offsets", protocol), is(List.of("while pending []", "read next")));
    }

    @ParameterizedTest
    @MethodSource("producers")
    void aProducerContinuesWhenItsTopicIsCreatedAgain(Client client, String kind) {
        assertThat(run(client, "recreated-topic", kind), is(List.of("read first second third")));
    }

    /** Returns what the program prints after the version of its client. */
    private static List<String> run(Client client, String situation, String variant) {
        List<String> command = new ArrayList<>(client == Client.LIBRDKAFKA ? python() : java(client));
        command.addAll(List.of(node.kafka(), situation + "-" + UUID.randomUUID(), situation, variant));
        List<String> lines = Commands.run(DEADLINE, command).orFail().lines().toList();
        assertThat("version of the client", lines.getFirst(), is(client.version));
        return lines.subList(1, lines.size());
    }

    private static List<String> python() {
        assumeTrue(
                Commands.find("python3").isPresent()
                        && Commands.run(DEADLINE, List.of("python3", "-c", "import confluent_kafka"))
                                        .exit()
                                == 0,
                "python3 with confluent_kafka is not installed (tests/prepare): librdkafka is not tried");
        return List.of("python3", PROGRAMS.resolve("situations.py").toString());
    }

    private static List<String> java(Client client) {
        Path older = Folders.target().resolve("kafka/clients-3.6");
        assumeTrue(Files.exists(older.resolve(".complete")), "kafka-clients 3.6 is not there (tests/prepare)");
        if (!Files.exists(classes.resolve("Situations.class"))) {
            String source = PROGRAMS.resolve("Situations.java").toString();
            Commands.run(DEADLINE, List.of(jdk("javac"), "-cp", older + "/*", "-d", classes.toString(), source))
                    .orFail();
        }
        Path jars = client == Client.JAVA_3_6 ? older : Folders.target().resolve("libs");
        return List.of(
                jdk("java"),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-cp",
                classes + ":" + jars + "/*",
                "Situations");
    }

    private static String jdk(String program) {
        return Path.of(System.getProperty("java.home"), "bin", program).toString();
    }
}
