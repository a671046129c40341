package io.jofka.tests.cluster;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.LockSupport;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** A cluster changes to TLS, users and ACLs, node by node and under load, and then gets another authority. */
class SecureSwitchIT {
    private static final String CLUSTER = "switch";
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final Duration BETWEEN_RECORDS = Duration.ofMillis(10);

    private final Path keys = Folders.temporary("switch-keys");

    @Test
    void everyClientIsServedUntilAllHaveChanged() {
        createCertificates();
        try (TestCluster cluster = TestCluster.embedded(CLUSTER, 3)) {
            prepare(cluster.node(1).api());
            // clients without TLS and login are served by every node while it changes
            UnderLoad.run(
                    cluster,
                    "plain",
                    clients -> restart(
                            cluster,
                            clients::burst,
                            options -> options.withProperty("jofka.security.mode", "observe")
                                    .withProperty("jofka.peer.tls", "optional")));

            withSecureClients(
                    cluster,
                    "enforced",
                    () -> restart(
                            cluster,
                            () -> {},
                            options -> options.withProperty("jofka.security.mode", "enforce")
                                    .withProperty("jofka.peer.tls", "true")));
            replaceAuthority(cluster);
            String anonymous = Commands.run(
                            DEADLINE,
                            List.of(
                                    "curl",
                                    "-s",
                                    "--cacert",
                                    keys.resolve("ca.crt").toString(),
                                    cluster.node(1).rest() + "/api/v1/topics"))
                    .orFail();
            assertThat(anonymous, containsString("UNAUTHENTICATED"));
        } finally {
            Folders.delete(keys);
        }
    }

    private void createCertificates(String... options) {
        List<String> command = new ArrayList<>(List.of(
                "-cp",
                NodeProcess.jar().toString(),
                "io.jofka.node.boot.CertificateCommand",
                keys.toString(),
                "1",
                "2",
                "3",
                "--cluster",
                CLUSTER));
        command.addAll(List.of(options));
        Commands.run(DEADLINE, Commands.java(command)).orFail();
    }

    /** Clients that know the old and the new authority are served throughout. */
    private void replaceAuthority(TestCluster cluster) {
        replaceCertificates(cluster, 1);
        withSecureClients(cluster, "replaced", () -> {
            replaceCertificates(cluster, 2);
            // nodes connect to each other anew, with certificates of the new authority
            cluster.node(1).stop();
            cluster.start(1);
            replaceCertificates(cluster, 3);
            cluster.node(2).stop();
            cluster.start(2);
        });
    }

    /** Takes the next step, and waits until all nodes use the new files. */
    private void replaceCertificates(TestCluster cluster, int step) {
        Map<Integer, Long> before = new HashMap<>();
        cluster.ids().forEach(id -> before.put(id, replacements(cluster, id)));
        createCertificates("--replace-ca");
        for (int id : cluster.ids()) {
            Await.until(
                    DEADLINE,
                    "step " + step + " on node " + id,
                    () -> replacements(cluster, id) > before.getOrDefault(id, 0L));
        }
    }

    private static long replacements(TestCluster cluster, int id) {
        try (Stream<String> lines = Files.lines(cluster.node(id).logFile())) {
            return lines.filter(line -> line.contains("Node " + id + " uses a new certificate"))
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Users and ACLs can be created before they count. */
    private static void prepare(Rest api) {
        api.createTopic("secure", 3, Map.of());
        String password = "{\"password\":\"password-of-ann\"}";
        assertThat(
                api.send(
                                "PUT",
                                "/users/ann",
                                java.net.http.HttpRequest.BodyPublishers.ofString(password),
                                Map.of("Content-Type", "application/json"))
                        .status(),
                is(200));
        String acl = "{\"items\":[{\"principal\":\"User:ann\",\"resourceType\":\"topic\",\"resourceName\":\"secure\","
                + "\"operation\":\"all\"}]}";
        api.post("/acls", acl).orFail();
    }

    private void restart(TestCluster cluster, Runnable beforeStop, UnaryOperator<NodeOptions> change) {
        for (int id : cluster.ids()) {
            cluster.reconfigure(
                    id,
                    options -> change.apply(options.withProperty(
                            "jofka.tls.dir", keys.resolve("node-" + id).toString())));
            beforeStop.run();
            cluster.node(id).stop();
            cluster.start(id);
        }
    }

    private Map<String, Object> client(String bootstrap) {
        Map<String, Object> client = new HashMap<>();
        client.put("bootstrap.servers", bootstrap);
        client.put("security.protocol", "SASL_SSL");
        client.put("sasl.mechanism", "SCRAM-SHA-512");
        client.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\""
                        + " password=\"password-of-ann\";");
        client.put("ssl.truststore.type", "PEM");
        client.put("ssl.truststore.location", keys.resolve("ca.crt").toString());
        return client;
    }

    /** Makes a change while a producer logs in over TLS. No record may be rejected, and none may be lost. */
    private void withSecureClients(TestCluster cluster, String name, Runnable change) {
        Set<String> acknowledged = ConcurrentHashMap.newKeySet();
        try (Background load = new Background()) {
            load.start("producer", () -> {
                try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                        client(cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
                    while (load.running()) {
                        String value = name + " " + acknowledged.size();
                        producer.send(new ProducerRecord<>("secure", value)).get();
                        acknowledged.add(value);
                        LockSupport.parkNanos(BETWEEN_RECORDS.toNanos());
                    }
                }
            });
            load.await(DEADLINE, () -> "a record before the change", () -> !acknowledged.isEmpty());
            change.run();
            int before = acknowledged.size();
            load.await(DEADLINE, () -> "records after the change", () -> acknowledged.size() > Math.max(before, 100));
            load.finish();
        }
        acknowledged.removeAll(read(cluster.bootstrap()));
        assertThat("acknowledged and not read", acknowledged, empty());
    }

    private Set<String> read(String bootstrap) {
        Set<String> values = new HashSet<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(client(bootstrap), new StringDeserializer(), new StringDeserializer())) {
            var partitions = consumer.partitionsFor("secure").stream()
                    .map(info -> new org.apache.kafka.common.TopicPartition(info.topic(), info.partition()))
                    .toList();
            consumer.assign(partitions);
            consumer.seekToBeginning(partitions);
            Map<org.apache.kafka.common.TopicPartition, Long> ends = consumer.endOffsets(partitions);
            while (partitions.stream()
                    .anyMatch(partition -> consumer.position(partition) < ends.getOrDefault(partition, 0L))) {
                for (ConsumerRecord<String, String> record : consumer.poll(Duration.ofMillis(500))) {
                    values.add(record.value());
                }
            }
        }
        return values;
    }
}
