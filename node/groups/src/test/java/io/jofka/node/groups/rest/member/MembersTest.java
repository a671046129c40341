package io.jofka.node.groups.rest.member;

import static io.jofka.node.groups.rest.member.RestMember.json;
import static io.jofka.node.groups.rest.member.RestMember.partitions;
import static io.jofka.node.groups.rest.member.RestMember.valuesOf;
import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.api.fault.Fault;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.ConsumerHeartbeat;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Members of groups on the real coordinator machine; every answer is held against the contract. */
class MembersTest {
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

    private static RestMember member(String topic, int partitions, String name) {
        if (server.images.current().topic(topic).isEmpty()) {
            server.topic(topic, partitions);
            server.groups.topicsChanged();
        }
        return new RestMember(server, "of-" + topic, name);
    }

    private static void put(String topic, int partition, String... values) {
        List<String> records = new ArrayList<>();
        for (String value : values) {
            records.add("{\"partition\":" + partition + ",\"value\":\"" + value + "\"}");
        }
        String body = "{\"records\":[" + String.join(",", records) + "]}";
        assertThat(server.post("/topics/" + topic + "/records", body).statusCode(), is(200));
    }

    @Test
    void theFirstPollHasTheRecordsThatAreThere() {
        RestMember first = member("first", 3, "m0");
        put("first", 1, "a", "b");
        for (int i = 0; i < 100; i++) {
            RestMember fresh = new RestMember(server, "first-" + i, "m");
            fresh.joinTopic("first");
            assertThat(valuesOf(fresh.poll()), contains("a", "b"));
        }
        assertThat(partitions(first.joinTopic("first").path("assignment")), contains(0, 1, 2));
    }

    @Test
    void aPollCommitsWhatTheSentCursorCoversAndNothingElse() {
        RestMember member = member("commit", 1, "m");
        put("commit", 0, "a", "b", "c", "d");
        member.joinTopic("commit");
        assertThat(valuesOf(member.ask("poll", "\"maxRecords\":2")), contains("a", "b"));
        member.joinTopic("commit");
        assertThat("nothing was committed yet", valuesOf(member.ask("poll", "\"maxRecords\":2")), contains("a", "b"));
        assertThat(valuesOf(member.ask("poll", "\"maxRecords\":1")), contains("c"));
        member.joinTopic("commit");
        assertThat("the second poll said that two are done", valuesOf(member.poll()), contains("c", "d"));
    }

    @Test
    void withoutAcknowledgementOnlyACommitCommits() {
        RestMember member = member("ack", 1, "m");
        put("ack", 0, "a", "b", "c");
        member.joinTopic("ack");
        member.ask("poll", "\"ack\":\"none\",\"maxRecords\":1");
        member.ask("poll", "\"ack\":\"none\",\"maxRecords\":1");
        member.joinTopic("ack");
        member.ask("poll", "\"maxRecords\":2");
        member.ask("commit", "\"offsets\":[{\"topic\":\"ack\",\"partition\":0,\"offset\":1}]");
        member.joinTopic("ack");
        assertThat(valuesOf(member.ask("poll", "\"maxRecords\":1")), contains("b"));
        member.ask("commit", "");
        member.joinTopic("ack");
        assertThat(valuesOf(member.poll()), contains("c"));
        HttpResponse<String> wrong =
                member.call("commit", "\"offsets\":[{\"topic\":\"ack\",\"partition\":7,\"offset\":1}]");
        assertThat(wrong.body(), containsString("\"pointer\":\"/offsets/0\""));
    }

    @Test
    void thePollAgainAtAnotherNodeGivesTheSameRecords() {
        RestMember member = member("again", 2, "m");
        put("again", 0, "a", "b");
        put("again", 1, "c", "d");
        member.joinTopic("again");
        member.ask("poll", "\"maxRecords\":1");
        String cursor = member.cursor;
        JsonNode here = member.ask("poll", "\"maxRecords\":2");
        try (GroupServer other = new GroupServer(server)) {
            member.turnTo(other);
            member.cursor = cursor;
            assertThat(member.ask("poll", "\"maxRecords\":2"), is(here));
            List<String> rest = new ArrayList<>(valuesOf(here));
            rest.addAll(valuesOf(member.poll()));
            assertThat(rest, hasSize(3));
        }
    }

    @Test
    void aPollCostsOneOrTwoCallsOfTheCoordinator() {
        RestMember member = member("cost", 4, "m");
        put("cost", 0, "a");
        member.joinTopic("cost");
        server.groups.asked();
        member.poll();
        assertThat("nothing to commit", server.groups.asked(), hasSize(1));
        member.poll();
        var asked = server.groups.asked();
        assertThat(asked, hasSize(2));
        assertThat("only what has moved", ((CommitOffsets) asked.get(0)).offsets(), hasSize(1));
        assertThat(asked.get(1) instanceof ConsumerHeartbeat, is(true));
    }

