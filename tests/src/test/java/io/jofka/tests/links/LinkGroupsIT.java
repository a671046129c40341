package io.jofka.tests.links;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.hasItems;
import static org.hamcrest.Matchers.hasSize;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;

import io.jofka.tests.harness.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The offsets of groups and the ACLs, which must equal those of the source also after a failover and the way back. */
class LinkGroupsIT {
    @SuppressWarnings("NullAway.Init")
    private static LinkedNode east;

    @SuppressWarnings("NullAway.Init")
    private static LinkedNode west;

    @BeforeAll
    static void start(@TempDir Path scratch) throws IOException {
        east = new LinkedNode("groups-east", scratch);
        west = new LinkedNode("groups-west", scratch);
    }

    @AfterAll
    static void stop() {
        west.close();
        east.close();
    }

    /** The topic, the link and a group that has read two records have this name. */
    private static void link(String name, String options) throws IOException {
        east.site.createTopic(name, 1, Map.of());
        east.site.produce(name, "a", "b", "c", "d");
        east.site.commit(name, name, 2);
        west.connect(name, east.site);
        east.connect(name, west.site);
        west.cli(("link create " + name + " --topics " + name + "* " + options).strip())
                .ok();
        awaitOffset(west, name, name, 2);
    }

    private static long offset(LinkedNode at, String group, String topic) {
        return at.site.committed(group, topic).map(OffsetAndMetadata::offset).orElse(-1L);
    }

    private static void awaitOffset(LinkedNode at, String group, String topic, long offset) {
        Await.until(
                Site.DEADLINE,
                "group " + group + " is at " + offset,
                () -> at.node.api().get("/topics/" + topic).status() == 200 && offset(at, group, topic) == offset);
    }

    /** Returns after a round that began after the call. */
    private static void awaitRound(String topic, String witness) {
        east.site.commit(witness, topic, 1);
        awaitOffset(west, witness, topic, 1);
        east.site.commit(witness, topic, 2);
        awaitOffset(west, witness, topic, 2);
    }

    private static void failOver(LinkedNode target, String link) {
        target.cli("link promote " + link + " --accept-loss").ok();
        target.cli("link delete " + link).ok();
    }

    @Test
    void aGroupThatMovesBeforeItsTopicContinuesExactlyAndIsLeftAlone() throws IOException {
        link("early", "");
        assertThat(west.cli("link promote early --groups absent").failed(1), containsString("No group of the source"));
        east.site.commit("early", "early", 3);
        assertThat(west.cli("link promote early --groups early --within 3m").ok(), containsString("Promoted."));
        assertThat(offset(west, "early", "early"), is(3L));
        assertThat(west.status("early", "early").path("state").asText(), is("following"));

        east.site.commit("early", "early", 1);
        assertThat(west.cli("link promote early --dry-run").ok(), containsString("has committed at the source since"));
        west.cli("link promote early --groups early --within 3m").ok();
        assertThat(offset(west, "early", "early"), is(1L));

        west.site.commit("early", "early", 4);
        assertThat(
                west.cli("link reset early --topics early").failed(1),
                containsString("would lose their offsets: early"));
        west.node.api().delete("/groups/early").orFail();
        awaitRound("early", "early-witness");
        west.cli("link promote early --within 3m").ok();
        assertThat("it starts over", offset(west, "early", "early"), is(-1L));
        west.cli("link delete early").ok();
    }

    @Test
    void commitsAtACopyAreKeptAndAConflictMovesNoGroup() throws IOException {
        link("assigned", "");
        west.site.commit("assigned", "assigned", 3);
        awaitRound("assigned", "assigned-witness");
        assertThat(offset(west, "assigned", "assigned"), is(3L));
        east.site.commit("assigned", "assigned", 4);
        assertThat(
                west.cli("link promote assigned --groups assigned* --within 0").failed(1),
                containsString("Group assigned has committed offsets here, and later ones at the source"));
        awaitRound("assigned", "assigned-witness");
        west.site.commit("assigned", "assigned", 4);
        assertThat(west.cli("link promote assigned --within 3m").ok(), containsString("own offsets: assigned"));
        west.cli("link delete assigned").ok();
    }

