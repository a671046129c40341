package io.jofka.node.rest;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.jofka.node.common.Outcome;
import io.jofka.node.common.TopicPartition;
import io.jofka.node.groups.message.GroupRequest.CommitOffsets;
import io.jofka.node.groups.message.GroupRequest.NewOffset;
import io.jofka.node.groups.message.GroupResponse.Committed;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What administrators see and change of groups; the members are of REST, on the real coordinator machine. */
class GroupsTest {
    private static final ContractCheck CONTRACT = ContractCheck.SHARED;
    private static final ObjectMapper JSON = new ObjectMapper();

    @SuppressWarnings("NullAway.Init")
    private static WholeRestNode node;

    @BeforeAll
    static void start() {
        node = new WholeRestNode();
        assertThat(
                call(201, "POST", "/topics", "{\"name\":\"t\",\"partitions\":2}")
                        .has("name"),
                is(true));
        String records = "{\"records\":[{\"partition\":0,\"value\":\"a\"},{\"partition\":0,\"value\":\"b\"},"
                + "{\"partition\":0,\"timestampMs\":1000,\"value\":\"c\"},{\"partition\":1,\"value\":\"d\"}]}";
        assertThat(
                call(200, "POST", "/topics/t/records", records).path("failed").asInt(), is(0));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    /** The body of an answer with this status, held against the contract. */
    private static JsonNode call(int status, String method, String path, String body) {
        HttpResponse<String> response = node.send(method, "/api/v1" + path, body);
        assertThat(response.body(), response.statusCode(), is(status));
        assertThat(response.body(), CONTRACT.faults(method, "/api/v1" + path, response), empty());
        try {
            return JSON.readTree(response.body().isEmpty() ? "{}" : response.body());
        } catch (IOException e) {
            throw new AssertionError(response.body(), e);
        }
    }

    private static JsonNode get(String path) {
        return call(200, "GET", path, "");
    }

    /** A group that has committed offset 2 of partition 0 and nothing of partition 1, with its member. */
    private static String group(String name) {
        String member = "/groups/" + name + "/members/m";
        String cursor =
                call(200, "PUT", member, "{\"topics\":[\"t\"]}").path("cursor").asText();
        String commit = "{\"cursor\":\"" + cursor + "\",\"offsets\":[{\"topic\":\"t\",\"partition\":0,\"offset\":2}]}";
        assertThat(call(200, "POST", member + "/commit", commit).has("cursor"), is(true));
        return member;
    }

    private static String vacated(String name) {
        assertThat(call(204, "DELETE", group(name), "").isEmpty(), is(true));
        return "/groups/" + name;
    }

    @Test
    void groupsAreListedAndDescribedWithTheirMembers() {
        String member = group("seen-a");
        String gone = vacated("seen-b");
        JsonNode all = get("/groups?namePrefix=seen-");
        assertThat(all.path("total").asInt(), is(2));
        assertThat(all.path("items").path(0).path("members").asInt(), is(1));
        assertThat(all.path("items").path(0).path("coordinator").asInt(), is(1));
        assertThat(
                get("/groups?nameContains=een&state=empty")
                        .path("items")
                        .path(0)
                        .path("name")
                        .asText(),
                is("seen-b"));
        assertThat(get("/groups?namePrefix=seen-&limit=1").has("nextPageToken"), is(true));
        assertThat(call(400, "GET", "/groups?state=asleep", "").path("code").asText(), is("INVALID_PARAMETER"));
        JsonNode one = get("/groups/seen-a");
        assertThat(one.path("state").asText() + one.path("coordinator").asText(), is("stable1"));
        assertThat(get(member).path("assignment").path(0).path("partitions").size(), is(2));
        assertThat(get("/groups/seen-a/members").path("total").asInt(), is(1));
        assertThat(get(gone + "/members").path("total").asInt(), is(0));
        assertThat(call(404, "GET", "/groups/never", "").path("code").asText(), is("GROUP_ID_NOT_FOUND"));
        assertThat(call(404, "GET", gone + "/members/m", "").path("code").asText(), is("UNKNOWN_MEMBER_ID"));
    }

    @Test
    void theLagIsInRecordsAndSeconds() {
        String member = group("late");
        JsonNode lag = get("/groups/late/lag");
        JsonNode first = lag.path("partitions").path(0);
        assertThat(first.path("committedOffset").asInt(), is(2));
        assertThat(first.path("lagRecords").asInt(), is(first.path("endOffset").asInt() - 2));
        assertThat("since 1970", first.path("lagSeconds").asInt(), greaterThan(1_000_000_000));
        assertThat(first.path("member").asText(), is(member.substring(member.length() - 1)));
        JsonNode second = lag.path("partitions").path(1);
        assertThat(second.has("committedOffset"), is(false));
        assertThat(
                "the described log begins at 2",
                second.path("lagRecords").asInt(),
                is(second.path("endOffset").asInt() - 2));
        assertThat(
                lag.path("lagRecords").asInt(),
                is(first.path("lagRecords").asInt() + second.path("lagRecords").asInt()));
    }

    @Test
    void theLagOfTheLastMinutesIsOfGroupsThatExist() {
        group("watched");
        assertThat(get("/groups/watched/lag/history").path("group").asText(), is("watched"));
        assertThat(get("/groups?figures=true&namePrefix=watched").at("/items/0").has("figures"), is(true));
        call(404, "GET", "/groups/never/lag/history", "");
    }

    @Test
    void aResetShowsItsPlanAndIsMadeOnlyInAnEmptyGroup() {
        String busy = group("busy");
        JsonNode rejected = call(409, "PATCH", "/groups/busy/offsets", "{\"to\":\"earliest\"}");
        assertThat(busy + rejected.path("code").asText(), containsString("NON_EMPTY_GROUP"));
        String group = vacated("reset");
        JsonNode plan = call(200, "PATCH", group + "/offsets?dryRun=true", "{\"to\":\"earliest\"}");
        assertThat(plan.path("moves").size(), is(2));
        assertThat(plan.path("moves").path(0).path("repeated").asInt(), is(2));
        assertThat("nothing was done", offset(group), is(2));
        call(200, "PATCH", group + "/offsets", "{\"shiftBy\":-1}");
        assertThat(offset(group), is(1));
        call(200, "PATCH", group + "/offsets", "{\"to\":\"latest\",\"topics\":[\"t\"]}");
        assertThat(offset(group), is(3));
        call(200, "PATCH", group + "/offsets", "{\"to\":\"2020-01-01T00:00:00Z\"}");
        assertThat(offset(group), is(0));
        call(200, "PATCH", group + "/offsets", "{\"offsets\":[{\"topic\":\"t\",\"partition\":0,\"offset\":99}]}");
        assertThat("the end, since there is no more", offset(group), is(3));
        call(200, "PATCH", group + "/offsets", "{\"to\":\"1\"}");
        for (String time : List.of("4000000000000", "2096-01-01T00:00:00Z", "2096-01-01")) {
            call(422, "PATCH", group + "/offsets", "{\"to\":\"" + time + "\"}");
        }
        assertThat("a time skips nothing by itself", offset(group), is(1));
        call(200, "PATCH", group + "/offsets", "{\"to\":\"4000000000000\",\"allowSkip\":true}");
        assertThat("the end, since all records are older than 2096", offset(group), is(3));
        assertThat(
                call(422, "PATCH", group + "/offsets", "{\"to\":\"77\"}")
                        .path("detail")
                        .asText(),
                containsString("No partition has offset 77; the highest end offset is 3"));
        call(422, "PATCH", group + "/offsets", "{\"to\":\"soon\"}");
        call(422, "PATCH", group + "/offsets", "{\"to\":\"0\",\"shiftBy\":1}");
        call(404, "PATCH", "/groups/none/offsets", "{\"to\":\"0\"}");
        assertThat(
                "topics make a new group",
                call(200, "PATCH", "/groups/new/offsets", "{\"to\":\"1\",\"topics\":[\"t\"]}")
                        .path("moves")
                        .size(),
                is(2));
    }

    private static int offset(String group) {
        return get(group + "/offsets").path("items").path(0).path("offset").asInt(-1);
    }

    @Test
    void offsetsAndGroupsAreForgotten() {
        group("kept");
        assertThat(
                call(409, "DELETE", "/groups/kept/offsets", "").path("code").asText(), is("GROUP_SUBSCRIBED_TO_TOPIC"));
        assertThat(
                call(409, "DELETE", "/groups/kept?dryRun=true", "").path("code").asText(), is("NON_EMPTY_GROUP"));
        String group = vacated("forgotten");
        assertThat(
                call(200, "DELETE", group + "/offsets?dryRun=true", "")
                        .path("total")
                        .asInt(),
                is(1));
        call(204, "DELETE", group + "/offsets?topics=other", "");
        assertThat(offset(group), is(2));
        assertThat(call(200, "DELETE", group + "?dryRun=true", "").path("total").asInt(), is(1));
        call(204, "DELETE", group, "");
        call(404, "DELETE", group, "");
    }

    @Test
    void negativeOffsetsAndTheGroupWithoutAnIdOfKafkaClientsAreNotShown() {
        TopicPartition first = new TopicPartition(
                node.cluster.current().topic("t").orElseThrow().id(), 0);
        for (String group : List.of("", "reset")) {
            NewOffset offset = new NewOffset(first, -2, OptionalInt.empty(), "");
            assertThat(
                    node.groups
                            .ask(new CommitOffsets(group, "", -1, Optional.empty(), List.of(offset), false), 10_000)
                            .join(),
                    is(new Outcome.Ok<>(new Committed(List.of(Optional.empty())))));
        }
        assertThat(get("/groups").path("items").path(0).path("name").asText().isEmpty(), is(false));
        assertThat(get("/groups/reset/offsets").path("total").asInt(), is(0));
    }
}
