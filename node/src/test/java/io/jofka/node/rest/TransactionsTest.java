package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.node.broker.TransactionAdmission.Producer;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.transactions.machine.ProducerEpoch;
import io.jofka.node.transactions.machine.TransactionRequest.Init;
import io.jofka.node.transactions.machine.TransactionResponse.Owner;
import java.net.http.HttpResponse;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TransactionsTest {
    private static final String ID = "a/b";
    private static final String PATH = "/api/v1/transactions/a%2Fb";

    private final WholeRestNode node = new WholeRestNode();

    @BeforeEach
    void begin() {
        node.post("/api/v1/topics", "{\"name\":\"t\",\"partitions\":2}");
        Producer producer = own(ID);
        node.transactions
                .admit(
                        new TopicPartition(
                                node.cluster.current().topic("t").orElseThrow().id(), 1),
                        producer)
                .join();
        node.transactions.admit("g", producer).join();
        own("idle");
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private Producer own(String id) {
        Init init = new Init(id, 60_000, Optional.empty());
        if (node.transactions.ask(init, 1).join() instanceof Outcome.Ok<Owner>(Owner(ProducerEpoch owner))) {
            return new Producer(id, owner.id(), owner.epoch(), true);
        }
        throw new AssertionError("not initialized");
    }

    @Test
    void listShowsStatesAndFilters() {
        assertThat(
                node.get("/api/v1/transactions").body(),
                allOf(containsString("\"transaction\":\"a/b\""), containsString("\"total\":2")));
        assertThat(
                node.get("/api/v1/transactions?state=ongoing,prepareAbort").body(),
                allOf(containsString("\"timesOutAt\":"), not(containsString("idle"))));
        assertThat(
                node.get("/api/v1/transactions?idPrefix=id").body(),
                allOf(containsString("\"state\":\"empty\""), containsString("\"total\":1")));
        assertThat(
                node.get("/api/v1/transactions?olderThanMs=3600000").body(),
                containsString("\"items\":[],\"total\":0"));
        assertThat(node.get("/api/v1/transactions?state=open").statusCode(), is(400));
    }

    @Test
    void aTransactionShowsItsPartitionsAndGroups() {
        assertThat(
                node.get(PATH).body(),
                allOf(
                        containsString("\"partitions\":[{\"partitions\":[1],\"topic\":\"t\"}]"),
                        containsString("\"groups\":[\"g\"]"),
                        containsString("\"coordinator\":1")));
        assertThat(node.get("/api/v1/transactions/none").statusCode(), is(404));
    }

    @Test
    void anIdHasAtMostAThousandCharacters() {
        String path = "/api/v1/transactions/" + "a".repeat(1_000);
        assertThat(node.send("PUT", path, "{}").statusCode(), is(200));
        assertThat(node.send("PUT", path + "a", "{}").body(), containsString("at most 1000 characters"));
    }

    @Test
    void anOperatorAbortsAnOpenTransactionAndMayRepeatThat() {
        HttpResponse<String> planned = node.post(PATH + "/abort?dryRun=true", "");
        assertThat(planned.body(), containsString("\"state\":\"ongoing\""));
        assertThat(node.get(PATH).body(), containsString("\"state\":\"ongoing\""));
        for (int i = 0; i < 2; i++) {
            assertThat(node.post(PATH + "/abort", "").body(), containsString("Abort\""));
        }
        assertThat(node.get(PATH).body(), containsString("\"state\":\"completeAbort\""));
        HttpResponse<String> nothing = node.post("/api/v1/transactions/idle/abort", "");
        assertThat(nothing.statusCode(), is(409));
        assertThat(nothing.body(), containsString("INVALID_TXN_STATE"));
    }
}
