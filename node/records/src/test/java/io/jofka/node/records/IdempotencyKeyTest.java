package io.jofka.node.records;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.instanceOf;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.records.idempotency.IdempotencyConfig;
import io.jofka.node.records.idempotency.IdempotencyKey;
import io.jofka.node.records.idempotency.KeyEntry;
import io.jofka.node.records.idempotency.KeyedRequest;
import io.jofka.node.rest.MemoryLog;
import io.jofka.node.rest.data.exchange.DataLimits;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class IdempotencyKeyTest {
    private static final String BODY =
            "{\"records\":[{\"key\":\"a\",\"value\":1},{\"value\":2},{\"key\":\"b\",\"value\":3}]}";
    private DataServer server;

    @BeforeEach
    void start() {
        server = new DataServer();
        server.topic("t", 4);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static HttpResponse<String> post(DataServer to, String key, String body) {
        return to.post("/topics/t/records", body, "Idempotency-Key", key);
    }

    private static long stored(DataServer of) {
        long sum = 0;
        for (int p = 0;
                p < of.images.current().topic("t").orElseThrow().partitions().size();
                p++) {
            String page = of.get("/topics/t/partitions/" + p + "/records").body();
            sum += Long.parseLong(page.replaceAll("(?s).*\"highWatermark\":(\\d+).*", "$1"));
        }
        return sum;
    }

    @Test
    void aRepeatAnswersTheFirstResultAndStoresNothing() {
        HttpResponse<String> first = post(server, "k1", BODY);
        HttpResponse<String> second = post(server, "k1", BODY);
        assertThat(first.statusCode(), is(200));
        assertThat(second.statusCode(), is(200));
        assertThat(second.body(), is(first.body()));
        assertThat(first.headers().firstValue("idempotent-replayed").isPresent(), is(false));
        assertThat(second.headers().firstValue("idempotent-replayed").orElse(""), is("true"));
        assertThat(stored(server), is(3L));
    }

    @Test
    void anotherBodyWithTheSameKeyIsRefused() {
        post(server, "k2", BODY);
        HttpResponse<String> other = post(server, "k2", BODY.replace("3", "4"));
        assertThat(other.statusCode(), is(422));
        assertThat(other.body(), containsString("\"code\":\"KEY_REUSED\""));
        assertThat(stored(server), is(3L));
    }

    @Test
    void aRepeatAtAnotherNodeAfterARestartAnswersTheFirstResult() {
        HttpResponse<String> first = post(server, "k3", BODY);
        try (DataServer other =
                new DataServer(DataLimits.defaults(), server.images, server.log, IdempotencyConfig.defaults())) {
            HttpResponse<String> second = post(other, "k3", BODY);
            assertThat(second.body(), is(first.body()));
            assertThat(second.headers().firstValue("idempotent-replayed").orElse(""), is("true"));
        }
        assertThat(stored(server), is(3L));
    }

    @Test
    void afterACrashBetweenTheAppendAndTheRecordOfItsEndTheLogRecognisesTheRepeat() {
        // the end cannot be recorded: the topic of keys fails from the moment the records are appended
        post(server, "warm", "{\"records\":[{\"value\":0,\"partition\":0}]}");
        long before = stored(server);
        server.log.onAppend(server.partition("t", 3), () -> failKeys(true));
        HttpResponse<String> first =
                post(server, "k4", "{\"records\":[{\"value\":1,\"partition\":1},{\"value\":2,\"partition\":3}]}");
        assertThat(first.statusCode(), is(200));
        failKeys(false);
        try (DataServer other =
                new DataServer(DataLimits.defaults(), server.images, server.log, IdempotencyConfig.defaults())) {
            HttpResponse<String> second =
                    post(other, "k4", "{\"records\":[{\"value\":1,\"partition\":1},{\"value\":2,\"partition\":3}]}");
            assertThat(second.statusCode(), is(200));
            assertThat(second.body(), containsString("\"duplicate\":true"));
            assertThat(second.body().replace(",\"duplicate\":true", ""), is(first.body()));
            // the topic may have grown meanwhile: the entry still fixes where records go
            server.images.topic("t", 9, Map.of());
            HttpResponse<String> third =
                    post(other, "k4", "{\"records\":[{\"value\":1,\"partition\":1},{\"value\":2,\"partition\":3}]}");
            assertThat(third.headers().firstValue("idempotent-replayed").orElse(""), is("true"));
        }
        assertThat(stored(server), is(before + 2));
    }

    @Test
    void aRepeatThroughANodeThatReadTheKeysBeforeIsStillOne() {
        try (DataServer other =
                new DataServer(DataLimits.defaults(), server.images, server.log, IdempotencyConfig.defaults())) {
            String body = "{\"records\":[{\"key\":\"a\",\"value\":1},{\"key\":\"b\",\"value\":2}]}";
            for (int i = 0; i < 200; i++) {
                assertThat(post(other, "warm-" + i, body).statusCode(), is(200));
            }
            long before = stored(server);
            for (int i = 0; i < 20; i++) {
                HttpResponse<String> first = post(server, "twice-" + i, body);
                HttpResponse<String> second = post(other, "twice-" + i, body);
                HttpResponse<String> third = post(server, "twice-" + i, body);
                assertThat(first.statusCode(), is(200));
                assertThat(second.headers().firstValue("idempotent-replayed").orElse(""), is("true"));
                assertThat(second.body(), is(first.body()));
                assertThat(third.body(), is(first.body()));
                String changed = body.replace('2', '3');
                assertThat(post(other, "twice-" + i, changed).statusCode(), is(422));
            }
            assertThat(stored(server), is(before + 40));
        }
    }

    @Test
    void aRetryThatMayHaveStoredRecordsHasAnUnknownOutcomeIfTheKeysFail() {
        String body = "{\"records\":[{\"value\":1,\"partition\":1},{\"value\":2,\"partition\":3}]}";
        List.of(1, 3).forEach(p -> server.log.fail(server.partition("t", p), Fault.STORAGE_OFFLINE, "It is offline."));
        assertThat(post(server, "k9", body).statusCode(), is(503));
        server.log.heal(server.partition("t", 1));
        server.log.onAppend(server.partition("t", 1), () -> failKeys(true));
        assertThat(post(server, "k9", body).statusCode(), is(504));
        failKeys(false);
        server.log.heal(server.partition("t", 3));
        assertThat(stored(server), is(1L));
    }

    private void failKeys(boolean fails) {
        shards().forEach(shard -> {
            if (fails) {
                server.log.fail(shard, Fault.STORAGE_OFFLINE, "The log directory is offline.");
            } else {
                server.log.heal(shard);
            }
        });
    }

    private List<TopicPartition> shards() {
        int count = server.images
                .current()
                .topic(IdempotencyConfig.TOPIC)
                .orElseThrow()
                .partitions()
                .size();
        return IntStream.range(0, count)
                .mapToObj(shard -> server.partition(IdempotencyConfig.TOPIC, shard))
                .toList();
    }

    @Test
    void keysThatANewLeaderDoesNotKnowToBeCommittedAreNotTakenForNew() {
        HttpResponse<String> first = post(server, "k8", BODY);
        shards().forEach(server.log::forgetHighWatermark);
        try (DataServer other =
                new DataServer(DataLimits.defaults(), server.images, server.log, IdempotencyConfig.defaults())) {
            HttpResponse<String> second = post(other, "k8", BODY);
            assertThat(second.body(), is(first.body()));
            assertThat(second.headers().firstValue("idempotent-replayed").orElse(""), is("true"));
        }
        assertThat(stored(server), is(3L));
    }

    @Test
    void aStartWhoseAnswerWasLostIsAppendedAgainAndTheRequestGoesOn() {
        post(server, "warm", BODY);
        shards().forEach(shard -> server.log.loseResponses(shard, 1));
        assertThat(post(server, "k9", BODY).statusCode(), is(200));
        assertThat(
                post(server, "k9", BODY)
                        .headers()
                        .firstValue("idempotent-replayed")
                        .orElse(""),
                is("true"));
        assertThat(stored(server), is(6L));
    }

    @Test
    void aRequestThatFailedInPartIsCompletedByItsRepeat() {
        server.log.fail(server.partition("t", 3), Fault.NOT_ENOUGH_REPLICAS, "1 of 2 in sync.");
        String body = "{\"records\":[{\"value\":1,\"partition\":1},{\"value\":2,\"partition\":3}]}";
        assertThat(post(server, "k5", body).statusCode(), is(504));
        server.log.heal(server.partition("t", 3));
        HttpResponse<String> again = post(server, "k5", body);
        assertThat(again.statusCode(), is(200));
        assertThat(again.body(), containsString("\"failed\":0"));
        assertThat(stored(server), is(2L));
    }

    @Test
    void aRequestThatRunsRefusesItsRepeat() {
        byte[] digest = new byte[32];
        KeyedRequest begun = server.idempotency.begin(
                new IdempotencyKey("User:ann", "k6"), digest, 4, System.currentTimeMillis(), "");
        assertThat(begun, instanceOf(KeyedRequest.Fresh.class));
        KeyedRequest second = server.idempotency.begin(
                new IdempotencyKey("User:ann", "k6"), digest, 4, System.currentTimeMillis(), "");
        assertThat(((KeyedRequest.Rejected) second).fault(), is(Fault.REQUEST_RUNNING));
        server.idempotency.release(((KeyedRequest.Fresh) begun).ticket());
        assertThat(
                server.idempotency.begin(
                        new IdempotencyKey("User:ann", "k6"), digest, 4, System.currentTimeMillis(), ""),
                instanceOf(KeyedRequest.Resumed.class));
    }

    @Test
    void aRefusedBodyLeavesNoTraceOfItsKey() {
        assertThat(post(server, "k7", "{\"records\":[{\"partition\":99}]}").statusCode(), is(422));
        assertThat(post(server, "k7", BODY).statusCode(), is(200));
    }

    @Test
    void theNumberOfKeysHasALimit() {
        IdempotencyConfig one = new IdempotencyConfig(1, 2, 86_400_000, 86_400_000, 10, 5_000);
        try (DataServer small = new DataServer(DataLimits.defaults(), new MemoryImages(), new MemoryLog(), one)) {
            small.topic("t", 1);
            assertThat(post(small, "a", BODY).statusCode(), is(200));
            assertThat(post(small, "b", BODY).statusCode(), is(200));
            HttpResponse<String> third = post(small, "c", BODY);
            assertThat(third.statusCode(), is(429));
            assertThat(third.headers().firstValue("retry-after").isPresent(), is(true));
            assertThat(post(small, "a", BODY).statusCode(), is(200));
        }
    }

    @Test
    void keysExpire() {
        IdempotencyConfig brief = new IdempotencyConfig(1, 2, -1, 1_000, 10, 5_000);
        try (DataServer small = new DataServer(DataLimits.defaults(), new MemoryImages(), new MemoryLog(), brief)) {
            small.topic("t", 1);
            assertThat(post(small, "a", BODY).statusCode(), is(200));
            HttpResponse<String> again = post(small, "a", BODY);
            assertThat(again.headers().firstValue("idempotent-replayed").isPresent(), is(false));
            assertThat(stored(small), is(6L));
        }
    }

    @Test
    void badKeysAndCombinationsAreRefused() {
        assertThat(post(server, "x".repeat(256), BODY).statusCode(), is(400));
        assertThat(post(server, "a b", BODY).statusCode(), is(400));
        HttpResponse<String> acks = server.post("/topics/t/records?acks=1", BODY, "Idempotency-Key", "k");
        assertThat(acks.statusCode(), is(400));
        HttpResponse<String> lines = server.post(
                "/topics/t/records", "{\"value\":1}", "Idempotency-Key", "k", "Content-Type", "application/x-ndjson");
        assertThat(lines.statusCode(), is(400));
        assertThat(lines.body(), not(containsString("summary")));
    }

    private KeyedRequest begin(DataServer at, String principal, String key) {
        return begin(at, principal, key, 0);
    }

    private KeyedRequest begin(DataServer at, String principal, String key, int request) {
        byte[] digest = new byte[32];
        digest[0] = (byte) request;
        return at.idempotency.begin(new IdempotencyKey(principal, key), digest, 4, System.currentTimeMillis(), "");
    }

    @Test
    void anotherPrincipalCompletesTheSameRequestWithItsProducer() {
        KeyedRequest.Ticket first = ((KeyedRequest.Fresh) begin(server, "User:ann", "k")).ticket();
        KeyedRequest.Ticket second = ((KeyedRequest.Resumed) begin(server, "User:bob", "k")).ticket();
        assertThat(second.entry().producerId(), is(first.entry().producerId()));
        server.idempotency.finish(second, List.of());
        assertThat(begin(server, "User:ann", "k"), instanceOf(KeyedRequest.Replay.class));
    }

    @Test
    void aRetryIsRecognizedThoughTheTopicWouldRejectItsRecordsByThen() {
        String first = post(server, "aged", BODY).body();
        server.images.topic("t", 4, Map.of("cleanup.policy", "compact"));
        assertThat(post(server, "aged", BODY).body(), is(first));
        assertThat(post(server, "new", BODY).statusCode(), is(422));
    }

    @Test
    void aKeyBelongsToItsPrincipalUnlessTheRequestIsTheSameOrAnEarlierVersionHasStoredIt() {
        for (String owner : List.of("User:ann", "")) {
            server.idempotency.finish(((KeyedRequest.Fresh) begin(server, owner, "of-" + owner)).ticket(), List.of());
        }
        assertThat(begin(server, "User:ann", "of-User:ann"), instanceOf(KeyedRequest.Replay.class));
        assertThat(begin(server, "User:bob", "of-User:ann"), instanceOf(KeyedRequest.Replay.class));
        assertThat(begin(server, "User:bob", "of-User:ann", 1), instanceOf(KeyedRequest.Fresh.class));
        assertThat(begin(server, "User:ann", "of-User:ann"), instanceOf(KeyedRequest.Replay.class));
        assertThat(((KeyedRequest.Rejected) begin(server, "User:ann", "of-User:ann", 2)).fault(), is(Fault.KEY_REUSED));
        assertThat(((KeyedRequest.Rejected) begin(server, "User:bob", "of-", 1)).fault(), is(Fault.KEY_REUSED));
        assertThat(begin(server, "User:bob", "of-"), instanceOf(KeyedRequest.Replay.class));
    }

    @Test
    void finishedRequestsPassTheirProducerOnAndOvertakeThoseThatResumedThem() {
        KeyedRequest.Ticket first = ((KeyedRequest.Fresh) begin(server, "User:ann", "first")).ticket();
        try (DataServer other = new DataServer(server)) {
            KeyedRequest.Ticket resumed = ((KeyedRequest.Resumed) begin(other, "User:ann", "first")).ticket();
            assertThat(other.idempotency.checkFinishedElsewhere(resumed), is(Optional.empty()));
            server.idempotency.finish(first, List.of());
            assertThat(
                    other.idempotency.checkFinishedElsewhere(resumed).orElseThrow(),
                    instanceOf(KeyedRequest.Replay.class));
            other.idempotency.finish(resumed, List.of());
            KeyEntry elsewhere = ((KeyedRequest.Fresh) begin(other, "User:ann", "elsewhere"))
                    .ticket()
                    .entry();
            assertThat(elsewhere.producerId(), not(first.entry().producerId()));
        }
        KeyEntry next = ((KeyedRequest.Fresh) begin(server, "User:ann", "next"))
                .ticket()
                .entry();
        assertThat(next.producerId() + "/" + next.epoch(), is(first.entry().producerId() + "/1"));
    }

    @Test
    void anUnfinishedRequestThatThePartitionsMayHaveForgottenIsNotRepeated() {
        server.idempotency.release(((KeyedRequest.Fresh) begin(server, "User:ann", "old")).ticket());
        try (DataServer later = new DataServer(
                DataLimits.defaults(),
                server.images,
                server.log,
                new IdempotencyConfig(8, 100, 86_400_000, -1, 10, 5_000))) {
            assertThat(((KeyedRequest.Rejected) begin(later, "User:ann", "old")).fault(), is(Fault.DUPLICATE_SEQUENCE));
        }
    }

    @Test
    void theHeadersOfARecordBelongToTheRequestAndItsTimeoutDoesNot() {
        BiFunction<String, String, HttpResponse<String>> event = (query, id) -> server.post(
                "/topics/t/records/raw" + query,
                "body",
                "Idempotency-Key",
                "event",
                "Content-Type",
                "text/plain",
                "ce-specversion",
                "1.0",
                "ce-source",
                "s",
                "ce-type",
                "t",
                "ce-id",
                id);
        assertThat(event.apply("?timeoutMs=1000", "1").statusCode(), is(200));
        assertThat(event.apply("?timeoutMs=9000", "1").statusCode(), is(200));
        assertThat(event.apply("?timeoutMs=1000", "2").statusCode(), is(422));
        assertThat(stored(server), is(1L));
        assertThat(
                server.post("/topics/t/records/raw", BODY, "Idempotency-Key", "plain")
                        .statusCode(),
                is(200));
        assertThat(
                server.post("/topics/t/records/raw", BODY, "Idempotency-Key", "plain", "Jofka-Header-A", "b")
                        .statusCode(),
                is(422));
        assertThat(post(server, "plain", BODY).statusCode(), is(422));
        assertThat(
                server.post(
                                "/topics/t/partitions/0/batches",
                                "x",
                                "Idempotency-Key",
                                "k",
                                "Content-Type",
                                "application/vnd.jofka.record-batches")
                        .statusCode(),
                is(400));
    }

    @Test
    void aRetryAtAnUnavailablePartitionDoesNotClaimThatNothingIsStored() {
        String body = "{\"records\":[{\"value\":1,\"partition\":0}]}";
        server.log.loseResponses(server.partition("t", 0), 1);
        assertThat(post(server, "lost", body).statusCode(), is(504));
        server.log.fail(server.partition("t", 0), Fault.NOT_ENOUGH_REPLICAS, "Too few replicas are in sync.");
        assertThat(post(server, "lost", body).statusCode(), is(504));
        server.log.heal(server.partition("t", 0));
        assertThat(post(server, "lost", body).statusCode(), is(200));
        assertThat(stored(server), is(1L));
    }
}
