package io.jofka.tests.tier;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.anyOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;
import static org.hamcrest.Matchers.stringContainsInOrder;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Folders;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Every option of {@code jofka restore} does the same with a folder as with a store. */
@ParameterizedClass
@ValueSource(strings = {"folder", "store"})
class RestoreOptionsIT {
    private static final long GAP = 1_000_000_000;
    private static final Set<String> USED = new HashSet<>();

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    private static Path folder;

    @SuppressWarnings("NullAway.Init")
    private static String source;

    @SuppressWarnings("NullAway.Init")
    @Parameter
    private String kind;

    @BeforeParameterizedClassInvocation
    static void backUp(String kind) throws IOException {
        USED.clear();
        folder = Folders.temporary("restore-options");
        node = TestNode.start(
                options().withProperty("jofka.backup.url", "file:" + Files.createDirectory(folder.resolve("store"))));
        run("topic create orders -c retention.ms=3600000", "topic create jobs", "topic create broken");
        Stream.of("orders", "orders", "jobs", "broken").forEach(RestoreOptionsIT::produce);
        node.api()
                .post("/topics/orders/records", "{\"records\":[{\"value\":\"old\",\"timestampMs\":1}]}")
                .orFail();
        Files.writeString(folder.resolve("schema.avsc"), "\"string\"");
        run(
                "schema register orders-value DIR/schema.avsc",
                "consume orders --group billing --end",
                "group reset audit --topic orders --to 1",
                "queue create mail jobs",
                "acl allow ann read topic orders");
        work(node, "mail");
        produce("jobs");
        run(kind.equals("folder") ? "backup DIR/saved" : "backup");
        source = "--source " + (kind.equals("folder") ? "DIR/saved" : "file:DIR/store");
    }

    private static NodeOptions options() {
        return NodeOptions.fresh("restore-options")
                .withProperty("jofka.groups.partitions", "1")
                .withProperty("jofka.backup.interval", "0s");
    }

    @AfterParameterizedClassInvocation
    static void stop() {
        node.close();
        Folders.delete(folder);
    }

    private static EmbeddedCli.Outcome cli(String line) {
        return new EmbeddedCli(node.rest(), folder).run(line);
    }

    private static void run(String... lines) {
        List.of(lines).forEach(line -> cli(line).ok());
    }

    /** Finishes all jobs, and returns their values. */
    private static String work(TestNode at, String queue) throws IOException {
        Path done = Files.createTempFile(folder, "done", "");
        new EmbeddedCli(at.rest(), folder)
                .run("queue work " + queue + " --end", "--", "sh", "-c", "cat >> " + done)
                .ok();
        return Files.readString(done);
    }

    private static void produce(String topic) {
        node.api()
                .post("/topics/" + topic + "/records", "{\"records\":[{\"value\":\"" + topic + "\"}]}")
                .orFail();
    }

    private static EmbeddedCli.Outcome restore(TestNode into, String options) {
        String line = "restore " + source + " " + options;
        USED.addAll(List.of(line.split(" ", -1)));
        return new EmbeddedCli(into.rest(), folder).run(line);
    }

    private static EmbeddedCli.Outcome restore(String options) {
        return restore(node, options);
    }

    private static JsonNode get(String path) {
        return node.api().get(path).orFail().json();
    }

    private static long end(String topic) {
        return get("/topics/" + topic + "/partitions/0").path("highWatermark").asLong();
    }

    private static long offset(String group) {
        return get("/groups/" + group + "/offsets").at("/items/0/offset").asLong(-1);
    }

    @Test
    void everyOptionHasItsEffect() throws IOException {
        aDryRunAnnouncesRetention();
        aBackupIsChosen();
        copiesGetOtherNames();
        readersComeBackOnTheirOwn();
        aDeletedTopicComesBackWithItsReaders();
        aWholeClusterComesBack();
        damageStopsOnlyItsTopic();
        aQueueDoesNotComeBackWithoutItsJobs();

        String help = cli("restore --help").ok();
        String common = cli("topic list --help").ok();
        List<String> options = Pattern.compile("(?m)^ {2}(?:-\\w, | {4})(--[\\w-]+)")
                .matcher(help)
                .results()
                .map(option -> option.group(1))
                .filter(option -> !common.matches("(?s).*" + option + "[= ].*"))
                .toList();
        assertThat(options, hasItem("--cluster"));
        assertThat("tried with a " + kind, options, everyItem(in(USED)));
    }

    private static void aDryRunAnnouncesRetention() {
        assertThat(
                restore("--topic orders --as dry --dry-run -c retention.bytes=1")
                        .ok(),
                stringContainsInOrder(
                        "Would restore", "1 topic with 3 records", "retention of topic dry will delete up to 3"));
        assertThat(node.api().get("/topics/dry").status(), is(404));
        assertThat(
                restore("--topic order").failed(1),
                containsString("no topic that matches 'order'. Its topics include broken, jobs, orders."));
    }

    private static void aBackupIsChosen() {
        String generation = restore("--topic jobs --dry-run").ok().replaceFirst("(?s).*?generation (.*?):.*", "$1");
        assertThat(
                restore("--topic jobs --generation " + generation + " --at 0s").ok(),
                containsString("already has these records"));
        assertThat(restore("--topic jobs --at 1h").failed(1), containsString("The first backup is from"));
        assertThat(
                restore("--topic jobs --generation " + new UUID(0, 0)).failed(1),
                containsString("no finished backup in that generation"));
        assertThat(
                restore("--topic jobs --as later --later-records").failed(1),
                containsString("only in the store of tiering"));
    }

