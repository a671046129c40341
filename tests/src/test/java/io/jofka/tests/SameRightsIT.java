package io.jofka.tests;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.sdk.ClientConfig;
import io.jofka.sdk.Credentials;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Ports;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.CreateTopicsOptions;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclBindingFilter;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.AuthenticationException;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.errors.InvalidTopicException;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.errors.UnknownTopicOrPartitionException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What a caller may do over REST, the same caller may do with the Kafka protocol, and nothing else. */
class SameRightsIT {
    private static final Duration DEADLINE = Duration.ofSeconds(60);
    private static final String PASSWORD = "secret of all";
    private static final List<String> TOPICS = List.of("own", "foreign", "__consumer_offsets", "missing");
    /** Errors for a caller with the right: the resource is missing, exists already, or is an internal topic. */
    private static final Set<Class<?>> PERMITTED_BUT_REFUSED = Set.of(
            UnknownTopicOrPartitionException.class,
            GroupIdNotFoundException.class,
            TopicExistsException.class,
            InvalidTopicException.class);

    private static final Set<Integer> PERMITTED_BUT_REFUSED_OVER_REST = Set.of(404, 409, 422);

    @SuppressWarnings("NullAway.Init")
    private static Path keys;

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    private static int certificatePort;

    /** A caller on both interfaces. */
    private record Caller(String name, ClientConfig rest, Map<String, Object> kafka) {}

    /** The same operation on both interfaces. */
    private record Operation(String name, String method, String path, String body, KafkaCall kafka) {}

    @FunctionalInterface
    private interface KafkaCall {
        void on(String resource, Map<String, Object> client) throws ExecutionException, InterruptedException;
    }

    private static final List<Operation> ON_TOPICS = List.of(
            new Operation(
                    "describe",
                    "GET",
                    "/topics/%s",
                    "",
                    admin((topic, admin) ->
                            admin.describeTopics(List.of(topic)).allTopicNames().get())),
            new Operation(
                    "describe configs",
                    "GET",
                    "/topics/%s/configs",
                    "",
                    admin((topic, admin) -> admin.describeConfigs(
                                    List.of(new ConfigResource(ConfigResource.Type.TOPIC, topic)))
                            .all()
                            .get())),
            new Operation(
                    "create",
                    "POST",
                    "/topics?dryRun=true",
                    "{\"name\":\"%s\",\"partitions\":1}",
                    admin((topic, admin) -> admin.createTopics(
                                    List.of(new NewTopic(topic, 1, (short) 1)),
                                    new CreateTopicsOptions().validateOnly(true))
                            .all()
                            .get())),
            new Operation(
                    "produce", "POST", "/topics/%s/records", "{\"records\":[{\"value\":\"x\"}]}", SameRightsIT::send),
            new Operation("read", "GET", "/topics/%s/records?from=earliest&maxRecords=1", "", SameRightsIT::read));

    private static final List<Operation> OTHERS = List.of(
            new Operation(
                    "describe group",
                    "GET",
                    "/groups/%s",
                    "",
                    admin((group, admin) ->
                            admin.describeConsumerGroups(List.of(group)).all().get())),
            new Operation(
                    "list ACLs",
                    "GET",
                    "/acls",
                    "",
                    admin((_, admin) ->
                            admin.describeAcls(AclBindingFilter.ANY).values().get())));

    @FunctionalInterface
    private interface AdminCall {
        void on(String resource, Admin admin) throws ExecutionException, InterruptedException;
    }

    private static KafkaCall admin(AdminCall call) {
        return (resource, client) -> {
            try (Admin admin = Admin.create(client)) {
                call.on(resource, admin);
            }
        };
    }

