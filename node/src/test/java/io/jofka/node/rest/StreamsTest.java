package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import java.net.http.HttpResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class StreamsTest {
    private static final String EXCHANGE = "/api/v1/streams/app/members/m/exchange";

    private final WholeRestNode node = new WholeRestNode();

    @AfterEach
    void stop() {
        node.close();
    }

    private static String report(String arrows, String responses) {
        return "{\"tasks\":1,\"ownTasks\":1,\"steps\":[{\"kind\":\"topic\",\"name\":\"lines\",\"in\":0,\"out\":5,"
                + "\"errors\":0,\"lag\":3}],\"arrows\":" + arrows + ",\"taskFigures\":[],\"answers\":" + responses
                + "}";
    }

    @Test
    void aMemberIsShownAndItsAnswerReachesWhoAsked() throws Exception {
        assertThat(node.get("/api/v1/streams").body(), containsString("\"items\":[]"));
        assertThat(node.get("/api/v1/streams/app").statusCode(), is(404));

        HttpResponse<String> idle = node.post(EXCHANGE, report("[]", "[]"));
        assertThat(idle.body(), is("{\"items\":[]}"));

        assertThat(node.get("/api/v1/streams").body(), containsString("\"application\":\"app\""));
        assertThat(node.get("/api/v1/streams/app").body(), containsString("\"lag\":3"));

        CompletableFuture<HttpResponse<String>> asked = CompletableFuture.supplyAsync(
                () -> node.get("/api/v1/streams/app/tables/count/rows?key=to"), Thread::startVirtualThread);
        HttpResponse<String> question = node.post(EXCHANGE + "?waitMs=2000", report("[]", "[]"));
        while (question.body().equals(idle.body()) && !asked.isDone()) {
            question = node.post(EXCHANGE + "?waitMs=2000", report("[]", "[]"));
        }
        assertThat(question.body(), containsString("\"key\":\"to\""));
        String id = question.body().replaceAll(".*\"id\":(\\d+).*", "$1");
        node.post(
                EXCHANGE,
                report(
                        "[]",
                        "[{\"id\":" + id + ",\"tasks\":[0],\"rows\":[{\"task\":0,\"key\":\"to\",\"value\":\"2\"}]}]"));

        HttpResponse<String> row = asked.get(60, TimeUnit.SECONDS);
        assertThat(row.body(), is("{\"items\":[{\"key\":\"to\",\"task\":0,\"value\":\"2\"}]}"));
    }

    @Test
    void namesThatNoGroupOrMemberCanHaveAreRejected() {
        String tooLong = "x".repeat(250);
        for (String path :
                List.of(EXCHANGE.replace("/app/", "/" + tooLong + "/"), EXCHANGE.replace("/m/", "/" + tooLong + "/"))) {
            HttpResponse<String> response = node.post(path, report("[]", "[]"));
            assertThat(response.statusCode(), is(400));
            assertThat(response.body(), containsString("at most 249 characters"));
        }
        assertThat(node.get("/api/v1/streams").body(), containsString("\"items\":[]"));
    }

    /** The library for stream processing relies on this: it leaves such nodes alone. */
    @Test
    void aNodeWithoutTheOperationSaysSo() {
        HttpResponse<String> unknown = node.post(EXCHANGE.replace("streams", "later"), report("[]", "[]"));
        assertThat(unknown.statusCode(), is(404));
        assertThat(unknown.body(), containsString("\"retriable\":false"));
    }

    /** No member could read it, which would look like a task that moves. */
    @Test
    void aKeyThatIsNoBase64IsRejected() {
        HttpResponse<String> row = node.get("/api/v1/streams/app/tables/count/rows?format=base64&key=a-b");
        assertThat(row.statusCode(), is(400));
        assertThat(row.body(), containsString("'key' must be base64"));
    }

    @Test
    void aSilentMemberIsAProblemThatMayPass() {
        node.post(EXCHANGE, report("[]", "[]"));
        HttpResponse<String> row = node.get("/api/v1/streams/app/tables/count/rows?key=to");
        assertThat(row.statusCode(), is(503));
        assertThat(row.body(), containsString("Task 0 of app cannot answer now: it is restored or moved."));
    }

    @Test
    void aReportThatCannotBeDrawnIsRefused() {
        HttpResponse<String> rejected = node.post(EXCHANGE, report("[{\"from\":0,\"to\":1,\"lookup\":false}]", "[]"));
        assertThat(rejected.statusCode(), is(422));
        assertThat(rejected.body(), containsString("An arrow leads to a step that is not in the report."));
        assertThat(node.get("/api/v1/streams/app").statusCode(), is(404));
    }
}