    private static void copiesGetOtherNames() throws IOException {
        assertThat(
                restore("--topic orders --as kept --config retention.ms=-1 --offset-gap 7 --no-schemas")
                        .ok(),
                allOf(containsString("instead of the saved 3600000"), not(containsString("will delete"))));
        assertThat(cli("consume kept --end --format value").ok(), is("orders\norders\nold\n"));
        assertThat(end("kept"), is(10L));
        assertThat(cli("schema list").ok(), not(containsString("kept-value")));

        assertThat(restore("--topic * --prefix x. --replicas 2").failed(1), containsString("Topic x.broken"));
        restore("--topic * --prefix a. --replicas 1 --no-groups").ok();
        restore("--topic * --prefix b. --resume-queues").ok();
        assertThat(cli("schema list").ok(), stringContainsInOrder("a.orders-value", "b.orders-value"));
        assertThat(cli("group list").ok(), allOf(containsString("b.billing"), not(containsString("a.billing"))));
        assertThat(work(node, "b.mail"), is("jobs"));
        assertThat(end("b.orders"), is(3L));
    }

    private static void readersComeBackOnTheirOwn() {
        produce("orders");
        run(
                "group reset audit --topic orders --to latest",
                "group reset billing --topic orders --to latest",
                "group reset audit --topic jobs --to latest",
                "queue delete mail",
                "acl delete ann read topic orders");

        assertThat(restore("--group audit").ok(), containsString("had no offset in jobs-0 at the backup"));
        assertThat(get("/groups/audit/offsets").findValuesAsText("offset"), contains("0", "1"));
        assertThat(offset("billing"), is(4L));
        node.api().delete("/groups/audit/offsets?topics=jobs").orFail();
        assertThat(restore("--queue mail").ok(), containsString("is paused until"));
        assertThat(get("/queues/mail").path("paused").asBoolean(), is(true));
        assertThat(restore("--access").ok(), containsString("Added 0 users, 1 ACL"));
        assertThat(cli("acl list").ok(), containsString("ann"));
        assertThat("the topic is not touched", end("orders"), is(4L));
    }

    private static void aQueueDoesNotComeBackWithoutItsJobs() {
        run("queue delete mail");
        node.api()
                .post("/topics/jobs/partitions/0/truncate", "{\"beforeOffset\":2}")
                .orFail();

        assertThat(restore("--queue mail").failed(1), containsString("the records before offset 2 have been deleted"));
        assertThat(node.api().get("/queues/mail").status(), is(404));
        assertThat(restore("--queue mail --accept-loss").ok(), containsString("needs jobs-0 from offset 1"));
    }

    private static void aDeletedTopicComesBackWithItsReaders() {
        assertThat(restore("--topic orders").failed(1), containsString("has other records than the backup"));
        run("topic delete orders");
        assertThat(
                restore("--group audit").failed(1),
                containsString("Restore the topic, which includes its groups and queues. Use --topic."));
        // as a client that still runs would
        run("topic create orders");

        restore("--topic orders -c retention.ms=-1").ok();

        assertThat(cli("consume orders --end --format value").ok(), is("orders\norders\nold\n"));
        assertThat(end("orders"), is(GAP + 3));
        assertThat(
                "a group that had read everything has no lag",
                List.of(offset("audit"), offset("billing")),
                contains(1L, GAP + 3));
    }

    private static void aWholeClusterComesBack() throws IOException {
        assertThat(
                restore("--cluster").failed(1),
                anyOf(containsString("of another cluster"), containsString("Clients have used this cluster")));
        try (TestNode fresh =
                TestNode.start(options().withProperty("jofka.restore.url", "file:" + folder.resolve("store")))) {
            assertThat(
                    restore(fresh, "--cluster").ok(),
                    containsString("3 topics with 6 records, 2 groups, 1 queue, 1 schema version, 1 ACL."));
            assertThat(work(fresh, "mail"), is("jobs"));
            assertThat(
                    fresh.api()
                            .get("/groups/billing/offsets")
                            .json()
                            .at("/items/0/offset")
                            .asLong(),
                    is(GAP + 3));
        }
    }

    private static void damageStopsOnlyItsTopic() throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path chunk : files.filter(
                            file -> String.valueOf(file.getParent()).endsWith("chunks"))
                    .toList()) {
                String bytes = Files.readString(chunk, StandardCharsets.ISO_8859_1);
                if (bytes.contains("broken")) {
                    // the other size shows before anything is restored
                    Files.writeString(chunk, bytes.replace("broken", "BROKEN") + "x", StandardCharsets.ISO_8859_1);
                }
            }
        }
        assertThat(
                restore("--topic * --prefix c.").failed(1), containsString("broken-0: Offsets 0 to 0 are unreadable"));
        restore("--topic jobs --prefix c.").ok();
        assertThat(restore("--topic broken --prefix c. --accept-loss").ok(), containsString("Damage: broken-0"));
        assertThat(end("c.broken"), is(1L));
    }
}