    private static void send(String topic, Map<String, Object> client) throws ExecutionException, InterruptedException {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(client, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>(topic, "x")).get();
        }
    }

    /** Reads a record of a topic that has one. */
    private static void read(String topic, Map<String, Object> client) {
        TopicPartition partition = new TopicPartition(topic, 0);
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(client, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(partition));
            consumer.seekToBeginning(List.of(partition));
            long end = consumer.endOffsets(List.of(partition)).getOrDefault(partition, 0L);
            if (consumer.position(partition) < end) {
                assertThat("records of " + topic, !consumer.poll(DEADLINE).isEmpty());
            }
        }
    }

    private static ClientConfig rest(String certificate) {
        Path ca = keys.resolve("ca.crt");
        ClientConfig config = ClientConfig.of(node.rest().toString());
        return certificate.isEmpty() ? config.trusting(ca) : config.trusting(ca, keys.resolve(certificate));
    }

    private static Map<String, Object> tls(String address) {
        Map<String, Object> client = new HashMap<>();
        client.put("bootstrap.servers", address);
        client.put("security.protocol", "SSL");
        client.put("ssl.truststore.type", "PEM");
        client.put("ssl.truststore.location", keys.resolve("ca.crt").toString());
        client.put("default.api.timeout.ms", "15000");
        client.put("request.timeout.ms", "10000");
        return client;
    }

    private static Caller password(String name, String user, String password) {
        Map<String, Object> kafka = tls(node.kafka());
        kafka.put("security.protocol", "SASL_SSL");
        kafka.put("sasl.mechanism", "SCRAM-SHA-512");
        kafka.put(
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user + "\" password=\""
                        + password + "\";");
        return new Caller(name, rest("").credentials(Credentials.basic(user, password)), kafka);
    }

    private static Caller certificate(String name, String file) {
        Map<String, Object> kafka = tls("localhost:" + certificatePort);
        if (!file.isEmpty()) {
            kafka.put("ssl.keystore.type", "PEM");
            kafka.put("ssl.keystore.location", keys.resolve(file).toString());
        }
        return new Caller(name, rest(file), kafka);
    }

    @BeforeAll
    static void start() throws Exception {
        keys = Folders.temporary("same-rights");
        certificatePort = Ports.free();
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
                                "eve",
                                "--user",
                                "node-1"))
                .orFail();
        List<String> users = List.of("admin", "ann", "bob", "carl");
        Path file = Files.write(
                keys.resolve("users"),
                users.stream().map(user -> user + ":" + PASSWORD).toList());
        node = TestNode.start(NodeOptions.fresh("same-rights")
                .withProperty("jofka.tls.dir", keys.resolve("node-1").toString())
                .withProperty("jofka.tls.principal", "RULE:^CN=([^,]+).*$/$1/")
                .withProperty("jofka.listeners", "kafka-certificates=SSL://127.0.0.1:" + certificatePort)
                .withProperty("jofka.security.mode", "enforce")
                .withProperty("jofka.security.super-users", "User:admin")
                .withProperty("jofka.security.bootstrap-file", file.toString()));
        Map<String, Object> root = password("admin", "admin", PASSWORD).kafka();
        try (Admin admin = Admin.create(root)) {
            admin.createTopics(List.of(new NewTopic("own", 1, (short) 1), new NewTopic("foreign", 1, (short) 1)))
                    .all()
                    .get();
            admin.createAcls(List.of(
                            acl("User:ann", ResourceType.TOPIC, "own", AclOperation.ALL),
                            acl("User:ann", ResourceType.GROUP, "own", AclOperation.READ),
                            acl("User:eve", ResourceType.TOPIC, "own", AclOperation.READ),
                            acl("User:ANONYMOUS", ResourceType.TOPIC, "foreign", AclOperation.DESCRIBE)))
                    .all()
                    .get();
            admin.alterUserScramCredentials(List.of(
                            new org.apache.kafka.clients.admin.UserScramCredentialDeletion(
                                    "carl", org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_256),
                            new org.apache.kafka.clients.admin.UserScramCredentialDeletion(
                                    "carl", org.apache.kafka.clients.admin.ScramMechanism.SCRAM_SHA_512)))
                    .all()
                    .get();
        }
        send("own", root);
        send("foreign", root);
    }

    @AfterAll
    static void stop() {
        node.close();
        Folders.delete(keys);
    }

    private static AclBinding acl(String principal, ResourceType type, String name, AclOperation operation) {
        return new AclBinding(
                new ResourcePattern(type, name, PatternType.LITERAL),
                new AccessControlEntry(principal, "*", operation, AclPermissionType.ALLOW));
    }

    private static boolean isDeniedOverRest(Operation operation, String resource, Caller caller)
            throws IOException, InterruptedException {
        try (HttpClient client = HttpClient.newBuilder()
                .sslContext(caller.rest().tls().orElseThrow())
                .build()) {
            HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(
                            node.rest() + "/api/v1" + operation.path().formatted(resource)))
                    .timeout(DEADLINE)
                    .header("Content-Type", "application/json")
                    .method(
                            operation.method(),
                            HttpRequest.BodyPublishers.ofString(operation.body().formatted(resource)));
            String authorization = caller.rest().credentials().authorization();
            if (!authorization.isEmpty()) {
                request.header("Authorization", authorization);
            }
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            int status = response.statusCode();
            boolean denied = status == 401 || status == 403;
            assertThat(
                    caller.name() + ": " + operation.name() + " " + resource + ": " + response.body(),
                    denied || status / 100 == 2 || PERMITTED_BUT_REFUSED_OVER_REST.contains(status));
            return denied;
        }
    }

    /** Looks at all causes: a producer wraps a denial that arrives before the record is sent. */
    private static boolean isDeniedInKafka(Operation operation, String resource, Caller caller)
            throws InterruptedException {
        try {
            operation.kafka().on(resource, caller.kafka());
            return false;
        } catch (ExecutionException | KafkaException failure) {
            for (Throwable cause = failure; cause != null; cause = cause.getCause()) {
                if (cause instanceof AuthorizationException || cause instanceof AuthenticationException) {
                    return true;
                }
                if (PERMITTED_BUT_REFUSED.contains(cause.getClass())) {
                    return false;
                }
            }
            throw new AssertionError(caller.name() + ": " + operation.name() + " " + resource, failure);
        }
    }

    @Test
    void bothInterfacesAgree() throws IOException, InterruptedException {
        List<Caller> callers = List.of(
                certificate("anonymous", ""),
                password("ann, with ACLs", "ann", PASSWORD),
                password("bob, without ACLs", "bob", PASSWORD),
                password("super user", "admin", PASSWORD),
                certificate("certificate of eve", "eve.pem"),
                certificate("certificate named like a node", "node-1.pem"));
        List<String> differences = new ArrayList<>();
        Map<String, Integer> denied = new TreeMap<>();
        for (Caller caller : callers) {
            for (Operation operation : ON_TOPICS) {
                for (String topic : TOPICS) {
                    compare(caller, operation, topic, differences, denied);
                }
            }
            for (Operation operation : OTHERS) {
                for (String name : List.of("own", "missing")) {
                    compare(caller, operation, name, differences, denied);
                }
            }
        }
        // a login fails before the operation is known; more attempts would reach the limit on failed logins
        for (Caller caller :
                List.of(password("wrong password", "ann", "guess"), password("deleted user", "carl", PASSWORD))) {
            compare(caller, ON_TOPICS.getFirst(), "own", differences, denied);
        }
        assertThat(differences, empty());
        // 5 operations on 4 topics, and 2 on 2 other resources
        assertThat(denied.getOrDefault("super user", 0), is(0));
        assertThat(denied.get("bob, without ACLs"), is(24));
        assertThat(denied.get("wrong password"), is(1));
        assertThat(denied.get("deleted user"), is(1));
        assertThat(denied.get("certificate named like a node"), is(24));
        assertThat(denied.get("anonymous"), is(23));
        // all on the own topic, and describing the own group
        assertThat(denied.get("ann, with ACLs"), is(18));
        // describing and reading the own topic
        assertThat(denied.get("certificate of eve"), is(22));
    }

    private static void compare(
            Caller caller, Operation operation, String resource, List<String> differences, Map<String, Integer> denied)
            throws IOException, InterruptedException {
        boolean rest = isDeniedOverRest(operation, resource, caller);
        boolean kafka = isDeniedInKafka(operation, resource, caller);
        if (rest != kafka) {
            differences.add(caller.name() + ": " + operation.name() + " " + resource + " is " + (rest ? "" : "not ")
                    + "denied over REST, but " + (kafka ? "" : "not ") + "in Kafka");
        }
        if (rest) {
            denied.merge(caller.name(), 1, Integer::sum);
        }
    }
}