    @Test
    void aGroupMovesAfterItsTopicUnlessTheSourceHasOtherRecords() throws IOException {
        link("late", "");
        west.cli("link promote late --within 3m").ok();
        east.site.commit("late", "late", 4);
        west.cli("link promote late --groups late --within 3m").ok();
        assertThat(offset(west, "late", "late"), is(4L));
        east.site.produce("late", "forgotten");
        assertThat(west.cli("link promote late --groups late --within 0").failed(1), containsString("other records"));
        west.cli("link delete late").ok();
    }

    @Test
    void rewoundAndDeletedGroupsReachTheOldSiteOnTheWayBack() throws IOException {
        link("replay", "");
        assertThat(west.site.committed("replay", "replay").orElseThrow().leaderEpoch(), is(Optional.empty()));
        for (String group : List.of("dropped-before", "dropped-after")) {
            east.site.commit(group, "replay", 3);
            awaitOffset(west, group, "replay", 3);
        }
        east.node.api().delete("/groups/dropped-before").orFail();
        awaitOffset(west, "dropped-before", "replay", -1);
        failOver(west, "replay");
        west.site.commit("replay", "replay", 1);
        west.node.api().delete("/groups/dropped-after").orFail();

        east.cli("link create replay --topics replay --adopt").ok();
        east.cli("link promote replay --within 3m").ok();
        assertThat(
                List.of(offset(east, "replay", "replay"), offset(east, "dropped-after", "replay")), contains(1L, -1L));
        east.cli("link delete replay").ok();
    }

    @Test
    void aLatestGroupReadsAPartitionThatWasAddedWhileItWasAway() throws IOException {
        link("grown", "");
        String member = "/groups/grown-latest/members/m";
        east.node
                .api()
                .put(member, "{\"topics\":[\"grown\"],\"autoOffsetReset\":\"latest\"}")
                .orFail();
        east.node.api().delete(member).orFail();
        east.node.api().patch("/topics/grown", "{\"partitions\":2}").orFail();
        east.node
                .api()
                .post("/topics/grown/partitions/1/records", "{\"records\":[{\"value\":1}]}")
                .orFail();
        west.cli("link promote grown --within 3m").ok();
        assertThat(west.node.api().get("/groups/grown-latest/offsets").json().findValuesAsText("offset"), hasItem("0"));
        west.cli("link delete grown").ok();
    }

    @Test
    void anOffsetIsCopiedOnlyWithTheResultsThatWereWrittenBeforeIt() throws IOException {
        east.site.createTopic("job", 1, Map.of());
        east.site.createTopic("job-results", 1, Map.of());
        east.site.produce("job", "a", "b");
        // at its rate, the link waits for hours after the first of these batches
        east.site.produce("job-results", "r".repeat(100_000));
        east.site.produce("job-results", "r".repeat(100_000));
        east.site.commit("job", "job", 2);
        west.connect("job", east.site);
        west.cli("link create job --topics job* --rate 1").ok();
        // a group without an offset gets the start of the log, while a snapshot with its offsets waits
        awaitOffset(west, "job", "job", 0);
        west.cli("link update job --rate 0").ok();
        awaitOffset(west, "job", "job", 2);
        assertThat(west.site.read("job-results"), hasSize(2));
        failOver(west, "job");
    }

    @Test
    void anOpenTransactionDoesNotHoldUpTheOffsetsOfOthers() throws IOException {
        east.site.createTopic("open-results", 1, Map.of());
        link("open", "");
        try (KafkaProducer<String, String> producer = east.site.transactional("open")) {
            producer.beginTransaction();
            Site.send(producer, "open-results", "result");
            west.awaitCopied("open", "open-results");
            east.site.commit("open", "open", 4);
            awaitOffset(west, "open", "open", 4);
            producer.commitTransaction();
        }
        failOver(west, "open");
    }

    @Test
    void thePromotionOfResultsUpdatesTheOffsetsOfTheirInput() throws IOException {
        east.site.createTopic("half-results", 1, Map.of());
        link("half", "");
        try (KafkaProducer<String, String> producer = east.site.transactional("half")) {
            producer.beginTransaction();
            Site.send(producer, "half-results", "result");
            // no round commits offsets while a promotion waits
            var promotion = CompletableFuture.supplyAsync(
                    () -> west.cli("link promote half --topics half-results --within 3m")
                            .ok(),
                    Thread::startVirtualThread);
            Await.until(
                    Site.DEADLINE,
                    "the promotion waits",
                    () -> west.node
                            .api()
                            .post("/topics/half-results/records", "{\"records\":[{\"value\":1}]}")
                            .text()
                            .contains("is being promoted"));
            east.site.commit("half", "half", 4);
            producer.commitTransaction();
            assertThat(promotion.join(), containsString("Promoted."));
        }
        assertThat(offset(west, "half", "half"), is(4L));
        failOver(west, "half");
    }

