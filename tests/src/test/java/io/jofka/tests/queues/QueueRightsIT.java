package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.junit.jupiter.api.Assertions.assertThrows;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A right to a queue gives no access to records that the user may not read. */
class QueueRightsIT {
    private static Rest.Answer send(TestNode node, String user, String method, String path, String body) {
        String login =
                Base64.getEncoder().encodeToString((user + ":" + user + "-secret").getBytes(StandardCharsets.UTF_8));
        return node.api()
                .send(
                        method,
                        path,
                        BodyPublishers.ofString(body.replace('\'', '"')),
                        Map.of("Authorization", "Basic " + login, "Content-Type", "application/json"));
    }

    private static void acl(TestNode node, String user, String permission, String operation, String type) {
        send(
                        node,
                        "admin",
                        "POST",
                        "/acls",
                        "{'items':[{'principal':'User:" + user + "','permission':'" + permission + "','operation':'"
                                + operation + "','resourceType':'" + type + "','resourceName':'jobs'}]}")
                .orFail();
    }

    private static TestNode start(Path folder) throws IOException {
        Path users = Files.writeString(folder.resolve("users"), "admin:admin-secret\nann:ann-secret\n");
        return TestNode.start(Receiver.allowed(NodeOptions.fresh("queue-rights"))
                .withProperty("jofka.groups.partitions", "1")
                .withProperty("jofka.security.mode", "enforce")
                .withProperty("jofka.security.super-users", "User:admin")
                .withProperty("jofka.security.bootstrap-file", users.toString()));
    }

    @Test
    void aReadQuotaPacesWorkersAndPushesButNoAcknowledgements(@TempDir Path folder) throws IOException {
        List<Receiver.Post> posts = new CopyOnWriteArrayList<>();
        try (Receiver receiver = new Receiver(post -> posts.add(post) ? 200 : 500);
                TestNode node = start(folder)) {
            send(node, "admin", "POST", "/topics", "{'name':'jobs','partitions':1}")
                    .orFail();
            send(node, "admin", "PUT", "/queues/jobs", "{'topics':['jobs']}").orFail();
            acl(node, "ann", "allow", "all", "group");
            acl(node, "ann", "allow", "read", "topic");
            String records = String.join(",", Collections.nCopies(4, "{'value':'" + "x".repeat(200_000) + "'}"));
            send(node, "admin", "POST", "/topics/jobs/records", "{'records':[" + records + "]}")
                    .orFail();
            for (String user : List.of("ann", "admin")) {
                send(node, "admin", "PATCH", "/quotas", "{'user':'" + user + "','limits':{'consumer_byte_rate':1000}}")
                        .orFail();
            }
            String receipt = send(node, "ann", "POST", "/queues/jobs/receive", "{'waitMs':20000}")
                    .json()
                    .at("/records/0/receipt")
                    .asText();
            assertThat(
                    send(node, "ann", "POST", "/queues/jobs/receive", "{'acks':[{'receipt':'" + receipt + "'}]}")
                            .status(),
                    is(429));
            assertThat(
                    send(node, "ann", "GET", "/queues/jobs", "")
                            .json()
                            .path("locked")
                            .asInt(),
                    is(0));

            send(node, "admin", "PUT", "/queues/jobs/push", "{'url':'" + receiver.url() + "'}")
                    .orFail();
            Await.until(TestQueue.DEADLINE, "a request", () -> !posts.isEmpty());
            assertThat(Await.within(Duration.ofMillis(500), () -> posts.size() > 1), is(false));
        }
    }

    @Test
    void workersAndPushesNeedTheRightToTheTopics(@TempDir Path folder) throws IOException {
        List<Receiver.Post> posts = new CopyOnWriteArrayList<>();
        try (Receiver receiver = new Receiver(post -> posts.add(post) ? 200 : 500);
                TestNode node = start(folder)) {
            send(node, "admin", "POST", "/topics", "{'name':'jobs'}").orFail();
            send(node, "admin", "PUT", "/queues/jobs", "{'topics':['jobs']}").orFail();
            acl(node, "ann", "allow", "all", "group");

            String push = "{'url':'" + receiver.url() + "'}";
            assertThat(
                    List.of(
                            send(node, "ann", "POST", "/queues/jobs/receive", "{}")
                                    .status(),
                            send(node, "ann", "GET", "/queues/jobs/records", "").status(),
                            send(node, "ann", "POST", "/queues/jobs/redrive", "{'all':true}")
                                    .status(),
                            send(node, "ann", "PUT", "/queues/jobs", "{'configs':{'queue.paused':true}}")
                                    .status(),
                            send(node, "ann", "PUT", "/queues/jobs/push", push).status()),
                    everyItem(is(403)));
            assertThat(alterOverKafka(node), instanceOf(TopicAuthorizationException.class));

            assertThat(topicsAfterSubscribing(node), is("[\"jobs\"]"));
            acl(node, "ann", "allow", "read", "topic");
            send(node, "ann", "PUT", "/queues/jobs/push", push).orFail();
            assertThat(node.awaitLog("setQueuePush"), not(containsString("/hooks/jobs")));
            acl(node, "ann", "deny", "read", "topic");
            Await.until(
                    TestQueue.DEADLINE,
                    "the stop",
                    () -> send(node, "admin", "GET", "/queues/jobs", "")
                            .json()
                            .path("blocked")
                            .asText()
                            .contains("may no longer read"));
            send(node, "admin", "POST", "/topics/jobs/records", "{'records':[{'value':'private'}]}")
                    .orFail();
            assertThat(
                    send(node, "admin", "POST", "/queues/jobs/receive", "{'waitMs':20000}")
                            .text(),
                    containsString("private"));
            assertThat(posts, empty());
        }
    }

    private static @Nullable Throwable alterOverKafka(TestNode node) {
        try (Admin admin = Admin.create(asAnn(node))) {
            AlterConfigOp pause = new AlterConfigOp(new ConfigEntry("queue.paused", "true"), AlterConfigOp.OpType.SET);
            return assertThrows(
                            ExecutionException.class,
                            () -> admin.incrementalAlterConfigs(Map.of(
                                            new ConfigResource(ConfigResource.Type.GROUP, "jobs"), List.of(pause)))
                                    .all()
                                    .get())
                    .getCause();
        }
    }

    /** The consumer may describe the other topic, but not read it. */
    private static String topicsAfterSubscribing(TestNode node) {
        send(
                        node,
                        "admin",
                        "POST",
                        "/acls",
                        "{'items':[{'principal':'User:ann','permission':'allow','operation':'describe',"
                                + "'resourceType':'topic','resourceName':'other'}]}")
                .orFail();
        send(node, "admin", "POST", "/topics", "{'name':'other'}").orFail();
        try (var consumer = new KafkaShareConsumer<>(asAnn(node), new StringDeserializer(), new StringDeserializer())) {
            consumer.subscribe(List.of("other"));
            assertThrows(TopicAuthorizationException.class, () -> consumer.poll(TestQueue.DEADLINE));
        }
        return send(node, "admin", "GET", "/queues/jobs", "")
                .json()
                .path("topics")
                .toString();
    }

    private static Map<String, Object> asAnn(TestNode node) {
        return Map.of(
                "bootstrap.servers",
                node.kafka(),
                "group.id",
                "jobs",
                "security.protocol",
                "SASL_PLAINTEXT",
                "sasl.mechanism",
                "SCRAM-SHA-256",
                "sasl.jaas.config",
                "org.apache.kafka.common.security.scram.ScramLoginModule required username=\"ann\" password=\"ann-secret\";");
    }
}
