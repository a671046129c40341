package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.NodeModules;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Commands;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.NodeProcess;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Webhooks, at receivers on loopback. */
@Tag("slow")
class PushIT {
    @SuppressWarnings("NullAway.Init")
    private static NodeProcess node;

    private final List<Receiver.Post> posts = new CopyOnWriteArrayList<>();
    private final AtomicInteger status = new AtomicInteger(200);

    @BeforeAll
    static void start() {
        node = NodeProcess.start(
                Receiver.allowed(NodeOptions.fresh("push").withProperty("jofka.groups.partitions", "1")));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private Receiver receiver() throws IOException {
        return new Receiver(post -> {
            int code = status.get();
            posts.add(post);
            return code;
        });
    }

    private Receiver.Post awaitPost(int index) {
        Await.until(TestQueue.DEADLINE, "request " + index, () -> posts.size() > index);
        return posts.get(index);
    }

    private static String verdict(String secret, Receiver.Post post) {
        Path folder = NodeModules.install("tests/webhooks", "standardwebhooks")
                .resolve("../..")
                .normalize();
        String input = Rest.JSON
                .valueToTree(Map.of("secret", secret, "headers", post.headers(), "body", post.body()))
                .toString();
        return Commands.run(
                        TestQueue.DEADLINE,
                        List.of("node", "verify.js"),
                        input.getBytes(StandardCharsets.UTF_8),
                        Map.of(),
                        folder)
                .orFail()
                .strip();
    }

    @Test
    void theVerifierOfStandardWebhooksAcceptsBothSecretsOfARotation() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "signed", 1, "");
        try (Receiver receiver = receiver()) {
            String first = queue.put("/push", "{'url':'" + receiver.url() + "'}")
                    .orFail()
                    .json()
                    .required("secret")
                    .asText();
            queue.produce(1, _ -> "{'value':{'to':'zoë'}}");
            assertThat(awaitPost(0).headers().get("content-type"), is("application/json"));
            assertThat(verdict(first, awaitPost(0)), is("valid"));
            assertThat(queue.describe().toString(), not(containsString("whsec_")));
            queue.awaitCount("locked", 0);

            String second = queue.put("/push", "{'url':'" + receiver.url() + "','rotateSecret':true,'body':'record'}")
                    .orFail()
                    .json()
                    .required("secret")
                    .asText();
            queue.produce(1);
            assertThat(awaitPost(1).body(), containsString("\"offset\":1"));
            assertThat(
                    List.of(verdict(first, awaitPost(1)), verdict(second, awaitPost(1)), verdict(second, awaitPost(0))),
                    contains("valid", "valid", "invalid"));
        }
    }

    @Test
    void aRedirectFailsAndRetryAfterAndGoneAreHonoured() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "answers", 1, "'queue.backoff.ms':0");
        try (Receiver receiver = new Receiver(
                post -> posts.add(post) && posts.size() <= 2 ? 302 + 201 * (posts.size() - 1) : status.get())) {
            queue.put("/push", "{'url':'" + receiver.url() + "'}").orFail();
            queue.produce(1);
            queue.awaitCount("delayed", 1);
            assertThat(
                    posts.stream()
                            .map(post -> post.headers().get("webhook-id"))
                            .distinct()
                            .count(),
                    is(1L));
            assertThat(
                    Instant.parse(
                            queue.peek("delayed").getFirst().path("deliverAt").asText()),
                    greaterThan(Instant.now().plus(Duration.ofHours(1))));

            status.set(410);
            queue.produce(1);
            queue.awaitCount("paused", 1);
            status.set(204);
            queue.put("", "{'configs':{'queue.paused':false}}").orFail();
            assertThat(awaitPost(3).headers().get("jofka-delivery-count"), is("1"));
        }
    }

    @Test
    void anOutageDoesNotUseUpTheAttemptsOfTheBacklog() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "outage", 1, "'queue.backoff.ms':0");
        queue.produce(200);
        status.set(500);
        try (Receiver receiver = receiver()) {
            queue.put("/push", "{'url':'" + receiver.url() + "','concurrency':4}")
                    .orFail();
            Await.until(
                    TestQueue.DEADLINE,
                    "probing",
                    () -> queue.describe().at("/push/state").asText().equals("probing"));
            assertThat(queue.describe().at("/push/lastError").asText(), containsString("status 500"));
            assertThat(posts.size(), lessThan(30));
            status.set(200);
            Await.until(
                    TestQueue.DEADLINE,
                    "all records",
                    () -> queue.describe().at("/partitions/0/lag").asInt() == 0);
            assertThat(queue.describe().path("dead").asInt(), is(0));
        }
    }
}
