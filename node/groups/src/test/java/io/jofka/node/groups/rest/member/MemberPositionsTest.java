package io.jofka.node.groups.rest.member;

import static io.jofka.node.groups.rest.member.RestMember.partitions;
import static io.jofka.node.groups.rest.member.RestMember.valuesOf;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.startsWith;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Where members begin and go on: wishes, seeks, logs that were cut at either end, topics that go, streams. */
class MemberPositionsTest {
    private static GroupServer server;

    @BeforeAll
    static void start() {
        server = new GroupServer();
    }

    @AfterAll
    static void stop() {
        server.close();
        server.groups.close();
    }

    private static RestMember member(String topic, String... values) {
        server.topic(topic, 1);
        server.groups.topicsChanged();
        for (String value : values) {
            put(topic, value);
        }
        return new RestMember(server, "of-" + topic, "m");
    }

    private static void put(String topic, String value) {
        String body = "{\"records\":[{\"value\":\"" + value + "\"}]}";
        assertThat(server.post("/topics/" + topic + "/records", body).statusCode(), is(200));
    }

    private static String from(String topic, String reset) {
        return "{\"topics\":[\"" + topic + "\"],\"autoOffsetReset\":\"" + reset + "\"}";
    }

    @Test
    void recordsThatWereReadBeforeAPartitionBecameUnavailableAreReturned() {
        RestMember member = member("partly", "a", "b");
        member.join(from("partly", "earliest"));
        server.log.serveOnlyBelow(server.partition("partly", 0), 1);
        assertThat(valuesOf(member.poll()), contains("a"));
    }

    @Test
    void whoBeginsAtTheEndMissesNothingWhenItDiesBeforeTheFirstRecord() {
        RestMember member = member("latest", "old");
        member.join(from("latest", "latest"));
        assertThat(valuesOf(member.poll()), empty());
        put("latest", "new");
        member.join(from("latest", "latest"));
        assertThat(valuesOf(member.poll()), contains("new"));
    }

    @Test
    void withoutAWishAPartitionIsReadAfterASeek() {
        RestMember member = member("none", "a", "b");
        JsonNode joined = member.join(from("none", "none"));
        assertThat(
                joined.path("unavailable")
                        .path(0)
                        .path("problem")
                        .path("status")
                        .asInt(),
                is(410));
        assertThat(member.call("poll", "").statusCode(), is(410));
        member.ask("seek", "\"to\":\"1\"");
        assertThat(valuesOf(member.poll()), contains("b"));
    }

    @Test
    void aSeekGoesBackAndIsKept() {
        RestMember member = member("seek", "a", "b", "c");
        member.join(from("seek", "earliest"));
        member.poll();
        member.poll();
        member.ask("seek", "\"to\":\"1\"");
        assertThat(valuesOf(member.ask("poll", "\"maxRecords\":1")), contains("b"));
        member.join(from("seek", "earliest"));
        assertThat("the poll has committed the place", valuesOf(member.poll()), contains("b", "c"));
        member.ask("seek", "\"to\":\"latest\",\"partitions\":[{\"topic\":\"seek\",\"partitions\":[0]}]");
        assertThat(valuesOf(member.poll()), empty());
        member.ask("seek", "\"to\":\"2020-01-01T00:00:00Z\"");
        assertThat(valuesOf(member.poll()), contains("a", "b", "c"));
        HttpResponse<String> beyond = member.call("seek", "\"to\":\"99\"");
        assertThat(beyond.body(), beyond.statusCode(), is(422));
        assertThat(beyond.body(), containsString("No partition has offset 99"));
        member.ask("seek", "\"to\":\"4000000000000\"");
        put("seek", "d");
        assertThat("a time after all records is the end", valuesOf(member.poll()), contains("d"));
        assertThat(member.call("seek", "\"to\":\"soon\"").statusCode(), is(422));
        HttpResponse<String> foreign =
                member.call("seek", "\"to\":\"0\",\"partitions\":[{\"topic\":\"seek\",\"partitions\":[5]}]");
        assertThat(foreign.body(), containsString("is not assigned partition 5"));
    }

