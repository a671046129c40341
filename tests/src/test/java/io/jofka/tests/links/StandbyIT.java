package io.jofka.tests.links;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.is;

import io.jofka.tests.harness.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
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

    /** From the earliest record, it would run the jobs that the main site has finished. */
    @Test
    void aQueueAtTheStandbyMustSayWhereItStarts() throws IOException {
        link("jobs", "--purpose standby");
        String create = "queue create jobs-queue jobs-in";
        assertThat(standby.cli(create).failed(1), containsString("say where this queue starts"));
        standby.cli("link promote jobs --within 3m").ok();
        assertThat(standby.cli(create).failed(1), containsString("say where this queue starts"));
        standby.cli(create + " --config share.auto.offset.reset=latest").ok();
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