    @Test
    void twoMembersShareAndWhatIsTakenAwayIsCommittedAndNeverReadOn() throws Exception {
        RestMember one = member("share", 4, "one");
        RestMember two = member("share", 4, "two");
        for (int p = 0; p < 4; p++) {
            put("share", p, p + "a", p + "b");
        }
        one.joinTopic("share");
        assertThat(valuesOf(one.poll()), hasSize(8));
        CompletableFuture<JsonNode> joining =
                CompletableFuture.supplyAsync(() -> two.joinTopic("share", 60_000), Thread::startVirtualThread);
        JsonNode page = one.poll();
        while (partitions(page.path("revoked")).isEmpty()) {
            page = one.poll();
        }
        assertThat(partitions(page.path("revoked")), hasSize(2));
        List<Integer> all = new ArrayList<>(partitions(page.path("assignment")));
        all.addAll(partitions(joining.get().path("assignment")));
        assertThat(all, containsInAnyOrder(0, 1, 2, 3));
        for (int p = 0; p < 4; p++) {
            put("share", p, p + "c");
        }
        List<String> rest = new ArrayList<>(valuesOf(one.poll()));
        List<String> others = valuesOf(two.poll());
        assertThat(others, hasSize(2));
        rest.addAll(others);
        assertThat("from where the first has committed", rest, containsInAnyOrder("0c", "1c", "2c", "3c"));
    }

    @Test
    void aLongPollIsEndedByARecordAndByAnotherAssignment() throws Exception {
        RestMember one = member("long", 2, "one");
        one.joinTopic("long");
        CompletableFuture<JsonNode> polling =
                CompletableFuture.supplyAsync(() -> one.ask("poll", "\"waitMs\":60000"), Thread::startVirtualThread);
        put("long", 1, "late");
        assertThat(valuesOf(polling.get()), contains("late"));
        polling = CompletableFuture.supplyAsync(() -> one.ask("poll", "\"waitMs\":60000"), Thread::startVirtualThread);
        // a poll that nothing ends looks again after 10 s
        JsonNode joined = member("long", 2, "two").joinTopic("long", 9_000);
        assertThat(partitions(joined.path("assignment")), hasSize(1));
        assertThat(partitions(polling.get().path("revoked")), is(partitions(joined.path("assignment"))));
    }

    @Test
    void aHeartbeatKeepsWhatIsInWorkUntilThePollThatCommitsIt() {
        RestMember one = member("beat", 2, "one");
        put("beat", 0, "a");
        put("beat", 1, "b");
        one.joinTopic("beat");
        one.poll();
        RestMember two = member("beat", 2, "two");
        two.joinTopicNow("beat");
        JsonNode told = one.ask("heartbeat", "\"waitMs\":20000");
        assertThat(partitions(told.path("revoked")), hasSize(1));
        assertThat(partitions(two.joinTopicNow("beat").path("assignment")), empty());
        one.poll();
        assertThat(partitions(two.joinTopic("beat").path("assignment")), hasSize(1));
        assertThat("it was committed", valuesOf(two.poll()), empty());
    }

    @Test
    void aStreamThatIsResumedCommitsNothing() throws IOException {
        RestMember one = member("resumed", 1, "one");
        put("resumed", 0, "a");
        one.joinTopic("resumed");
        assertThat(valuesOf(one.poll()), contains("a"));
        try (Socket socket = server.connect(
                "GET /api/v1" + one.address + "/records HTTP/1.1",
                "Accept: text/event-stream",
                "Last-Event-ID: " + one.cursor)) {
            BufferedReader events =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            assertThat(events.lines().anyMatch("event: assignment"::equals), is(true));
        }
        one.joinTopic("resumed");
        assertThat(valuesOf(one.poll()), contains("a"));
    }

    @Test
    void aStreamKeepsARevokedPartitionUntilItsRecordsAreCommitted() throws IOException {
        RestMember one = member("handover", 2, "one");
        put("handover", 0, "a");
        put("handover", 1, "b");
        one.joinTopic("handover");
        try (Socket socket = server.connect(
                "GET /api/v1" + one.address + "/records HTTP/1.1",
                "Accept: text/event-stream",
                "Last-Event-ID: " + one.cursor)) {
            BufferedReader events =
                    new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
            for (int records = 0; records < 2; ) {
                String line = events.readLine();
                one.cursor = line.startsWith("id: ") ? line.substring("id: ".length()) : one.cursor;
                records += line.equals("event: record") ? 1 : 0;
            }
            String lastId = one.cursor;
            RestMember two = member("handover", 2, "two");
            two.joinTopicNow("handover");
            assertThat(events.lines().anyMatch(line -> line.contains("\"revoked\"")), is(true));
            one.ask("commit", "");
            assertThat(partitions(two.joinTopic("handover", 20_000).path("assignment")), hasSize(1));
            assertThat(valuesOf(two.poll()), empty());

            one.cursor = lastId;
            assertThat(
                    "a repeat of the commit", partitions(one.ask("commit", "").path("assignment")), hasSize(1));
        }
    }