    @Test
    void deletedRecordsArePassedOverAndToldWhereTheyWereMissed() {
        RestMember member = member("cut", "a", "b", "c");
        server.log.deleteRecords(server.partition("cut", 0), 1).join();
        member.join(from("cut", "earliest"));
        JsonNode page = member.ask("poll", "\"maxRecords\":1");
        assertThat(valuesOf(page), contains("b"));
        assertThat("who begins has missed nothing", page.has("lagged"), is(false));
        put("cut", "d");
        server.log.deleteRecords(server.partition("cut", 0), 3).join();
        page = member.poll();
        assertThat(valuesOf(page), contains("d"));
        assertThat(page.path("lagged").path(0).path("toOffset").asInt(), is(3));
    }

    @Test
    void aMemberThatHasSeenAnEmptyLogIsToldOfLaterDeletions() {
        RestMember member = member("empty");
        member.join(from("empty", "earliest"));
        member.ask("poll", "\"waitMs\":0");
        put("empty", "a");
        put("empty", "b");
        server.log.deleteRecords(server.partition("empty", 0), 1).join();
        assertThat(member.poll().path("lagged").path(0).path("toOffset").asInt(), is(1));
    }

    @Test
    void whereALogHasLostItsEndTheMemberGoesOnAsItWished() {
        RestMember member = member("short", "a", "b");
        member.join(from("short", "earliest"));
        member.ask("commit", "\"offsets\":[{\"topic\":\"short\",\"partition\":0,\"offset\":9}]");
        member.join(from("short", "earliest"));
        JsonNode page = member.poll();
        assertThat(page.path("lagged").path(0).path("fromOffset").asInt(), is(9));
        assertThat(valuesOf(page), contains("a", "b"));
        member.poll();
        member.join(from("short", "earliest"));
        assertThat("what is committed has gone back", valuesOf(member.poll()), empty());
    }

    @Test
    void partitionsOfADeletedTopicVanish() {
        RestMember member = member("gone", "a");
        member.join(from("gone", "earliest"));
        member.poll();
        server.images.remove("gone");
        server.groups.topicsChanged();
        JsonNode page = member.poll();
        assertThat(partitions(page.path("assignment")), empty());
        server.topic("gone", 1);
        server.groups.topicsChanged();
        put("gone", "b");
        assertThat("the new topic is another one", valuesOf(member.poll()), contains("b"));
    }

    private static BufferedReader stream(Socket socket) throws IOException {
        return new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
    }

    private static String until(BufferedReader in, String prefix) throws IOException {
        String line = in.readLine();
        while (line != null && !line.startsWith(prefix)) {
            line = in.readLine();
        }
        return String.valueOf(line);
    }

    @Test
    void aStreamGivesRecordsAsTheyComeAndTheIdOfAnEventCommitsIt() throws IOException {
        RestMember member = member("stream", "a");
        member.join(from("stream", "earliest"));
        String head = "GET /api/v1" + member.address + "/records?cursor=" + member.cursor + " HTTP/1.1";
        try (Socket socket = server.connect(head, "Accept: text/event-stream")) {
            BufferedReader in = stream(socket);
            assertThat(until(in, "event: "), is("event: assignment"));
            member.cursor = until(in, "id: ").substring(4);
            assertThat(until(in, "data: "), containsString("\"value\":\"a\""));
            put("stream", "b");
            assertThat(until(in, "data: "), startsWith("data: {\"topic\":\"stream\""));
            member.ask("commit", "");
        }
        member.join(from("stream", "earliest"));
        assertThat(valuesOf(member.poll()), contains("b"));
    }

    @Test
    void theStartAtTheEndHoldsWithoutAnyCommitOfTheMember() {
        RestMember member = member("manual", "old");
        member.join(from("manual", "latest"));
        assertThat(server.delete(member.address).statusCode(), is(204));
        put("manual", "new");
        member.join(from("manual", "latest"));
        assertThat(valuesOf(member.ask("poll", "\"ack\":\"none\"")), contains("new"));
    }
}
