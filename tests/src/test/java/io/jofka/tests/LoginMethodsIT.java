package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.instanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.SaslAuthenticationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Unchanged clients log in with every mechanism that they have, as a user with ACLs. */
class LoginMethodsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String TOPIC = "logins";
    private static final String PASSWORD = "secret, =ä";

    @SuppressWarnings("NullAway.Init")
    private static Path keys;

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() throws IOException, ExecutionException, InterruptedException {
        keys = Folders.temporary("logins");
        Commands.run(
                        DEADLINE,
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-cp",
                                NodeProcess.jar().toString(),
                                "io.jofka.node.boot.CertificateCommand",
                                keys.toString(),
                                "1"))
                .orFail();
        Path users = Files.writeString(keys.resolve("users"), "admin:" + PASSWORD + "\nann:" + PASSWORD + "\n");
        node = TestNode.start(NodeOptions.fresh("logins")
                .withProperty("jofka.tls.dir", keys.resolve("node-1").toString())
                .withProperty("jofka.security.mode", "enforce")
                .withProperty("jofka.security.super-users", "User:admin")
                .withProperty("jofka.security.bootstrap-file", users.toString()));
        try (Admin admin = Admin.create(client("SCRAM-SHA-512", "admin", PASSWORD))) {
            admin.createTopics(List.of(new NewTopic(TOPIC, 1, (short) 1))).all().get();
            admin.createAcls(List.of(
                            acl(ResourceType.TOPIC, TOPIC, AclOperation.READ),
                            acl(ResourceType.TOPIC, TOPIC, AclOperation.WRITE),
                            acl(ResourceType.GROUP, TOPIC, AclOperation.READ)))
                    .all()
                    .get();
        }
    }

    @AfterAll
    static void stop() {
        node.close();
        Folders.delete(keys);
    }

    private static AclBinding acl(ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry("User:ann", "*", operation, AclPermissionType.ALLOW));
    }

    private static Map<String, Object> client(String mechanism, String user, String password) {
        String module = mechanism.equals("PLAIN") ? "plain.PlainLoginModule" : "scram.ScramLoginModule";
        return Map.of(
                "bootstrap.servers",
                node.kafka(),
                "security.protocol",
                "SASL_SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                keys.resolve("ca.crt").toString(),
                "sasl.mechanism",
                mechanism,
                "sasl.jaas.config",
                "org.apache.kafka.common.security." + module + " required username=\"" + user + "\" password=\""
                        + password + "\";");
    }

    private static void send(String mechanism, String password) throws ExecutionException, InterruptedException {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                client(mechanism, "ann", password), new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(TOPIC, "java " + mechanism)).get();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void kafkaClients(String mechanism) throws ExecutionException, InterruptedException {
        send(mechanism, PASSWORD);
        assertThat(
                assertThrows(ExecutionException.class, () -> send(mechanism, "guess"))
                        .getCause(),
                instanceOf(SaslAuthenticationException.class));
    }

    @ParameterizedTest
    @ValueSource(strings = {"PLAIN", "SCRAM-SHA-256", "SCRAM-SHA-512"})
    void kcat(String mechanism) {
        assumeTrue(Commands.find("kcat").isPresent(), "kcat is installed");
        List<String> kcat = new ArrayList<>(List.of("kcat", "-b", node.kafka(), "-t", TOPIC));
        Map.of(
                        "security.protocol",
                        "sasl_ssl",
                        "ssl.ca.location",
                        keys.resolve("ca.crt").toString(),
                        "sasl.mechanisms",
                        mechanism,
                        "sasl.username",
                        "ann",
                        "sasl.password",
                        PASSWORD)
                .forEach((key, value) -> kcat.addAll(List.of("-X", key + "=" + value)));
        List<String> produce = new ArrayList<>(kcat);
        produce.add("-P");
        byte[] line = ("kcat " + mechanism + "\n").getBytes(StandardCharsets.UTF_8);
        Commands.run(DEADLINE, produce, line, Map.of(), Path.of(".")).orFail();
        kcat.addAll(List.of("-C", "-e", "-q", "-o", "beginning"));
        assertThat(Commands.run(DEADLINE, kcat).orFail(), containsString("kcat " + mechanism));
    }

    @ParameterizedTest
    @ValueSource(strings = {"plain", "scram-sha-256", "scram-sha-512"})
    void kafkajs(String mechanism) throws IOException {
        String ca = keys.resolve("ca.crt").toString();
        assertThat(
                KafkaJs.run("login.js", node.kafka(), ca, mechanism, "ann", PASSWORD, TOPIC)
                        .toString(),
                containsString("kafkajs " + mechanism));
    }
}
