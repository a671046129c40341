package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.TestNode;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** A node without passwords: certificates say who its clients are. */
class CertificateLoginIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    private final Path keys = Folders.temporary("login-keys");

    private void createCertificates() {
        Commands.run(
                        DEADLINE,
                        List.of(
                                Path.of(System.getProperty("java.home"), "bin", "java")
                                        .toString(),
                                "-cp",
                                NodeProcess.jar().toString(),
                                "io.jofka.node.boot.CertificateCommand",
                                keys.toString(),
                                "1",
                                "--user",
                                "ann",
                                "--user",
                                "bob"))
                .orFail();
    }

    private String curl(TestNode node, String path, String... options) {
        List<String> command = new ArrayList<>(
                List.of("curl", "-sS", "--cacert", keys.resolve("ca.crt").toString(), node.rest() + path));
        command.addAll(List.of(options));
        return Commands.run(DEADLINE, command).orFail();
    }

    private KafkaProducer<String, String> producer(TestNode node, String user) {
        Map<String, Object> settings = new HashMap<>(Map.of(
                "bootstrap.servers",
                node.kafka(),
                "security.protocol",
                "SSL",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                keys.resolve("ca.crt").toString()));
        if (!user.isEmpty()) {
            settings.put("ssl.keystore.type", "PEM");
            settings.put("ssl.keystore.location", keys.resolve(user + ".pem").toString());
        }
        return new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
    }

    @Test
    void curlAndKafkaClientsAreTheUsersOfTheirCertificates() throws Exception {
        createCertificates();
        NodeOptions options = NodeOptions.fresh("login");
        try (TestNode node = TestNode.start(
                options.withProperty("jofka.tls.dir", keys.resolve("node-1").toString())
                        .withProperty("jofka.tls.principal", "RULE:^CN=([^,]+).*$/$1/")
                        .withProperty("jofka.listeners", "kafka=SSL://127.0.0.1:" + options.kafkaPort())
                        .withProperty("jofka.security.mode", "enforce")
                        .withProperty("jofka.security.super-users", "User:ann"))) {
            String ann = keys.resolve("ann.pem").toString();
            assertThat(
                    curl(node, "/api/v1/whoami", "--cert", ann),
                    is("{\"mechanism\":\"Certificate\",\"name\":\"ann\"}"));
            assertThat(curl(node, "/api/v1/whoami"), containsString("UNAUTHENTICATED"));
            String topic = "{\"name\":\"orders\"}";
            curl(node, "/api/v1/topics", "--cert", ann, "-H", "Content-Type: application/json", "-d", topic);

            try (KafkaProducer<String, String> producer = producer(node, "ann")) {
                producer.send(new ProducerRecord<>("orders", "x")).get();
            }
            Path profile = Files.writeString(
                    keys.resolve("profile"), "server=" + node.rest() + "\nca=ca.crt\ncertificate=ann.pem\n");
            try (JofkaClient client = new JofkaClient(ClientConfig.profile(profile.toString()))) {
                assertThat(client.admin().topics().get("orders").name(), is("orders"));
            }

            for (String other : List.of("bob", "")) {
                try (KafkaProducer<String, String> producer = producer(node, other)) {
                    ExecutionException failure = assertThrows(
                            ExecutionException.class,
                            () -> producer.send(new ProducerRecord<>("orders", "x"))
                                    .get());
                    assertThat(failure.getCause(), instanceOf(TopicAuthorizationException.class));
                }
            }
        }
        Folders.delete(keys);
    }
}
