package io.jofka.tests.links;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The steps of docs/operate/standby.md, and what a link does after it has promoted some of its topics. */
class StandbyIT {
    @SuppressWarnings("NullAway.Init")
    private static LinkedNode main;

    @SuppressWarnings("NullAway.Init")
    private static LinkedNode standby;

    @BeforeAll
    static void start(@TempDir Path scratch) throws IOException {
        main = new LinkedNode("standby-main", scratch);
        standby = new LinkedNode("standby-second", scratch);
    }

    @AfterAll
    static void stop() {
        standby.close();
        main.close();
    }

    /** The link and a group have this name. The group has read two records of NAME-in. */
    private static void link(String name, String options) throws IOException {
        for (String topic : List.of(name + "-in", name + "-out")) {
            main.site.createTopic(topic, 1, Map.of());
            main.site.produce(topic, "a", "b", "c");
        }
        main.site.commit(name, name + "-in", 2);
        standby.connect(name, main.site);
        main.connect(name, standby.site);
        standby.cli("link create " + name + " --topics " + name + "-* " + options)
                .ok();
        awaitOffset(standby, name, name + "-in", 2);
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

    private static List<String> jobs(LinkedNode at, int count) {
        return IntStream.range(0, count)
                .mapToObj(offset -> at.node
                        .api()
                        .get("/queues/jobs/jobs/jobs-in/0/" + offset)
                        .orFail()
                        .json()
                        .path("state")
                        .asText())
                .toList();
    }

    private static JsonNode receive(LinkedNode at, String queue, int waitMs) {
        return at.node
                .api()
                .post("/queues/" + queue + "/receive", "{\"maxRecords\":1,\"waitMs\":" + waitMs + "}")
                .orFail()
                .json()
                .path("records");
    }

    private static void acknowledge(LinkedNode at, String queue, JsonNode jobs, String action) {
        String ack = "{\"acks\":[{\"receipt\":\"%s\",\"action\":\"%s\"}]}"
                .formatted(jobs.at("/0/receipt").asText(), action);
        at.node.api().post("/queues/" + queue + "/acknowledge", ack).orFail();
    }

    @Test
    void queuesKeepTheirJobsThroughARehearsalAFailoverAndTheWayBack() throws IOException {
        main.site.createTopic("jobs-in", 1, Map.of());
        main.cli("queue create jobs jobs-in --config share.record.lock.duration.ms=3600000")
                .ok();
        main.node
                .api()
                .post(
                        "/topics/jobs-in/records",
                        "{\"records\":[{\"value\":1},{\"value\":2},{\"value\":3,\"delayMs\":86400000},{\"value\":4}]}")
                .orFail();
        main.node
                .api()
                .put("/queues/jobs/schedules/yearly", "{\"cron\":\"@yearly\"}")
                .orFail();
        acknowledge(main, "jobs", receive(main, "jobs", 60_000), "accept");
        acknowledge(main, "jobs", receive(main, "jobs", 60_000), "reject");
        JsonNode running = receive(main, "jobs", 60_000);
        standby.connect("jobs", main.site);
        main.connect("jobs", standby.site);
        String follow = "link create jobs --topics jobs-* --purpose standby";
        standby.cli(follow).ok();
        Runnable awaitState = () -> {
            standby.awaitCopied("jobs", "jobs-in");
            Await.until(
                    Site.DEADLINE,
                    "the queue is copied",
                    () -> standby.cli("link promote jobs --accept-loss --dry-run")
                            .ok()
                            .contains("copied last: jobs"));
        };
        awaitState.run();
        assertThat(standby.cli("link promote jobs --dry-run").ok(), containsString("These queues have locked jobs"));

        standby.cli("link promote jobs --rehearse").ok();
        assertThat(standby.node.api().get("/queues/jobs/schedules").orFail().text(), not(containsString("yearly")));
        acknowledge(standby, "jobs", receive(standby, "jobs", 60_000), "accept");
        standby.cli("link reset jobs --topics *").ok();
        awaitState.run();
        assertThat("a standby delivers nothing", receive(standby, "jobs", 0).size(), is(0));

        standby.cli("link pause jobs").ok();
        acknowledge(main, "jobs", running, "accept");
        standby.cli("link promote jobs --accept-loss").ok();
        assertThat(jobs(standby, 3), contains("done", "dead", "delayed"));
        assertThat(standby.node.api().get("/queues/jobs/schedules").text(), containsString("yearly"));
        JsonNode repeated = receive(standby, "jobs", 60_000);
        assertThat(repeated.at("/0/offset").asInt(), is(3));
        acknowledge(standby, "jobs", repeated, "reject");
        main.site.produce("jobs-in", "lost");
        acknowledge(main, "jobs", receive(main, "jobs", 60_000), "accept");
        standby.site.produce("jobs-in", "new");

        main.cli(follow + " --adopt --discard").ok();
        main.awaitCopied("jobs", "jobs-in");
        assertThat("the old queue waits", receive(main, "jobs", 0).size(), is(0));
        main.cli("link promote jobs --within 3m").ok();
        assertThat(jobs(main, 4), contains("done", "dead", "delayed", "dead"));
        assertThat(receive(main, "jobs", 60_000).at("/0/value").asText(), is("new"));
        assertThat(main.node.api().get("/queues/jobs").json().path("expired").asInt(), is(0));
        main.cli("link delete jobs").ok();
    }

    @Test
    void aFailoverRepeatsAJobWhoseResultWasNotCopied() throws IOException {
        // the two meanings of this id keep the result from being copied
        String register = "//subjects/work-out-value/versions?import=true";
        main.node.api().post(register, "{\"schema\":\"\\\"int\\\"\",\"id\":78}").orFail();
        standby.node
                .api()
                .post(register, "{\"schema\":\"\\\"long\\\"\",\"id\":78}")
                .orFail();
        main.site.createTopic("work-in", 1, Map.of());
        main.site.createTopic("work-out", 1, Map.of());
        main.cli("queue create work work-in --config share.record.lock.duration.ms=3600000")
                .ok();
        main.site.produce("work-in", "job");
        standby.connect("work", main.site);
        standby.cli("link create work --topics work-* --purpose standby").ok();
        standby.awaitCopied("work", "work-in");
        Await.until(
                Site.DEADLINE,
                "the queue is copied",
                () -> standby.cli("link promote work --accept-loss --dry-run")
                        .ok()
                        .contains("copied last: work"));

        JsonNode job = receive(main, "work", 60_000);
        main.node
                .api()
                .post("/topics/work-out/records", "{\"records\":[{\"value\":1,\"valueSchemaId\":78}]}")
                .orFail();
        acknowledge(main, "work", job, "accept");
        // a whole round passes between these two copies
        for (String topic : List.of("work-a", "work-b")) {
            main.site.createTopic(topic, 1, Map.of());
            standby.awaitCopied("work", topic);
        }
        standby.cli("link promote work --accept-loss").ok();
        assertThat(standby.site.read("work-out"), empty());
        assertThat(receive(standby, "work", 60_000).at("/0/value").asText(), is("job"));
        standby.cli("link delete work").ok();
        for (LinkedNode site : List.of(standby, main)) {
            site.node.api().delete("//subjects/work-out-value").orFail();
            site.node.api().delete("//subjects/work-out-value?permanent=true").orFail();
        }
    }

    @Test
    void onlyOneOfTwoOppositeLinksCopiesAcls() throws IOException {
        link("there", "--purpose standby --acls");
        standby.site.createTopic("back", 1, Map.of());
        main.connect("back", standby.site);
        String back = "link create back --topics back --purpose standby";
        assertThat(main.cli(back + " --acls").failed(1), containsString("would undo deletions"));
        main.cli(back).ok();
        assertThat(main.cli("link update back --acls true").failed(1), containsString("would undo deletions"));

        standby.cli("link promote there --accept-loss").ok();
        main.cli("link update back --acls true").ok();
        standby.cli("link resume there").ok();
        Await.until(
                Site.DEADLINE,
                "the resumed link gives way",
                () -> standby.cli("link status there").ok().contains("would undo deletions"));
        standby.cli("link delete there").ok();
        main.cli("link promote back --accept-loss").ok();
        main.cli("link delete back").ok();
    }

    @Test
    void aRecordWaitsWhileItsSchemaIdMayMeanAnotherSchema() throws IOException {
        String register = "//subjects/ids-value/versions?import=true";
        main.node
                .api()
                .post(register, "{\"schema\":\"\\\"float\\\"\",\"id\":77}")
                .orFail();
        standby.node
                .api()
                .post(register, "{\"schema\":\"\\\"double\\\"\",\"id\":77}")
                .orFail();
        main.site.createTopic("ids", 1, Map.of());
        main.node
                .api()
                .post("/topics/ids/records", "{\"records\":[{\"value\":1,\"valueSchemaId\":77}]}")
                .orFail();
        standby.connect("ids", main.site);
        Files.writeString(
                standby.connection("ids"), "\nschema.registry.url=" + main.node.rest(), StandardOpenOption.APPEND);
        assertThat(standby.cli("link create ids --topics ids").failed(1), containsString("to other schemas: 77"));
        assertThat(
                standby.cli("link create ids --topics ids --no-registry").failed(1),
                containsString("to other schemas: 77"));

        standby.connect("ids", main.site);
        standby.cli("link create ids --topics ids").ok();
        Await.until(
                Site.DEADLINE,
                "the record waits",
                () -> standby.cli("link status ids").ok().contains("names schema 77"));
        assertThat(standby.site.read("ids"), empty());
        for (LinkedNode site : List.of(standby, main)) {
            site.node.api().delete("//subjects/ids-value").orFail();
            site.node.api().delete("//subjects/ids-value?permanent=true").orFail();
        }
        standby.awaitCopied("ids", "ids");
        standby.cli("link promote ids --accept-loss").ok();
        standby.cli("link delete ids").ok();
    }

    @Test
    void aRehearsalLeavesTheLinkAsItWas() throws IOException {
        link("drill", "--purpose standby");
        assertThat(
                standby.cli("link promote drill --topics drill-out --rehearse").ok(),
                containsString("rehearsal has begun"));
        standby.site.produce("drill-out", "test");
        for (long offset : List.of(1L, 2L)) {
            main.site.commit("drill-witness", "drill-in", offset);
            awaitOffset(standby, "drill-witness", "drill-in", offset);
        }
        assertThat(
                "a round leaves its settings alone",
                standby.node
                        .api()
                        .get("/topics/drill-out")
                        .json()
                        .at("/configs/retention.ms")
                        .isMissingNode(),
                is(false));
        standby.site.commit("drill", "drill-in", 3);
        main.site.produce("drill-out", "real");
        assertThat(
                standby.cli("link promote drill --within 0").failed(1), containsString("drill-out is in a rehearsal"));

        standby.cli("link reset drill --topics *").ok();

        standby.awaitCopied("drill", "drill-out");
        assertThat(standby.site.read("drill-out"), contains("0=a", "1=b", "2=c", "3=real"));
        awaitOffset(standby, "drill", "drill-in", 2);
        standby.cli("link promote drill --within 3m").ok();
        assertThat(standby.cli("link reset drill --topics drill-out").failed(1), containsString("is not a copy"));
    }

    @Test
    void theWayBackTakesFourCommands(@TempDir Path scratch) throws IOException {
        link("trip", "--purpose standby --exclude trip-late");
        standby.cli("link promote trip --accept-loss").ok();
        main.site.produce("trip-out", "lost");
        main.site.createTopic("trip-stays", 1, Map.of());
        main.site.produce("trip-stays", "only here");
        main.site.createTopic("trip-late", 1, Map.of());
        main.site.produce("trip-late", "never copied");
        standby.site.produce("trip-out", "after");
        standby.site.createTopic("trip-late", 1, Map.of());
        standby.site.produce("trip-late", "new");
        standby.site.commit("trip", "trip-in", 3);
        String follow = "link create trip --topics trip-* --purpose standby --adopt";

        Path lost = scratch.resolve("lost");
        String save = "link save trip " + lost + " --from " + main.node.rest();
        try (KafkaProducer<String, String> producer = main.site.transactional("trip")) {
            producer.beginTransaction();
            Site.send(producer, "trip-in", "undecided");
            assertThat(standby.cli(save).failed(1), containsString("open transaction: trip-in-0"));
            producer.abortTransaction();
        }
        Await.until(
                Site.DEADLINE,
                "the transaction has ended",
                () -> !standby.cli("link status trip").ok().contains("open transaction"));
        assertThat(
                standby.cli("link save trip " + lost + " --from " + standby.node.rest())
                        .failed(1),
                containsString("but the source is"));
        assertThat(standby.cli(save).ok(), containsString("Not saved: trip-stays"));
        assertThat(
                main.cli(follow + " --discard").ok(), containsString("copy them again: trip-in, trip-late, trip-out"));
        main.cli("link promote trip --within 3m").ok();
        assertThat(main.cli(follow + " --discard").failed(1), containsString("has taken over"));
        standby.cli(follow).ok();
        Await.until(
                Site.DEADLINE,
                "the old link ends",
                () -> main.node.api().get("/links/trip").status() == 404);
        assertThat(main.cli(follow + " --discard").failed(1), containsString("copies at the source"));

        assertThat(offset(main, "trip", "trip-in"), is(3L));
        for (String topic : List.of("trip-out", "trip-late")) {
            main.cli("produce " + topic + " --format json " + lost.resolve(topic + ".jsonl"))
                    .ok();
            standby.awaitCopied("trip", topic);
        }
        assertThat(standby.site.read("trip-out"), contains("0=a", "1=b", "2=c", "3=after", "4=lost"));
        assertThat(standby.site.read("trip-late"), contains("0=new", "1=never copied"));
    }

    /** Otherwise each site would mirror the schemas and ACLs of the other, and a deletion could be undone. */
    @Test
    void aLinkThatWasResumedAfterAFailoverAlsoEndsOnTheWayBack() throws IOException {
        link("resumed", "--purpose standby");
        standby.cli("link promote resumed --accept-loss").ok();
        standby.cli("link resume resumed").ok();

        main.cli("link create resumed --topics resumed-* --purpose standby --adopt --discard")
                .ok();

        Await.until(
                Site.DEADLINE,
                "the old link ends",
                () -> standby.node.api().get("/links/resumed").status() == 404);
    }

    @Test
    void aGroupThatHasHadAMemberKeepsItsOffsetsWhenItsOldGroupGoes() throws IOException {
        link("moved", "--groups moved*");
        standby.cli("link promote moved --topics moved-out --within 3m").ok();
        String member = "/groups/moved/members/m";
        standby.node.api().put(member, "{\"topics\":[\"moved-in\"]}").orFail();
        standby.node.api().delete(member).orFail();

        main.node.api().delete("/groups/moved").orFail();
        assertThat(standby.cli("link promote moved --within 3m").ok(), containsString("only watches its source"));

        assertThat(offset(standby, "moved", "moved-in"), is(2L));
    }

    @Test
    void aFinishedLinkOnlyWatchesAndLeavesOutWhatIsExcluded() throws IOException {
        main.site.createTopic("done-metrics", 1, Map.of());
        link("done", "--exclude *-metrics");
        standby.cli("link promote done --within 3m").ok();
        standby.site.createTopic("done-both", 1, Map.of());
        main.site.createTopic("done-both", 1, Map.of());
        main.site.createTopic("done-there", 1, Map.of());
        assertThat(standby.status("done", "done-there").path("state").asText(), is("skipped"));

        standby.cli("link resume done").ok();

        standby.awaitCopied("done", "done-there");
        standby.site.produce("done-both", "writable");
        assertThat(standby.node.api().get("/topics/done-metrics").status(), is(404));
    }

    @Test
    void aCopyRegistersNoSchemaAndAForgottenProducerBringsItsOwn() throws IOException {
        link("avro", "--groups avro");
        Files.writeString(
                standby.connection("avro"), "\nschema.registry.url=" + main.node.rest(), StandardOpenOption.APPEND);
        standby.cli("link update avro --registry true").ok();
        byte[] post = "{\"value_schema\":\"\\\"int\\\"\",\"records\":[{\"value\":1}]}".getBytes(StandardCharsets.UTF_8);
        Map<String, String> avro = Map.of("Content-Type", "application/vnd.kafka.avro.v2+json");
        String versions = "//subjects/avro-out-value/versions";

        assertThat(standby.node.api().post("//topics/avro-out", post, avro).text(), containsString("read-only copy"));
        assertThat(standby.node.api().get(versions).status(), is(404));

        Await.until(
                Site.DEADLINE,
                "the link has the registry",
                () -> !standby.cli("link promote avro --dry-run").toString().contains("schema.registry.url"));
        standby.cli("link promote avro --within 3m").ok();
        main.node.api().post("//topics/avro-out", post, avro).orFail();
        Await.until(
                Site.DEADLINE,
                "the schema is copied",
                () -> standby.node.api().get(versions).status() == 200);
    }

    @Test
    void aFailoverNamesATopicThatTheSourceHasMadeAgain() throws IOException {
        link("again", "--purpose standby");
        main.node.api().delete("/topics/again-out").orFail();
        main.site.createTopic("again-out", 1, Map.of());
        main.site.produce("again-out", "new");
        standby.awaitState("again", "again-out", "source-gone");

        assertThat(standby.cli("link promote again --accept-loss").ok(), containsString("again-out is source-gone"));

        assertThat(standby.status("again", "again-out").path("sourceOnly").asText(), is("0:0-0"));
    }
}
