package io.jofka.node.transactions.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.api.fault.Fault;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.records.idempotency.IdempotencyConfig;
import io.jofka.node.transactions.machine.TransactionFilter;
import io.jofka.node.transactions.machine.TransactionResponse.Listing;
import io.jofka.node.transactions.machine.TransactionState;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A whole transaction in one request. */
class RequestTransactionTest {
    private static final String BODY = "{\"records\":[{\"topic\":\"a\",\"value\":1},{\"topic\":\"b\",\"value\":2},"
            + "{\"topic\":\"a\",\"value\":3}]}";

    private static final String[] JSON = {"Content-Type", "application/json"};

    private TransactionServer server;

    @BeforeEach
    void start() {
        server = new TransactionServer();
        server.topic("a", 1);
        server.topic("b", 1);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static HttpResponse<String> post(TransactionServer to, String key, String body) {
        return to.post("/transactions", body, "Idempotency-Key", key, "Content-Type", "application/json");
    }

    private String read(String topic) {
        return server.get("/topics/" + topic + "/partitions/0/records").body().replaceAll("\"timestampMs\":\\d+,", "");
    }

    @Test
    void eachRecordGoesToItsTopicAndHasItsResult() {
        for (int i = 0; i < 3; i++) {
            HttpResponse<String> stored = server.post("/transactions", BODY, "Content-Type", "application/json");
            assertThat(
                    stored.body().replaceAll(",\"timestampMs\":\\d+", ""),
                    is("{\"results\":[{\"partition\":0,\"offset\":" + 2 * i + "},{\"partition\":0,\"offset\":" + i
                            + "},{\"partition\":0,\"offset\":" + (2 * i + 1) + "}],\"failed\":0}"));
        }
    }

    @Test
    void aNodeThatWasIdleForLongStillHasTransactions() {
        assertThat(server.post("/transactions", BODY, JSON).statusCode(), is(200));
        server.transactions.forget();
        HttpResponse<String> stored = server.post("/transactions", BODY, JSON);
        assertThat(stored.body(), stored.statusCode(), is(200));
        assertThat(read("b"), containsString("\"highWatermark\":2"));
    }

    /** Readers of the other partitions would wait for its timeout otherwise. */
    @Test
    void aPartitionWithoutAnAnswerAbortsTheTransaction() {
        server.log.loseResponses(server.partition("b", 0), 1);
        HttpResponse<String> failed = server.post("/transactions", BODY, JSON);
        assertThat("nothing is stored: " + failed.body(), failed.statusCode(), is(503));
        assertNoOpenTransaction();
    }

    private void assertNoOpenTransaction() {
        TransactionFilter open = new TransactionFilter(Set.of(TransactionState.ONGOING), "__", Long.MAX_VALUE);
        assertThat(server.transactions.list(open, 1).join(), is(new Outcome.Ok<>(new Listing(List.of()))));
    }

    @Test
    void aRequestWithAKeyThatIsRejectedForNowLeavesNoOpenTransaction() {
        server.log.fail(server.partition("b", 0), Fault.NOT_ENOUGH_REPLICAS, "one replica is in sync");
        assertThat(post(server, "k", BODY).statusCode(), is(503));
        assertNoOpenTransaction();
        server.log.heal(server.partition("b", 0));
        HttpResponse<String> repeated = post(server, "k", BODY);
        assertThat("after the aborted ones", repeated.body(), containsString("\"offset\":3"));
        assertThat(post(server, "k", BODY).body(), is(repeated.body()));
    }

    @Test
    void aRequestWithoutAnOutcomeIsAbortedAndRepeatedByAnotherNode() {
        server.log.loseResponses(server.partition("b", 0), 1);
        assertThat(post(server, "k", BODY).statusCode(), is(504));
        assertNoOpenTransaction();
        try (TransactionServer other = new TransactionServer(server)) {
            HttpResponse<String> repeated = post(other, "k", BODY);
            assertThat(repeated.body(), repeated.statusCode(), is(200));
            assertThat(post(server, "k", BODY).body(), is(repeated.body()));
        }
        assertThat("two aborted and two committed", read("a"), containsString("\"highWatermark\":4"));
        assertThat("one aborted and one committed", read("b"), containsString("\"highWatermark\":2"));
    }

    /** The end of the request cannot be recorded, as if the node had died after the commit. */
    @Test
    void aCommittedRequestIsNotCarriedOutAgain() {
        assertThat(post(server, "warm", BODY).statusCode(), is(200));
        server.log.onAppend(server.partition("b", 0), () -> failKeys(true));
        HttpResponse<String> first = post(server, "k", BODY);
        assertThat(first.statusCode(), is(200));
        failKeys(false);
        try (TransactionServer other = new TransactionServer(server)) {
            assertThat(post(other, "k", BODY).body(), is(first.body()));
        }
        assertThat(read("b"), containsString("\"highWatermark\":2"));
    }

    private void failKeys(boolean fails) {
        for (int shard = 0; shard < IdempotencyConfig.defaults().shards(); shard++) {
            TopicPartition keys = server.partition(IdempotencyConfig.TOPIC, shard);
            if (fails) {
                server.log.fail(keys, Fault.STORAGE_OFFLINE, "The log directory is offline.");
            } else {
                server.log.heal(keys);
            }
        }
    }

    @Test
    void aRefusedRecordAbortsTheTransactionAndTheRequestCanBeCorrected() {
        server.log.fail(server.partition("b", 0), Fault.INVALID_TIMESTAMP, "too old");
        assertThat(post(server, "k", BODY).statusCode(), is(422));
        server.log.heal(server.partition("b", 0));
        HttpResponse<String> repeated = post(server, "k", BODY);
        assertThat(repeated.body(), repeated.statusCode(), is(200));
        assertThat("after the aborted ones", repeated.body(), containsString("\"offset\":2"));
    }

    @Test
    void faultsAreLocatedAndNothingIsStored() {
        HttpResponse<String> wrong = server.post(
                "/transactions",
                "{\"records\":[{\"topic\":\"a\",\"value\":1},{\"topic\":\"none\",\"value\":2},{\"value\":3}]}",
                "Content-Type",
                "application/json");
        assertThat(wrong.body(), containsString("\"pointer\":\"/records/1/topic\""));
        assertThat(wrong.body(), containsString("\"pointer\":\"/records/2/topic\""));
        HttpResponse<String> offsets = server.post(
                "/transactions",
                "{\"records\":[{\"topic\":\"a\",\"value\":1}],\"offsets\":{\"grup\":\"g\"}}",
                "Content-Type",
                "application/json");
        assertThat(offsets.statusCode(), is(422));
        assertThat(offsets.body(), containsString("\"pointer\":\"/offsets/grup\""));
        assertThat(read("a"), containsString("\"highWatermark\":0"));
    }

    @Test
    void offsetsAreCheckedBeforeARecordIsStored() {
        String body = "{\"records\":[{\"topic\":\"a\",\"value\":1}],\"offsets\":{\"group\":\"g\",\"offsets\":"
                + "[{\"topic\":\"none\",\"partition\":0,\"offset\":1}]}}";
        assertThat(server.post("/transactions", body, JSON).statusCode(), is(404));
        assertThat(post(server, "k", body).statusCode(), is(404));
        assertThat(read("a"), containsString("\"highWatermark\":0"));
    }
}
