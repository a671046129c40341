package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.node.common.TopicPartition;
import io.jofka.node.rest.data.exchange.TransactionCursor;
import java.net.http.HttpResponse;
import java.util.Map;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the owner of a transactional id does with its cursor. */
final class OwnTransactionsTest {
    private static final Pattern CURSOR = Pattern.compile("\"cursor\":\"([^\"]+)\"");
    private static final String PATH = "/api/v1/transactions/mine";

    private final WholeRestNode node = new WholeRestNode();

    @BeforeEach
    void createTopic() {
        assertThat(
                node.post("/api/v1/topics", "{\"name\":\"t\",\"partitions\":3}").statusCode(), is(201));
    }

    @AfterEach
    void stop() {
        node.close();
    }

    private static String cursor(HttpResponse<String> response) {
        Matcher found = CURSOR.matcher(response.body());
        assertThat(response.body(), found.find(), is(true));
        return found.group(1);
    }

    private String own() {
        return cursor(node.send("PUT", PATH, ""));
    }

    private HttpResponse<String> produce(String cursor, String value) {
        return node.post(
                "/api/v1/topics/t/records",
                "{\"records\":[{\"value\":\"" + value + "\"}]}",
                "Jofka-Transaction",
                cursor);
    }

    private HttpResponse<String> end(String how, String cursor) {
        return node.post(PATH + "/" + how, "{\"cursor\":\"" + cursor + "\"}");
    }

    private static void assertProblem(HttpResponse<String> response, int status, String code) {
        assertThat(response.body(), response.statusCode(), is(status));
        assertThat(response.body(), containsString("\"code\":\"" + code + "\""));
    }

    @Test
    void eachResponseHasTheCursorForTheNextRequest() {
        String cursor = own();
        for (int transaction = 0; transaction < 3; transaction++) {
            for (int record = 0; record < 5; record++) {
                cursor = cursor(produce(cursor, "v" + record));
            }
            assertThat(node.get(PATH).body(), containsString("\"state\":\"ongoing\""));
            cursor = cursor(end(transaction == 1 ? "abort" : "commit", cursor));
        }
        assertThat(node.get(PATH).body(), containsString("\"state\":\"completeCommit\""));
    }

    @Test
    void aRepeatedRequestStoresNothingAgain() {
        String first = own();
        HttpResponse<String> stored = produce(first, "v");
        HttpResponse<String> again = produce(first, "v");
        assertThat(again.body(), containsString("\"duplicate\":true"));
        String results = stored.body().substring(0, stored.body().indexOf(",\"failed\""));
        assertThat("the same offset and timestamp", again.body(), containsString(results));
        String last = cursor(produce(cursor(again), "w"));
        String next = cursor(end("commit", last));
        assertThat(cursor(end("commit", last)), is(next));
        String afterEmpty = cursor(end("commit", next));
        assertThat(afterEmpty, not(next));
        assertThat(cursor(end("commit", next)), is(afterEmpty));
    }

    /** As instrumented HTTP clients do. */
    @Test
    void aRepeatedRequestMayHaveATraceOfItsOwn() {
        String cursor = own();
        for (int attempt = 1; attempt <= 2; attempt++) {
            HttpResponse<String> answer = node.post(
                    "/api/v1/topics/t/records",
                    "{\"records\":[{\"value\":1}]}",
                    "Jofka-Transaction",
                    cursor,
                    "traceparent",
                    "00-0af7651916cd43dd8448eb211c80319c-00f067aa0ba902b" + attempt + "-01");
            assertThat(answer.body(), answer.statusCode(), is(200));
        }
    }

    /** The coordinator may have lost what it stored. */
    @Test
    void aCommitOfRecordsThatNoTransactionHasIsRejected() {
        TransactionCursor cursor = TransactionCursor.ofBody(own(), PATH.substring(PATH.lastIndexOf('/') + 1));

        String records = cursor.after(Map.of(new TopicPartition(new UUID(1, 2), 0), 1), cursor.index())
                .encode();
        assertProblem(end("commit", records), 409, "INVALID_TXN_STATE");
    }

    @Test
    void damagedBatchesAreAMistakeOfTheClient() {
        String own = own();
        for (int bytes : new int[] {1, 100}) {
            HttpResponse<String> answer = node.post(
                    "/api/v1/topics/t/partitions/0/batches",
                    "x".repeat(bytes),
                    "Jofka-Transaction",
                    own,
                    "Content-Type",
                    "application/vnd.jofka.record-batches");
            assertProblem(answer, 422, "CORRUPT_BATCH");
        }
    }

    @Test
    void aCursorCannotBeUsedForOtherRecords() {
        String first = own();
        String second = cursor(produce(first, "v"));
        assertProblem(produce(first, "other"), 409, "DUPLICATE_SEQUENCE");
        assertThat(produce(second, "other").statusCode(), is(200));
    }

