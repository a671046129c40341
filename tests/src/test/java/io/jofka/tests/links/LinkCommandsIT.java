package io.jofka.tests.links;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.greaterThan;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;

import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Links between two clusters, with the commands of {@code jofka link}. */
class LinkCommandsIT {
    @SuppressWarnings("NullAway.Init")
    private static LinkedNode east;

    @SuppressWarnings("NullAway.Init")
    private static LinkedNode west;

    @BeforeAll
    static void start(@TempDir Path scratch) throws IOException {
        east = new LinkedNode("east", scratch);
        west = new LinkedNode("west", scratch);
    }

    @AfterAll
    static void stop() {
        west.close();
        east.close();
    }

    /** Links a new topic of the east to the west. The link has the name of the topic. */
    private static void link(String name, String options, String... values) throws IOException {
        east.site.createTopic(name, 1, Map.of());
        east.site.produce(name, values);
        west.connect(name, east.site);
        west.cli(("link create " + name + " --topics " + name + " " + options).strip())
                .ok();
        west.awaitCopied(name, name);
    }

    private static void remove(LinkedNode target, String link) {
        target.cli("link promote " + link + " --accept-loss").ok();
        target.cli("link delete " + link).ok();
    }

    @Test
    void aDryRunNamesWhatDoesNotMoveAndChangesNothing() throws IOException {
        east.site.createTopic("plan-new", 2, Map.of("durability", "replicated"));
        east.site.createTopic("plan-taken", 1, Map.of());
        east.site.commit("plan-reader", "plan-new", 0);
        east.site.commit("other-reader", "plan-new", 0);
        east.cli("queue create plan-jobs plan-new").ok();
        west.site.createTopic("plan-taken", 1, Map.of());
        west.site.produce("plan-taken", "mine");
        west.connect("plan", east.site);
        String plan = west.cli("link create plan --topics plan-*,typo --groups plan-* --replicas 3 --dry-run")
                .ok();
        assertThat(
                plan.replaceAll(" +", " "),
                stringContainsInOrder(
                        "plan-new planned 2",
                        "plan-taken skipped 1 0 - It exists here with records.",
                        "Error: Topic plan-new cannot be created here",
                        "no topic of the source that matches typo",
                        "Schemas are not copied",
                        "durability=replicated is not copied for plan-new",
                        "groups are copied: plan-reader",
                        "does not select them: other-reader",
                        "queues of the source do not move",
                        "plan-jobs",
                        "Nothing was changed."));
        assertThat(west.node.api().get("/links/plan").status(), is(404));
        assertThat(west.node.api().get("/topics/plan-new").status(), is(404));
    }

    @Test
    void aWrongConnectionIsExplainedWithoutItsPassword() throws IOException {
        String create = "link create wrong --topics *";
        assertThat(west.cli(create).failed(1), containsString("wrong.properties: no such file"));
        west.connect("wrong", west.site);
        assertThat(west.cli(create).failed(1), containsString("cannot follow itself"));
        Files.writeString(
                west.connection("wrong"),
                "bootstrap.servers=" + east.node.rest().getAuthority());
        assertThat(west.cli(create).failed(1), containsString("No Kafka port answers"));
        Files.writeString(
                west.connection("wrong"),
                "\ufeffbootstrap.servers=" + east.node.kafka()
                        + "\r\nsecurity.protocol=SASL_PLAINTEXT\r\nsasl.mechanism=PLAIN\r\n"
                        + "sasl.jaas.config=org.apache.kafka.common.security.plain.PlainLoginModule required password=top secret;");
        assertThat(
                west.cli(create).failed(1), allOf(containsString("sasl.jaas.config"), not(containsString("secret"))));
        assertThat(west.node.api().get("/links/wrong").status(), is(404));
    }