    @Test
    void anEmptiedTopicIsNotAdoptedIfTheSourceHasRecordsAtItsOffsets() throws IOException {
        link("purged", "");
        failOver(west, "purged");
        east.site.produce("purged", "lost");
        east.node
                .api()
                .post("/topics/purged/partitions/0/truncate", "{\"beforeOffset\":5}")
                .orFail();
        west.site.produce("purged", "e", "f");
        east.cli("link create purged --topics purged --adopt").ok();
        east.awaitState("purged", "purged", "diverged");
        east.site.commit("purged", "purged", 5);
        east.cli("link reset purged --topics purged").ok();
        awaitOffset(east, "purged", "purged", 2);
        east.awaitCopied("purged", "purged");
        assertThat(east.site.read("purged"), hasItems("4=e", "5=f"));
        failOver(east, "purged");
    }

    @Test
    void aSkippedTopicBlocksAPlannedPromotionAndIsNamedByAFailover() throws IOException {
        east.site.createTopic("smoke-test", 1, Map.of());
        west.site.createTopic("smoke-test", 1, Map.of());
        west.site.produce("smoke-test", "mine");
        link("smoke", "");
        assertThat(
                west.cli("link promote smoke --within 0").failed(1), containsString("Topic smoke-test is not copied"));
        west.cli("link promote smoke --topics smoke --within 3m").ok();
        assertThat(
                west.cli("link promote smoke --within 0").failed(1), containsString("Topic smoke-test is not copied"));
        Await.until(
                Site.DEADLINE,
                "the list shows the topic",
                () -> west.node.api().get("/links").text().contains("skipped"));
        assertThat(
                west.status("smoke", "smoke-test").path("detail").asText(),
                containsString("Only the source has its records"));
        assertThat(
                west.cli("link promote smoke --accept-loss").ok(), stringContainsInOrder("never copied", "smoke-test"));
        west.cli("link delete smoke").ok();
    }

    @Test
    void aRevokedRightStaysRevokedOnTheWayBack() throws IOException {
        east.cli("acl allow bob read topic revoked").ok();
        link("revoked", "--acls");
        Await.until(
                Site.DEADLINE,
                "the ACL is copied",
                () -> west.cli("acl list").ok().contains("User:bob"));
        failOver(west, "revoked");
        west.node.api().post("/acls/delete", "{\"resourceName\":\"revoked\"}").orFail();
        String create = "link create revoked --topics revoked --acls --adopt";
        assertThat(east.cli(create + " --dry-run").ok(), stringContainsInOrder("are deleted here", "User:bob"));
        east.cli(create).ok();
        east.cli("link promote revoked --within 3m").ok();
        assertThat(east.cli("acl list").ok(), not(containsString("User:bob")));
        east.cli("link delete revoked").ok();
    }

    @Test
    void revocationsOfImportedAclsFollowUntilTheirTopicIsPromoted() throws IOException {
        east.site.createTopic("staged-later", 1, Map.of());
        for (LinkedNode site : List.of(east, west)) {
            site.cli("acl allow sam read topic staged").ok();
            site.cli("acl allow tom read topic staged-later").ok();
        }
        link("staged", "--acls");
        west.cli("link promote staged --topics staged --within 3m").ok();
        List.of("staged", "staged-later")
                .forEach(topic -> east.node
                        .api()
                        .post("/acls/delete", "{\"resourceName\":\"" + topic + "\"}")
                        .orFail());
        assertThat(
                west.cli("link promote staged --within 3m").ok(),
                stringContainsInOrder("has removed these ACLs", "User:sam"));
        assertThat(west.cli("acl list").ok(), allOf(containsString("User:sam"), not(containsString("User:tom"))));
        west.node.api().post("/acls/delete", "{\"resourceName\":\"staged\"}").orFail();
        west.cli("link delete staged").ok();
    }

