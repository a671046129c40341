package io.jofka.tests.bench;

import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/** The same certificate and the same login for all servers: SASL_SSL with PLAIN. */
public final class SecureListeners {
    private static final String PASSWORD = "benchmark-only";
    private static final String LOGIN =
            "org.apache.kafka.common.security.plain.PlainLoginModule required username=\"admin\" password=\"" + PASSWORD
                    + "\"";

    private final Path keys;

    public SecureListeners(Path scratch) {
        this.keys = scratch.resolve("keys");
        Commands.run(
                        Duration.ofMinutes(1),
                        List.of(
                                KafkaLoad.java(),
                                "-cp",
                                NodeProcess.jar().toString(),
                                "io.jofka.node.boot.CertificateCommand",
                                keys.toString(),
                                "1"))
                .orFail();
    }

    /** Settings of clients. */
    public Map<String, String> client() {
        return Map.of(
                "security.protocol",
                "SASL_SSL",
                "sasl.mechanism",
                "PLAIN",
                "sasl.jaas.config",
                LOGIN + ";",
                "ssl.truststore.type",
                "PEM",
                "ssl.truststore.location",
                keys.resolve("ca.crt").toString());
    }

    /** The same for librdkafka, as KEY=VALUE. */
    public List<String> librdkafka() {
        return List.of(
                "security.protocol=SASL_SSL",
                "sasl.mechanism=PLAIN",
                "sasl.username=admin",
                "sasl.password=" + PASSWORD,
                "ssl.ca.location=" + keys.resolve("ca.crt"));
    }

    NodeOptions of(NodeOptions node) {
        try {
            Path users = Files.writeString(keys.resolve("users"), "admin:" + PASSWORD + "\n");
            return node.withProperty("jofka.tls.dir", keys.resolve("node-1").toString())
                    .withProperty("jofka.security.mode", "authenticated")
                    .withProperty("jofka.security.bootstrap-file", users.toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Settings of Apache Kafka, whose listener for clients is named PLAINTEXT. */
    public Map<String, String> ofKafka() {
        try {
            Path own = keys.resolve("node-1");
            String password = Files.readString(own.resolve("tls.password")).strip();
            return Map.of(
                    "listener.security.protocol.map",
                    "PLAINTEXT:SASL_SSL,CONTROLLER:PLAINTEXT",
                    "sasl.enabled.mechanisms",
                    "PLAIN",
                    "sasl.mechanism.inter.broker.protocol",
                    "PLAIN",
                    "listener.name.plaintext.plain.sasl.jaas.config",
                    LOGIN + " user_admin=\"" + PASSWORD + "\";",
                    "ssl.keystore.type",
                    "PKCS12",
                    "ssl.keystore.location",
                    own.resolve("tls.p12").toString(),
                    "ssl.keystore.password",
                    password,
                    "ssl.key.password",
                    password,
                    "ssl.truststore.type",
                    "PEM",
                    "ssl.truststore.location",
                    keys.resolve("ca.crt").toString());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
