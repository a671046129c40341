package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.hasEntry;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.hasKey;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThan;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Webhooks, at receivers on loopback. */
class PushIT {
    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    private final List<Receiver.Post> posts = new CopyOnWriteArrayList<>();
    private final AtomicInteger status = new AtomicInteger(200);

    @BeforeAll
    static void start() {
        node = TestNode.start(Receiver.allowed(NodeOptions.fresh("push").withProperty("jofka.groups.partitions", "1")));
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
            assertThat(WebhookVerifier.verdict(first, awaitPost(0)), is("valid"));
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
                    List.of(
                            WebhookVerifier.verdict(first, awaitPost(1)),
                            WebhookVerifier.verdict(second, awaitPost(1)),
                            WebhookVerifier.verdict(second, awaitPost(0))),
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

            assertThat(queue.peek("delayed").getFirst().path("deliveryCount").asInt(), is(1));
            status.set(410);
            queue.produce(1);
            assertThat(queue.describe().at("/push/state").asText(), is("throttled"));
            assertThat(Await.within(Duration.ofMillis(500), () -> posts.size() > 2), is(false));
            queue.put("/push", "{}").orFail();
            queue.awaitCount("paused", 1);
            status.set(204);
            queue.put("", "{'configs':{'queue.paused':false}}").orFail();
            assertThat(awaitPost(3).headers().get("jofka-delivery-count"), is("1"));
        }
    }

    @Test
    void anotherUrlEndsThePauseOfAnEndpointThatIsGone() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "gone-and-moved", 1, "");
        queue.produce(1);
        try (Receiver gone = new Receiver(_ -> 410);
                Receiver moved = receiver()) {
            String spec = "{'url':'" + gone.url() + "'}";
            queue.put("/push", spec).orFail();
            Await.until(
                    TestQueue.DEADLINE,
                    "the 410",
                    () -> queue.describe().at("/push/state").asText().equals("failing"));
            assertThat(queue.put("/push", spec).orFail().json().path("state").asText(), is("failing"));

            queue.put("/push", "{'url':'" + moved.url() + "'}").orFail();

            assertThat(awaitPost(0).body(), is("0"));
        }
    }

    @Test
    void anOutageDoesNotUseUpTheAttemptsOfTheBacklog() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "outage", 1, "'queue.backoff.ms':2000");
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
            status.set(200);
            Await.until(
                    TestQueue.DEADLINE,
                    "all records",
                    () -> queue.describe().at("/partitions/0/lag").asInt() == 0);
            assertThat(queue.describe().path("dead").asInt(), is(0));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {400, 500})
    void badRecordsDoNotStallAnEndpointThatWorks(int failure) throws IOException {
        TestQueue queue = TestQueue.create(
                node.api(), "bad-" + failure, 1, "'queue.backoff.ms':100,'share.delivery.count.limit':1000");
        try (Receiver receiver = new Receiver(post -> post.body().equals("good") && posts.add(post) ? 200 : failure)) {
            queue.produce(12);
            queue.put("/push", "{'url':'" + receiver.url() + "'}").orFail();
            Await.until(
                    TestQueue.DEADLINE,
                    "failures",
                    () -> queue.describe().path("push").has("lastError"));
            queue.produce(1, _ -> "{'value':'good'}");
            assertThat(awaitPost(0).body(), is("good"));
            node.api().delete("/queues/" + queue.name()).orFail();
        }
    }

    @Test
    void aThousandEventsThatFailDoNotDelayOneThatWorksAndTheirReasonHasTheResponse() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "typed", 1, "'share.delivery.count.limit':1");
        queue.produce(1_001, i -> "{'value':'" + (i == 1_000 ? "good" : i % 2) + "'}");
        try (Receiver receiver = new Receiver(
                post -> post.body().equals("good") && posts.add(post) ? 200 : 500 + Integer.parseInt(post.body()))) {
            queue.put("/push", "{'url':'" + receiver.url() + "','headerPrefix':'svix'}")
                    .orFail();

            assertThat(
                    awaitPost(0).headers().keySet(),
                    allOf(hasItems("svix-id", "svix-timestamp", "svix-signature"), not(hasItem("webhook-id"))));
            queue.awaitCount("dead", 1_000);
            assertThat(
                    queue.peek("dead").getFirst().path("reason").asText(),
                    is("The endpoint responded with status 500. Failure 500 of the receiver"));
            assertThat(queue.post("/discard", "{'reason':'failure 501'}").text(), is("{\"records\":500}"));
            assertThat(queue.peek("dead&reason=501"), empty());
        }
    }

    @Test
    void aProbeEndsTheBackOffOfAKeyAfterAnOutage() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "keyed", 1, "'queue.order':'key','queue.backoff.ms':'1d'");
        queue.produce(24, i -> "{'key':'k" + i % 12 + "','timestampMs':" + (System.currentTimeMillis() - 60_000) + "}");
        status.set(500);
        try (Receiver receiver = receiver()) {
            queue.put("/push", "{'url':'" + receiver.url() + "'}").orFail();
            queue.awaitCount("delayed", 12);
            assertThat(
                    "records that wait for their key",
                    queue.describe().path("oldestSeconds").asInt(),
                    greaterThan(59));
            status.set(200);

            Await.until(
                    TestQueue.DEADLINE,
                    "all records",
                    () -> queue.describe().at("/partitions/0/lag").asInt() == 0);
        }
    }

    @Test
    void aRewoundTimeIsMarkedLikeAReplay() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "rewound", 1, "");
        try (Receiver receiver = receiver()) {
            queue.put("/push", "{'url':'" + receiver.url() + "'}").orFail();
            String since = "'" + Instant.now().minus(Duration.ofDays(400)) + "'";
            queue.put("/schedules/report", "{'cron':'@yearly','missed':'latest','since':" + since + "}")
                    .orFail();
            String id = awaitPost(0).headers().get("webhook-id");

            queue.patch("/schedules/report", "{'rewindTo':'" + Instant.now().minus(Duration.ofDays(367)) + "'}")
                    .orFail();

            Await.until(
                    TestQueue.DEADLINE,
                    "the repeat",
                    () -> posts.stream()
                            .anyMatch(post -> post.headers().containsKey("jofka-resent-at")
                                    && Objects.equals(id, post.headers().get("webhook-id"))));
            assertThat(awaitPost(0).headers(), not(hasKey("jofka-resent-at")));
        }
    }

    @Test
    void aRedriveOfTheRetriesEndsAPause() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "recovered", 1, "");
        status.set(503);
        try (Receiver receiver = receiver()) {
            queue.put("/push", "{'url':'" + receiver.url() + "'}").orFail();
            queue.produce(1);
            queue.awaitCount("delayed", 1);
            status.set(200);

            assertThat(queue.post("/redrive", "{'state':'retrying'}").text(), is("{\"records\":1}"));
            assertThat(awaitPost(1).body(), is("0"));
        }
    }

    @Test
    void aChangeKeepsTheOtherSettingsAndTheConcurrency() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "changed", 1, "'queue.backoff.ms':'1d'");
        CompletableFuture<Integer> answer = new CompletableFuture<>();
        try (Receiver receiver = new Receiver(post -> posts.add(post) ? answer.join() : 500)) {
            queue.put("/push", "{'url':'" + receiver.url() + "','concurrency':1,'body':'record'}")
                    .orFail();
            queue.produce(2);
            assertThat(awaitPost(0).body(), containsString("\"offset\":0"));
            queue.put("/push", "{'rotateSecret':true}").orFail();
            assertThat(queue.describe().at("/push/body").asText(), is("record"));
            node.api().delete("/queues/changed/push").orFail();
            queue.put("/push", "{'url':'" + receiver.url() + "','concurrency':1,'body':'record'}")
                    .orFail();
            assertThat(Await.within(Duration.ofMillis(500), () -> posts.size() > 1), is(false));
            answer.complete(409);
            assertThat(awaitPost(1).body(), containsString("\"offset\":1"));
            queue.awaitCount("delayed", 2);
            assertThat(
                    "the back-off is longer than Retry-After",
                    Instant.parse(
                            queue.peek("delayed").getFirst().path("deliverAt").asText()),
                    greaterThan(Instant.now().plus(Duration.ofHours(23))));
        }
    }

    @Test
    void aRetryGetsItsTurnAmongNewRecordsThatFail() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "turns", 1, "'queue.backoff.ms':2000");
        queue.produce(1_000);
        try (Receiver receiver = new Receiver(
                post -> "2".equals(post.headers().get("jofka-delivery-count")) && posts.add(post) ? 200 : 500)) {
            queue.put("/push", "{'url':'" + receiver.url() + "'}").orFail();
            assertThat(Integer.parseInt(awaitPost(0).body()), lessThan(100));
            node.api().delete("/queues/turns").orFail();
        }
    }

    @Test
    void aNodeThatStopsFinishesItsRequests() throws IOException {
        try (TestNode first = TestNode.start(Receiver.allowed(NodeOptions.fresh("push-stop")));
                Receiver receiver = new Receiver(post ->
                        posts.add(post) && Await.within(Duration.ofSeconds(7), () -> !first.alive()) ? 500 : 200)) {
            TestQueue queue = TestQueue.create(first.api(), "stopped", 1, "");
            queue.put("/push", "{'url':'" + receiver.url() + "'}").orFail();
            queue.produce(1);
            assertThat(awaitPost(0).body(), is("0"));
            first.stop();
            try (TestNode second = first.again()) {
                assertThat(
                        new TestQueue(second.api(), "stopped")
                                .describe()
                                .at("/partitions/0/startOffset")
                                .asInt(),
                        is(1));
            }
        }
    }

    @Test
    void aPushThatWasReplacedPausesNothing() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "moved", 1, "");
        CompletableFuture<Integer> answer = new CompletableFuture<>();
        try (Receiver gone = new Receiver(post -> posts.add(post) ? answer.join() : 500);
                Receiver receiver = receiver()) {
            queue.put("/push", "{'url':'" + gone.url() + "'}").orFail();
            queue.produce(1);
            assertThat(awaitPost(0).body(), is("0"));
            queue.put("/push", "{'url':'" + receiver.url() + "'}").orFail();
            answer.complete(410);
            assertThat(awaitPost(1).body(), is("0"));
        }
    }

    @Test
    void retryAfterAlsoAppliesToARecordThatIsRejected() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "conflict", 1, "'queue.backoff.ms':0");
        status.set(409);
        try (Receiver receiver = receiver()) {
            queue.put("/push", "{'url':'" + receiver.url() + "'}").orFail();
            queue.produce(1);
            queue.awaitCount("delayed", 1);
            assertThat(posts.size(), is(1));
        }
    }

    @Test
    void anEndpointKeepsItsSecretAndHeadersAndGetsOnlyItsEvents() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "own", 1, "");
        String secret = "whsec_" + "abcd".repeat(8);
        try (Receiver receiver = receiver()) {
            String shown = queue.put(
                            "/push",
                            "{'url':'" + receiver.url() + "','secret':'" + secret
                                    + "','headers':{'Authorization':'Bearer abcd'},'where':'value.total > 10'}")
                    .orFail()
                    .text();
            List.of(1, 2)
                    .forEach(_ -> queue.put("/push", "{'rotateSecret':true}").orFail());
            List<String> values = List.of("{'total':1}", "{}", "{'total':12}");
            queue.produce(
                    3, i -> "{'value':" + values.get(i) + ",'headers':[{'name':'ce_type','value':'order payé'}]}");
            assertThat(WebhookVerifier.verdict(secret, awaitPost(0)), is("valid"));
            assertThat(
                    awaitPost(0).headers(),
                    allOf(hasEntry("authorization", "Bearer abcd"), hasEntry("ce-type", "order%20pay%C3%A9")));
            queue.awaitCount("locked", 0);
            assertThat(List.of(queue.job(0), queue.job(1), queue.job(2)), contains("excluded 0", "dead 1", "done 1"));
            assertThat(node.api().get("/queues/own/push/attempts").json().findValuesAsText("status"), contains("200"));
            assertThat(queue.post("/push/test", "").json().path("status").asInt(), is(200));
            assertThat(WebhookVerifier.verdict(secret, awaitPost(1)), is("valid"));
            assertThat(
                    shown
                            + queue.describe()
                            + node.api().get("/events?limit=1000").text(),
                    not(anyOf(containsString("abcdabcd"), containsString("Bearer abcd"))));
            for (String bad : List.of(
                    "'url':'" + receiver.url() + "/other'",
                    "'headers':{'Host':'a'}",
                    "'headers':{'A':'b\\r\\nC: d'}",
                    "'headers':{'A':1}",
                    "'secret':'short'",
                    "'where':'value >'")) {
                assertThat(bad, queue.put("/push", "{" + bad + "}").status(), is(422));
            }
        }
    }

    @Test
    void tooManyRequestsUseUpNoAttemptAndRejectionsCountAsFailing() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "slowed", 1, "'share.delivery.count.limit':1");
        status.set(429);
        try (Receiver receiver = receiver()) {
            queue.put("/push", "{'url':'" + receiver.url() + "'}").orFail();
            queue.produce(1);
            assertThat(awaitPost(1).headers().get("jofka-delivery-count"), is("1"));
            status.set(400);
            queue.produce(10);
            queue.awaitCount("dead", 11);
            assertThat(queue.describe().at("/push/state").asText(), is("failing"));
        }
    }

    @Test
    void skippedRecordsDoNotCountForTheRate() throws IOException {
        TestQueue queue =
                TestQueue.create(node.api(), "rare", 1, "'queue.rate.limit':1,'queue.rate.period.ms':3600000");
        queue.produce(2_000);
        try (Receiver receiver = receiver()) {
            queue.put("/push", "{'url':'" + receiver.url() + "','where':'offset >= 1990'}")
                    .orFail();
            assertThat(awaitPost(0).body(), is("1990"));
            assertThat(Await.within(Duration.ofMillis(500), () -> posts.size() > 1), is(false));
        }
    }

    @Test
    void recordsThatAlwaysAskForAPauseLetNewOnesPass() throws IOException {
        TestQueue queue = TestQueue.create(node.api(), "pausing", 1, "");
        queue.produce(3);
        try (Receiver receiver = new Receiver(post -> post.body().equals("2") && posts.add(post) ? 200 : 429)) {
            queue.put("/push", "{'url':'" + receiver.url() + "','concurrency':1}")
                    .orFail();
            assertThat(awaitPost(0).body(), is("2"));
            node.api().delete("/queues/pausing").orFail();
        }
    }

    @Test
    void silentEndpointsLeaveRequestsForAHealthyOne() throws IOException {
        // together they could take all requests of the node, for longer than the test waits
        List<TestQueue> silent = IntStream.range(0, 9)
                .mapToObj(i -> TestQueue.create(node.api(), "silent-" + i, 1, ""))
                .toList();
        try (ServerSocket endpoint = new ServerSocket(0, 4_096, InetAddress.getLoopbackAddress());
                Receiver receiver = receiver()) {
            for (TestQueue queue : silent) {
                queue.produce(256);
                queue.put(
                                "/push",
                                "{'url':'http://127.0.0.1:" + endpoint.getLocalPort()
                                        + "/hooks','concurrency':256,'timeoutMs':120000}")
                        .orFail();
                Await.until(
                        TestQueue.DEADLINE,
                        "its requests",
                        () -> queue.describe().path("locked").asInt() > 0);
            }
            TestQueue healthy = TestQueue.create(node.api(), "responding", 1, "");
            healthy.produce(100);
            healthy.put("/push", "{'url':'" + receiver.url() + "'}").orFail();
            assertThat(awaitPost(99).headers(), hasEntry("jofka-delivery-count", "1"));
            silent.forEach(queue -> node.api().delete("/queues/" + queue.name()).orFail());
        }
    }
}
