package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.JofkaClient;
import io.jofka.sdk.Producer;
import io.jofka.sdk.Serde;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Clients of a node with TLS know only its certificate authority. */
class TlsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);

    @SuppressWarnings("NullAway.Init")
    private static Path keys;

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @BeforeAll
    static void start() {
        keys = Folders.temporary("tls-keys");
        createCertificates();
        node = TestNode.start(NodeOptions.fresh("tls")
                .withProperty("jofka.tls.dir", keys.resolve("node-1").toString()));
    }

    @AfterAll
    static void stop() {
        node.close();
        Folders.delete(keys);
    }

    private static void createCertificates(String... options) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                NodeProcess.jar().toString(),
                "io.jofka.node.boot.CertificateCommand",
                keys.toString(),
                "1"));
        command.addAll(List.of(options));
        Commands.run(DEADLINE, command).orFail();
    }

    private static String authority() {
        return keys.resolve("ca.crt").toString();
    }

    private static String curl(String path, String... options) {
        List<String> command = new ArrayList<>(
                List.of("curl", "-sS", "--fail-with-body", "--cacert", authority(), node.rest() + path));
        command.addAll(List.of(options));
        return Commands.run(DEADLINE, command).orFail();
    }

    private static KafkaProducer<String, String> producer() {
        return new KafkaProducer<>(
                Map.of(
                        "bootstrap.servers",
                        node.kafka(),
                        "security.protocol",
                        "SSL",
                        "ssl.truststore.type",
                        "PEM",
                        "ssl.truststore.location",
                        authority(),
                        "retries",
                        0),
                new StringSerializer(),
                new StringSerializer());
    }

    @Test
    void theAlertOnCertificatesHasItsMetric() {
        assertThat(curl("/metrics"), containsString("\njofka_tls_certificate_days"));
    }

    @Test
    void recordsOfEveryClientAreReadByOthers() throws Exception {
        assumeTrue(Commands.find("kcat").isPresent(), "kcat is installed");
        String json = "Content-Type: application/json";
        curl("/api/v1/topics", "-H", json, "-d", "{\"name\":\"all\"}");
        curl("/api/v1/topics/all/records", "-H", json, "-d", "{\"records\":[{\"value\":\"of curl\"}]}");
        try (KafkaProducer<String, String> producer = producer()) {
            producer.send(new ProducerRecord<>("all", "of kafka-clients")).get();
        }
        ClientConfig config = ClientConfig.of(node.rest().toString()).trusting(Path.of(authority()));
        try (JofkaClient client = new JofkaClient(config);
                Producer<String, String> producer = client.producer(Serde.text(), Serde.text())) {
            producer.send("all", "of the SDK").join();
        }
        List<String> kcat = List.of(
                "kcat",
                "-b",
                node.kafka(),
                "-X",
                "security.protocol=ssl",
                "-X",
                "ssl.ca.location=" + authority(),
                "-t",
                "all");
        List<String> produce = new ArrayList<>(kcat);
        produce.add("-P");
        byte[] line = "of kcat\n".getBytes(StandardCharsets.UTF_8);
        Commands.run(DEADLINE, produce, line, Map.of(), Path.of(".")).orFail();
        List<String> consume = new ArrayList<>(kcat);
        consume.addAll(List.of("-C", "-e", "-q", "-o", "beginning"));
        assertThat(Commands.run(DEADLINE, consume).orFail(), is("of curl\nof kafka-clients\nof the SDK\nof kcat\n"));
        assertThat(curl("/api/v1/topics/all/records?from=earliest"), containsString("of kcat"));
    }

    @Test
    void whoeverUsesHttpIsToldToUseHttps() {
        String plain = node.rest().toString().replace("https", "http") + "/api/v1/topics";
        assertThat(
                Commands.run(DEADLINE, List.of("curl", "-s", plain)).orFail(),
                containsString("This port uses TLS: call it with https://."));
    }

    @Test
    void aCertificateIsReplacedUnderLoadWithoutAFailedCall() throws Exception {
        AtomicBoolean isReplaced = new AtomicBoolean();
        Certificate first = presented();
        try (ExecutorService callers = Executors.newFixedThreadPool(3);
                KafkaProducer<String, String> lasting = producer()) {
            List<Future<Integer>> calls = List.of(
                    callers.submit(repeat(
                            isReplaced,
                            () -> lasting.send(new ProducerRecord<>("load", "x"))
                                    .get())),
                    callers.submit(repeat(isReplaced, () -> {
                        try (KafkaProducer<String, String> fresh = producer()) {
                            return fresh.send(new ProducerRecord<>("load", "y")).get();
                        }
                    })),
                    callers.submit(repeat(isReplaced, () -> curl("/health/live"))));
            try {
                createCertificates("--renew");
                Await.until(DEADLINE, "the new certificate", () -> !presented().equals(first));
            } finally {
                isReplaced.set(true);
            }
            for (Future<Integer> call : calls) {
                assertThat(call.get(), greaterThan(1));
            }
        }
    }

    /** Calls until the end, and once after it. Returns the number of calls. */
    private static Callable<Integer> repeat(AtomicBoolean isOver, Callable<?> call) {
        return () -> {
            int count = 0;
            boolean isLast;
            do {
                isLast = isOver.get();
                call.call();
                count++;
            } while (!isLast);
            return count;
        };
    }

    /** The certificate that a new connection gets. */
    private static Certificate presented() {
        SSLContext trusting =
                ClientConfig.of("n").trusting(Path.of(authority())).tls().orElseThrow();
        try (SSLSocket socket = (SSLSocket) trusting.getSocketFactory()
                .createSocket(node.rest().getHost(), node.rest().getPort())) {
            return socket.getSession().getPeerCertificates()[0];
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