    @Test
    void aCopyIsReadOnlyAndFollowsItsSource() throws IOException {
        link("copy", "--rate 1MiB --config durability=replicated", "a", "b", "c");
        assertThat(west.site.read("copy"), contains("0=a", "1=b", "2=c"));
        for (Rest.Answer change : List.of(
                west.node.api().post("/topics/copy/records", "{\"records\":[{\"value\":1}]}"),
                west.node.api().post("/topics/copy/partitions/0/truncate", "{\"beforeOffset\":1}"),
                west.node.api().patch("/topics/copy", "{\"partitions\":2}"),
                west.node.api().patch("/topics/copy/configs", "{\"configs\":{\"retention.ms\":1}}"))) {
            assertThat(change.text(), allOf(containsString("POLICY_VIOLATION"), containsString("read-only copy")));
        }
        assertThat(west.cli("link delete copy").failed(1), containsString("still copies: copy"));
        assertThat(west.cli("link pause copy").ok(), containsString("paused"));
        east.node.api().patch("/topics/copy", "{\"partitions\":2}").orFail();
        east.cli("config set --topic copy retention.ms=-1").ok();
        east.node
                .api()
                .post("/topics/copy/partitions/1/records", "{\"records\":[{\"value\":\"d\"}]}")
                .orFail();
        east.node
                .api()
                .post("/topics/copy/partitions/0/truncate", "{\"beforeOffset\":2}")
                .orFail();
        east.site.createTopic("copy-2", 1, Map.of());
        assertThat(
                west.cli("link update copy --topics copy* --groups none --rate 0")
                        .ok(),
                containsString("paused"));
        assertThat(west.cli("link list").ok().replaceAll(" +", " "), containsString(" paused 1 0 0"));
        west.cli("link resume copy").ok();
        west.awaitCopied("copy", "copy");
        west.awaitCopied("copy", "copy-2");
        Await.until(Site.DEADLINE, "the start follows", () -> west.site.offset("copy", OffsetSpec.earliest()) == 2);
        assertThat(west.site.read("copy"), contains("2=c", "0=d"));
        Await.until(
                Site.DEADLINE,
                "the configuration follows",
                () -> stringContainsInOrder("\"durability\"", "\"replicated\"", "\"retention.ms\"", "\"-1\"")
                        .matches(west.node.api().get("/topics/copy/configs").text()));
        remove(west, "copy");
    }

    @Test
    void aPlannedPromotionWaitsForTheClientsOfTheSource() throws IOException {
        link("move", "", "a");
        try (KafkaProducer<String, String> producer = east.site.transactional("mover");
                KafkaConsumer<String, String> member =
                        east.site.consumer(Map.of("group.id", "movers", "group.protocol", "consumer"))) {
            east.site.commit("movers", "move", 1);
            member.subscribe(List.of("move"));
            Await.until(
                    Site.DEADLINE,
                    "the group has a member",
                    () -> member.poll(Duration.ofMillis(50)).isEmpty()
                            && !member.assignment().isEmpty());
            producer.beginTransaction();
            Site.send(producer, "move", "aborted");
            west.awaitCopied("move", "move");
            assertThat(
                    west.cli("link promote move --dry-run").ok(),
                    containsString("Not ready: These partitions have an open transaction: move-0."));
            assertThat(
                    west.cli("link promote move --within 0").failed(1),
                    stringContainsInOrder("Nothing was promoted", "open transaction", "members at the source: movers"));
            assertThat(west.status("move", "move").path("state").asText(), is("following"));
            producer.abortTransaction();
            producer.beginTransaction();
            Site.send(producer, "move", "b");
            producer.commitTransaction();
        }
        east.site.commit("movers", "move", 3);
        assertThat(west.cli("link promote move --topics move --within 3m").ok(), containsString("Promoted."));
        assertThat(west.site.committed("movers", "move"), is(Optional.of(new OffsetAndMetadata(3, "note"))));
        west.node
                .api()
                .post("/topics/move/records", "{\"records\":[{\"value\":\"c\"}]}")
                .orFail();
        assertThat(west.site.read("move"), contains("0=a", "3=b", "5=c"));
        assertThat(west.cli("link promote move").ok(), containsString("promoted already"));
        east.site.produce("move", "forgotten");
        west.await(
                "move",
                "move",
                "shows the forgotten record",
                one -> one.path("lag").asLong() == 1);
        west.cli("link delete move").ok();
    }

    @Test
    void aLocalProducerWithACopiedIdLosesNothing() throws IOException {
        link("ids", "");
        long id = newProducerId(east);
        assertThat(Math.abs(newProducerId(west) - id), greaterThan(1_000_000_000L));
        postAs(east, id, "copied");
        west.awaitCopied("ids", "ids");
        remove(west, "ids");
        postAs(west, id, "local");
        assertThat(west.site.read("ids"), contains("0=copied", "1=local"));
    }