    @Test
    void aFailoverNamesAReplacedSchemaAndTheStatusTheLostOffsets() throws IOException {
        String subject = "//subjects/replaced-value";
        east.node
                .api()
                .post(subject + "/versions", "{\"schema\":\"\\\"int\\\"\"}")
                .orFail();
        east.site.createTopic("replaced", 1, Map.of());
        east.site.produce("replaced", "a", "b");
        west.connect("replaced", east.site);
        Files.writeString(
                west.connection("replaced"), "\nschema.registry.url=" + east.node.rest(), StandardOpenOption.APPEND);
        west.cli("link create replaced --topics replaced --registry").ok();
        Await.until(
                Site.DEADLINE,
                "the schema is copied",
                () -> west.node.api().get(subject + "/versions/1").status() == 200);
        west.awaitCopied("replaced", "replaced");
        east.node.api().delete(subject).orFail();
        east.node.api().delete(subject + "?permanent=true").orFail();
        east.node
                .api()
                .post(subject + "/versions", "{\"schema\":\"\\\"string\\\"\"}")
                .orFail();
        Await.until(
                Site.DEADLINE,
                "the new schema replaces the old one",
                () -> west.node.api().get(subject + "/versions/1").text().contains("string"));
        west.node
                .api()
                .post(subject + "/versions", "{\"schema\":\"[\\\"string\\\"]\"}")
                .orFail();
        east.node
                .api()
                .post(subject + "/versions", "{\"schema\":\"\\\"bytes\\\"\"}")
                .orFail();
        Await.until(
                Site.DEADLINE,
                "a failover would name the conflict",
                () -> west.cli("link promote replaced --accept-loss --dry-run")
                        .ok()
                        .contains("Version 2 of subject replaced-value"));
        try (KafkaProducer<String, String> producer = east.site.transactional("replaced")) {
            producer.beginTransaction();
            Site.send(producer, "replaced", "aborted by the failover");
            west.awaitCopied("replaced", "replaced");
            west.cli("link promote replaced --accept-loss").ok();
            assertThat(east.cli("consume replaced --end").err(), containsString("before offset 2 of replaced-0"));
            producer.commitTransaction();
        }
        east.site.produce("replaced", "lost");
        assertThat(
                west.status("replaced", "replaced").path("detail").asText(),
                containsString("Only the source has partition 0 from offset 2 (up to offset 2,"));
        west.cli("link delete replaced").ok();

        theWayBackReplacesTheSecondVersion(subject);
    }

    private static void theWayBackReplacesTheSecondVersion(String subject) throws IOException {
        int lostId =
                east.node.api().get(subject + "/versions/2").json().path("id").asInt();
        int keptId =
                west.node.api().get(subject + "/versions/2").json().path("id").asInt();
        east.connect("replaced", west.site);
        Files.writeString(
                east.connection("replaced"), "\nschema.registry.url=" + west.node.rest(), StandardOpenOption.APPEND);
        east.cli("link create replaced --topics replaced --registry --adopt").ok();
        Await.until(
                Site.DEADLINE,
                "the way back replaces the version",
                () -> east.node
                                .api()
                                .get(subject + "/versions/2")
                                .json()
                                .path("id")
                                .asInt()
                        == keptId);
        assertThat(
                east.node.api().get("//schemas/ids/" + lostId + "/subjects").text(),
                containsString("replaced-value.lost-" + lostId));
        failOver(east, "replaced");

        east.cli("config set --topic replaced schema.value=full").ok();
        east.node
                .api()
                .post(
                        "/topics/replaced/records",
                        "{\"records\":[{\"value\":\"AAAA\",\"valueSchemaId\":" + lostId + "}]}")
                .orFail();
    }

    @Test
    void aSourceThatHasLostItsTopicsTakesNoAclsWithIt() throws IOException {
        east.cli("acl allow eve read topic wiped").ok();
        link("wiped", "--acls");
        Await.until(
                Site.DEADLINE,
                "the ACL is copied",
                () -> west.cli("acl list").ok().contains("User:eve"));
        east.node.api().delete("/topics/wiped").orFail();
        east.node.api().post("/acls/delete", "{\"resourceName\":\"wiped\"}").orFail();
        Await.until(
                Site.DEADLINE,
                "the link names the cause",
                () -> west.cli("link status wiped").ok().contains("may have lost its data"));
        assertThat(west.cli("acl list").ok(), containsString("User:eve"));
        failOver(west, "wiped");
        west.node.api().post("/acls/delete", "{\"resourceName\":\"wiped\"}").orFail();
    }
}
