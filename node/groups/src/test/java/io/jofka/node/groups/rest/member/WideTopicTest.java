package io.jofka.node.groups.rest.member;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** A topic of more partitions than one request may name, read in every way. */
class WideTopicTest {
    private static final int PARTITIONS = 3_000;

    private static GroupServer server;

    @BeforeAll
    static void start() {
        server = new GroupServer();
        server.topic("wide", PARTITIONS);
        server.topic("tailed", PARTITIONS);
        write("wide", 2_900, 1);
        write("wide", 1_500, 2);
    }

    @AfterAll
    static void stop() {
        server.close();
    }

    private static void write(String topic, int partition, int value) {
        String body = "{\"records\":[{\"value\":" + value + "}]}";
        assertThat(
                server.post("/topics/" + topic + "/partitions/" + partition + "/records", body)
                        .statusCode(),
                is(200));
    }

    @Test
    void linesAndPagesHaveAllRecordsAndGoOn() {
        String lines = server.get("/topics/wide/records", "Accept", "application/x-ndjson")
                .body();
        assertThat(lines.lines().filter(line -> line.contains("\"offset\"")).count(), is(2L));
        JsonNode first = RestMember.json(server.get("/topics/wide/records?maxRecords=1"));
        JsonNode second = RestMember.json(
                server.get("/topics/wide/records?cursor=" + first.path("cursor").asText()));
        assertThat(first.path("records").size() + second.path("records").size(), is(2));
        assertThat(second.path("atEnd").asBoolean(), is(true));
    }

    @Test
    void aTailComesBackWithItsId() throws IOException {
        String id;
        try (Tail tail = new Tail("")) {
            tail.next("id: ");
            write("tailed", 2_999, 1);
            assertThat(tail.next("data: "), containsString("\"partition\":2999"));
            id = tail.next("id: ");
        }
        write("tailed", 7, 2);
        try (Tail tail = new Tail(id)) {
            assertThat(tail.next("data: "), containsString("\"partition\":7,"));
        }
    }

    @Test
    void aMemberOfAGroupReadsAllOfIt() {
        RestMember member = new RestMember(server, "wide-group", "m");
        member.joinTopic("wide");
        List<String> values = new ArrayList<>();
        for (int i = 0; i < 3 && values.size() < 2; i++) {
            values.addAll(RestMember.valuesOf(member.poll()));
        }
        assertThat(values.size(), is(2));
        HttpResponse<String> committed = member.call("commit", "");
        assertThat(committed.body(), committed.statusCode(), is(200));
    }

    @Test
    void onlyCursorsMayBeLong() throws IOException {
        String text = "x".repeat(60_000);
        HttpResponse<String> page = server.get("/topics/wide/records?cursor=" + text);
        assertThat(page.body(), allOf(containsString("?cursor"), containsString("INVALID_PARAMETER")));
        assertThat(server.get("/topics/wide/records?from=" + text).statusCode(), is(414));
        assertThat(server.get("/topics/wide/records", "X-Text", text).statusCode(), is(431));
        try (Socket socket = server.connect(
                "GET /api/v1/topics/wide/records HTTP/1.1", "Accept: text/event-stream", "Last-Event-ID: " + text)) {
            String response = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8))
                    .readLine();
            assertThat(response, containsString("400"));
        }
    }

    /** A live tail, line by line. */
    private static final class Tail implements AutoCloseable {
        private final Socket socket;
        private final BufferedReader in;

        Tail(String lastId) throws IOException {
            String line = "GET /api/v1/topics/tailed/records HTTP/1.1";
            String accept = "Accept: text/event-stream";
            socket = lastId.isEmpty()
                    ? server.connect(line, accept)
                    : server.connect(line, accept, "Last-Event-ID: " + lastId);
            in = new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        }

        String next(String prefix) throws IOException {
            String line = in.readLine();
            while (line != null && !line.startsWith(prefix)) {
                line = in.readLine();
            }
            return String.valueOf(line).substring(prefix.length());
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }
}