    private static long newProducerId(LinkedNode at) {
        return at.node
                .api()
                .post("/producers", "")
                .orFail()
                .json()
                .path("producerId")
                .asLong();
    }

    private static void postAs(LinkedNode at, long producer, String value) {
        at.node
                .api()
                .post(
                        "/topics/ids/partitions/0/records",
                        ("{\"records\":[{\"value\":\"" + value + "\"}]}").getBytes(StandardCharsets.UTF_8),
                        Map.of(
                                "Content-Type",
                                "application/json",
                                "Producer-Id",
                                "" + producer,
                                "Producer-Epoch",
                                "0",
                                "Producer-Seq",
                                "0"))
                .orFail();
    }

    @Test
    void sitesFailOverAndGoBackTwiceWithQueuesBackupsAndTiering() throws IOException {
        String tiered = "--config remote.storage.enable=true --config local.retention.ms=0";
        link("trip", tiered, "first");
        for (int round = 1; round <= 2; round++) {
            try (KafkaProducer<String, String> producer = east.site.transactional("traveller")) {
                producer.beginTransaction();
                Site.send(producer, "trip", "undecided");
                west.awaitCopied("trip", "trip");
                assertThat(
                        west.cli("link promote trip --accept-loss").ok(),
                        stringContainsInOrder("Open transactions are aborted in trip-0", "Idempotency keys"));
                producer.commitTransaction();
            }
            west.cli("link delete trip").ok();
            west.site.produce("trip", "west-" + round);
            west.node.api().post("/backups", "").orFail();
            east.connect("back", west.site);
            List<String> tail = east.site.read("trip");
            east.cli("link create back --topics trip --adopt " + tiered).ok();
            east.awaitState("back", "trip", "diverged");
            assertThat("a stopped copy keeps its records", east.site.read("trip"), is(tail));
            east.cli("link reset back --topics trip").ok();
            east.cli("link promote back --within 3m").ok();
            east.cli("link delete back").ok();
            east.site.produce("trip", "east-" + round);
            // after a planned promotion, the old source continues without a reset
            west.cli("link create trip --topics trip --adopt").ok();
            west.awaitCopied("trip", "trip");
        }
        List<String> all = List.of("0=first", "3=west-1", "4=east-1", "7=west-2", "8=east-2");
        assertThat(east.site.read("trip"), is(all));
        assertThat(west.site.read("trip"), is(all));
        west.node.api().post("/backups", "").orFail();
        west.node
                .api()
                .post("/backups/restore", "{\"topics\":[\"trip\"],\"newName\":\"restored-trip\"}")
                .orFail();
        west.site.produce("restored-trip", "restored");
        assertThat(west.site.read("restored-trip").subList(0, all.size()), is(all));
        remove(west, "trip");
        west.cli("queue create trip-jobs trip").ok();
        List<String> jobs = new ArrayList<>();
        Await.until(Site.DEADLINE, () -> "all jobs, not " + jobs, () -> {
            Rest.Answer received =
                    west.node.api().post("/queues/trip-jobs/receive", "{\"waitMs\":1000,\"lockMs\":600000}");
            jobs.addAll(received.orFail().json().findValuesAsText("value"));
            return jobs.size() >= all.size();
        });
        assertThat(jobs, contains("first", "west-1", "east-1", "west-2", "east-2"));
    }

    @Test
    void aDeletedOrNewSourceTopicNeverCostsTheCopyARecord() throws IOException {
        link("gone", "", "a", "b");
        east.node.api().delete("/topics/gone").orFail();
        west.awaitState("gone", "gone", "source-gone");
        assertThat(west.cli("link reset gone --topics gone").failed(1), containsString("would not be copied again"));
        east.site.createTopic("gone", 1, Map.of());
        east.site.produce("gone", "x", "y", "z");
        west.cli("link resume gone").ok();
        west.awaitState("gone", "gone", "source-gone");
        assertThat(west.cli("link promote gone --within 0").failed(1), containsString("gone is source-gone"));
        assertThat(west.site.read("gone"), contains("0=a", "1=b"));
        west.cli("link reset gone --topics gone").ok();
        west.awaitCopied("gone", "gone");
        assertThat(west.site.read("gone"), contains("0=x", "1=y", "2=z"));
        remove(west, "gone");
    }