    @Test
    void aCommitThatComesTooLateSaysWhatItHasStored() {
        RestMember one = member("late", 2, "one");
        put("late", 0, "a");
        put("late", 1, "b");
        one.joinTopic("late");
        one.ask("poll", "\"ack\":\"none\"");
        String old = one.cursor;
        member("late", 2, "two").joinTopicNow("late");
        one.ask("poll", "\"ack\":\"none\"");
        one.cursor = old;
        assertThat(one.call("commit", "").body(), containsString("Only 1 of 2 offsets are committed."));
    }

    @Test
    void whoWasSilentIsUnknownAndJoinsAgainWithOneCall() {
        RestMember member = member("silent", 1, "m");
        put("silent", 0, "a", "b");
        member.join("{\"topics\":[\"silent\"],\"sessionTimeoutMs\":30000}");
        member.ask("poll", "\"maxRecords\":1");
        member.ask("commit", "");
        server.groups.advance(31_000);
        HttpResponse<String> gone = member.call("poll", "");
        assertThat(gone.statusCode(), is(404));
        assertThat(json(gone).path("code").asText(), is("UNKNOWN_MEMBER_ID"));
        member.joinTopic("silent");
        assertThat(valuesOf(member.poll()), contains("b"));
    }

    @Test
    void aPutFencesEarlierCursorsAndLosesNoRecord() {
        RestMember first = member("twice", 1, "m");
        RestMember second = member("twice", 1, "m");
        put("twice", 0, "a", "b");
        first.joinTopic("twice");
        first.ask("poll", "\"maxRecords\":1");
        first.ask("poll", "\"maxRecords\":1");
        second.joinTopic("twice");
        second.joinTopic("twice");
        for (String verb : List.of("poll", "commit", "heartbeat")) {
            HttpResponse<String> fenced = first.call(verb, "");
            assertThat(fenced.statusCode(), is(409));
            assertThat(json(fenced).path("code").asText(), is("FENCED_INSTANCE_ID"));
        }
        assertThat(valuesOf(second.poll()), contains("b"));
    }

    @Test
    void anOldCursorIsToldTheAssignmentOfNow() {
        RestMember member = member("old", 2, "m");
        member.joinTopic("old");
        String old = member.cursor;
        for (int partitions = 3; partitions < 6; partitions++) {
            server.images.topic("old", partitions, Map.of());
            server.groups.topicsChanged();
            assertThat(partitions(member.poll().path("assignment")), hasSize(partitions));
        }
        member.cursor = old;
        HttpResponse<String> stale = member.call("poll", "");
        assertThat(stale.statusCode(), is(409));
        assertThat(partitions(json(stale).path("assignment")), hasSize(5));
        assertThat(json(stale).path("memberEpoch").asInt() > 1, is(true));
    }

    @Test
    void aCursorThatIsNotTheMembersIsRefused() {
        RestMember member = member("foreign", 1, "m");
        member.joinTopic("foreign");
        RestMember other = member("foreign", 1, "other");
        other.cursor = member.cursor;
        assertThat(other.call("poll", "").body(), containsString("another member"));
        other.cursor = member.cursor.replace('A', 'B');
        assertThat(other.call("poll", "").statusCode(), is(400));
        other.cursor =
                json(server.get("/topics/foreign/records")).path("cursor").asText();
        assertThat(other.call("heartbeat", "").statusCode(), is(400));
        assertThat(server.post(member.address + "/poll", "{}").statusCode(), is(422));
        assertThat(server.put(member.address, "{}").statusCode(), is(422));
        assertThat(server.put(member.address, "{\"topicsMatch\":\"(\"}").statusCode(), is(422));
    }

    @Test
    void aLostAnswerOfTheCoordinatorIsToldAsRetriable() {
        RestMember member = member("lost", 1, "m");
        member.joinTopic("lost");
        server.groups.reject(Fault.COORDINATOR_NOT_AVAILABLE);
        HttpResponse<String> response = member.call("poll", "");
        assertThat(response.statusCode(), is(503));
        assertThat(json(response).path("retriable").asBoolean(), is(true));
        assertThat(valuesOf(member.poll()), empty());
    }

    @Test
    void aMemberLeavesAtOnce() {
        RestMember member = member("leave", 1, "m");
        member.joinTopic("leave");
        assertThat(server.delete(member.address).statusCode(), is(204));
        assertThat(server.delete(member.address).statusCode(), is(404));
        assertThat(member.call("poll", "").statusCode(), is(404));
    }
}