    @Test
    void damagedAndForeignCursorsChangeNothing() {
        String cursor = own();
        String reader = cursor(node.get("/api/v1/topics/t/records"));
        for (String bad : new String[] {"x", cursor.substring(1), cursor + "A", reader}) {
            assertProblem(produce(bad, "v"), 400, "INVALID_PARAMETER");
            assertProblem(end("commit", bad), 400, "INVALID_PARAMETER");
            assertProblem(end("abort", bad), 400, "INVALID_PARAMETER");
        }
        assertProblem(
                node.post("/api/v1/transactions/other/commit", "{\"cursor\":\"" + cursor + "\"}"),
                400,
                "INVALID_PARAMETER");
        assertThat(node.get("/api/v1/topics/t/records").body(), containsString("\"records\":[]"));
        assertThat(node.get(PATH).body(), containsString("\"state\":\"empty\""));
    }

    @Test
    void whoeverTakesOverTheTransactionalIdFencesTheOwnerBefore() {
        String old = cursor(produce(own(), "v"));
        String now = own();
        assertProblem(produce(old, "w"), 409, "FENCED_TRANSACTIONAL_ID");
        assertProblem(end("commit", old), 409, "FENCED_TRANSACTIONAL_ID");
        assertProblem(end("abort", old), 409, "FENCED_TRANSACTIONAL_ID");
        assertThat(produce(now, "v").statusCode(), is(200));
    }

    @Test
    void theOwnerContinuesAfterAnOperatorHasAbortedItsTransaction() {
        String cursor = cursor(produce(own(), "v"));
        node.post(PATH + "/abort", "");
        assertProblem(end("commit", cursor), 409, "FENCED_TRANSACTIONAL_ID");
        assertThat(produce(cursor(end("abort", cursor)), "w").statusCode(), is(200));
    }

    /** A repeated request could otherwise choose another partition, and the record would be there twice. */
    @Test
    void aTopicThatChangesEndsTheTransaction() {
        String cursor = cursor(produce(own(), "v"));
        node.send("PATCH", "/api/v1/topics/t", "{\"partitions\":5}");
        assertProblem(produce(cursor, "w"), 409, "TRANSACTION_ABORTABLE");
        assertThat(produce(cursor(end("abort", cursor)), "w").statusCode(), is(200));
    }

    @Test
    void whatCannotBeRepeatedIsNotPartOfATransaction() {
        String cursor = own();
        String records = "/api/v1/topics/t/records";
        String body = "{\"records\":[{\"value\":1}]}";
        assertProblem(
                node.post(
                        records, "{\"value\":1}", "Jofka-Transaction", cursor, "Content-Type", "application/x-ndjson"),
                400,
                "INVALID_PARAMETER");
        assertProblem(
                node.post(records, body, "Jofka-Transaction", cursor, "Idempotency-Key", "k"),
                400,
                "INVALID_PARAMETER");
        assertProblem(node.post(records + "?acks=1", body, "Jofka-Transaction", cursor), 400, "INVALID_PARAMETER");
        assertThat(node.get(PATH).body(), containsString("\"state\":\"empty\""));
    }

    @Test
    void offsetsAreCheckedBeforeTheyJoin() {
        String cursor = own();
        String start = "{\"cursor\":\"" + cursor + "\",\"group\":\"g\"";
        assertProblem(node.post(PATH + "/offsets", start + "}"), 422, "INVALID_BODY");
        assertProblem(node.post(PATH + "/offsets", start + ",\"member\":\"m\"}"), 422, "INVALID_BODY");
        assertProblem(
                node.post(PATH + "/offsets", start + ",\"offsets\":[{\"topic\":\"t\",\"partition\":9,\"offset\":1}]}"),
                404,
                "UNKNOWN_TOPIC_OR_PARTITION");
        assertThat(node.get(PATH).body(), containsString("\"state\":\"empty\""));
        assertThat(
                node.post(PATH + "/offsets", start + ",\"offsets\":[{\"topic\":\"t\",\"partition\":0,\"offset\":1}]}")
                        .statusCode(),
                is(204));
        assertThat(
                node.get(PATH).body(),
                allOf(containsString("\"groups\":[\"g\"]"), containsString("\"state\":\"ongoing\"")));
        assertThat("pending", node.get("/api/v1/groups/g/offsets").body(), not(containsString("\"offset\":1")));
    }

    @Test
    void timeoutsOutOfRangeAreRejected() {
        assertProblem(node.send("PUT", PATH, "{\"timeoutMs\":0}"), 422, "INVALID_BODY");
        assertProblem(node.send("PUT", PATH, "{\"timeoutMs\":999999999}"), 422, "INVALID_TRANSACTION_TIMEOUT");
    }
}