    @Test
    void aTieredCopyStartsAtOffsetThreeBillion() throws IOException {
        long start = 3_000_000_000L;
        east.site.createTopic("seed", 1, Map.of());
        east.site.produce("seed", "old");
        east.node.api().post("/backups", "").orFail();
        east.node
                .api()
                .post(
                        "/backups/restore",
                        "{\"topics\":[\"seed\"],\"newName\":\"far\",\"offsetGap\":" + (start - 1) + "}")
                .orFail();
        east.node.api().post("/topics/far/truncate", "").orFail();
        west.connect("far", east.site);
        west.cli("link create far --topics far --config remote.storage.enable=true --config local.retention.ms=0")
                .ok();
        west.awaitCopied("far", "far");
        east.site.produce("far", "new");
        west.awaitCopied("far", "far");
        Await.until(
                Site.DEADLINE,
                "the record is uploaded",
                () -> west.site.offset("far", OffsetSpec.latestTiered()) == start);
        remove(west, "far");
        west.site.produce("far", "own");
        assertThat(west.site.read("far"), contains(start + "=new", (start + 1) + "=own"));
    }

    @Test
    void aLinkRemovesOnlyTheAclsThatItsSourceHasHad() throws IOException {
        east.cli("acl allow ann read topic rights").ok();
        west.cli("acl allow cyd read topic rights").ok();
        link("rights", "--acls");
        Await.until(
                Site.DEADLINE,
                "the ACL is copied",
                () -> west.cli("acl list").ok().contains("User:ann"));
        east.node.api().post("/acls/delete", "{\"resourceName\":\"rights\"}").orFail();
        Await.until(
                Site.DEADLINE,
                "the ACL is removed",
                () -> !west.cli("acl list").ok().contains("User:ann"));
        assertThat(west.cli("acl list").ok(), containsString("User:cyd"));
        remove(west, "rights");
    }

    @Test
    void schemasKeepTheirIdsAndAConflictBlocksThePromotion() throws IOException {
        east.site.createTopic("typed", 1, Map.of("schema.value", "full"));
        int first = register(east, "typed-value", "int");
        east.node
                .api()
                .put("//config/typed-value", "{\"compatibility\":\"NONE\"}")
                .orFail();
        west.connect("typed", east.site);
        String create = "link create typed --topics typed --registry";
        assertThat(west.cli(create).failed(1), containsString("must set schema.registry.url"));
        Files.writeString(
                west.connection("typed"), "schema.registry.url=" + east.node.rest(), StandardOpenOption.APPEND);
        west.cli(create).ok();
        int second = register(east, "typed-value", "string");
        east.node
                .api()
                .post("/topics/typed/records?valueVersion=2", "{\"records\":[{\"value\":\"text\"}]}")
                .orFail();
        Await.until(
                Site.DEADLINE,
                "the new schema is copied",
                () -> west.node.api().get("//schemas/ids/" + second).status() == 200);
        Await.until(
                Site.DEADLINE,
                "the level is copied",
                () -> west.node.api().get("//config/typed-value").text().contains("NONE"));
        assertThat(
                west.node
                        .api()
                        .get("//subjects/typed-value/versions/1")
                        .json()
                        .path("id")
                        .asInt(),
                is(first));
        assertThat(
                "no schema of the source gets a local id",
                register(west, "typed-value", "long"),
                greaterThan(1_000_000));
        register(east, "typed-value", "double");
        assertThat(
                west.cli("link promote typed --dry-run").ok(),
                containsString("Not ready: Version 3 of subject typed-value cannot be copied"));
        west.cli("link update typed --registry false").ok();
        west.cli("link promote typed --within 3m").ok();
        west.cli("link delete typed").ok();
        assertThat(
                west.node
                        .api()
                        .get("/topics/typed/records?from=earliest")
                        .json()
                        .at("/records/0/value")
                        .asText(),
                is("text"));
    }

    private static int register(LinkedNode at, String subject, String type) {
        return at.node
                .api()
                .post("//subjects/" + subject + "/versions", "{\"schema\":\"\\\"" + type + "\\\"\"}")
                .orFail()
                .json()
                .path("id")
                .asInt();
    }
}
