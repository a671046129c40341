package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.allOf;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsString;
import static org.hamcrest.Matchers.everyItem;
import static org.hamcrest.Matchers.in;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.cli.EmbeddedCli;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NodeOptions;
import io.jofka.tests.harness.TestNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore keeps the pauses of schedules, and names what it leaves out. */
class ScheduleRestoreIT {
    private static final String YEARLY = "{'cron':'@yearly'}";

    @SuppressWarnings("NullAway.Init")
    private static TestNode node;

    @SuppressWarnings("NullAway.Init")
    @TempDir
    private static Path folder;

    @BeforeAll
    static void start() throws IOException {
        node = TestNode.start(NodeOptions.fresh("schedule-restore")
                .withProperty("jofka.groups.partitions", "1")
                .withProperty("jofka.tier.url", "file:" + Files.createDirectory(folder.resolve("store")))
                .withProperty("jofka.tier.interval", "100ms")
                .withProperty("jofka.backup.interval", "0s"));
    }

    @AfterAll
    static void stop() {
        node.close();
    }

    private static String cli(String... lines) {
        StringBuilder printed = new StringBuilder();
        for (String line : lines) {
            EmbeddedCli.Outcome outcome = new EmbeddedCli(node.rest(), folder).run(line);
            printed.append(outcome.ok()).append(outcome.err());
        }
        return printed.toString();
    }

    private static List<Long> dueTimes(String topic) {
        List<Long> times = new ArrayList<>();
        for (JsonNode record :
                TestQueue.records(node.api().get("/topics/" + topic + "/records?from=earliest&maxRecords=1000"))) {
            times.add(record.at("/headers/1/value").asLong());
        }
        return times;
    }

    private static boolean isPaused(String queue, String schedule) {
        for (JsonNode one :
                node.api().get("/queues/" + queue + "/schedules").json().required("items")) {
            if (one.path("name").asText().equals(schedule)) {
                return one.at("/spec/paused").asBoolean();
            }
        }
        throw new AssertionError("no schedule " + schedule);
    }

    @ParameterizedTest
    @CsvSource({
        "pausedA, backup DIR/paused --topic pausedA, DIR/paused",
        "pausedB, backup, file:DIR/store --topic pausedB"
    })
    void survivingSchedulesKeepTheirStateAndRepeatTheTimesBeforeTheirPause(String name, String backup, String source) {
        TestQueue queue = TestQueue.create(node.api(), name, 1, "");
        queue.put("/schedules/tick", "{'cron':'* * * * * *'}").orFail();
        queue.put("/schedules/resumed", "{'cron':'@yearly','paused':true}").orFail();
        queue.put("/schedules/deleted", YEARLY).orFail();
        cli(backup);
        int saved = dueTimes(name).size();
        Await.until(TestQueue.DEADLINE, "later times", () -> dueTimes(name).size() > saved + 2);
        List<Long> before = dueTimes(name);
        cli(
                "schedule pause " + name + " tick",
                "schedule resume " + name + " resumed",
                "schedule delete " + name + " deleted");
        TestQueue later = new TestQueue(node.api(), name + "-later");
        later.put("", "{'topics':['" + name + "'],'configs':{'queue.paused':true}}")
                .orFail();

        assertThat(
                cli("queue pause " + name, "topic delete " + name, "restore " + source),
                allOf(containsString("Schedule deleted of queue " + name), containsString("queue " + later.name())));
        assertThat(List.of(isPaused(name, "tick"), isPaused(name, "resumed")), is(List.of(true, false)));
        long pausedMs = System.currentTimeMillis();
        Await.until(TestQueue.DEADLINE, "a time in the pause", () -> System.currentTimeMillis() > pausedMs + 1_000);
        cli("schedule resume " + name + " tick");
        Await.until(
                TestQueue.DEADLINE,
                "a time after the pause",
                () -> dueTimes(name).stream().anyMatch(ms -> ms > pausedMs));
        assertThat(before, everyItem(in(dueTimes(name))));
        assertThat(Math.ceilDiv(pausedMs, 1_000) * 1_000, not(in(dueTimes(name))));
        cli("queue delete " + name, "queue delete " + later.name());
    }

    @Test
    void aScheduleIsRestoredOnlyWithItsTopic() {
        TestQueue queue = TestQueue.create(node.api(), "mails", 1, "");
        node.api().createTopic("billing", 1, Map.of());
        queue.put("", "{'topics':['mails','billing']}").orFail();
        queue.put("/schedules/bill", "{'cron':'@yearly','topic':'billing','paused':true}")
                .orFail();
        assertThat(
                cli("backup", "queue delete mails", "topic delete mails", "restore file:DIR/store --topic mails"),
                containsString("Schedule bill of queue mails is not restored"));
        assertThat(cli("schedule list mails"), not(containsString("bill")));

        cli("topic delete billing", "restore file:DIR/store --topic billing");
        assertThat(isPaused("mails", "bill"), is(true));
    }

    @Test
    void aRestoreThatChangesNoQueueSaysSo() {
        TestQueue.create(node.api(), "intact", 1, "").produce(1);
        assertThat(
                cli("backup DIR/intact --topic intact", "restore DIR/intact"),
                containsString("Queue intact exists and keeps its jobs and schedules"));
    }

    @ParameterizedTest
    @CsvSource({"laterA, backup DIR/later --topic laterA, DIR/later", "laterB, backup, file:DIR/store --topic laterB"})
    void queuesThatSubscribedAfterTheBackupStartWhereTheyAreConfiguredTo(String topic, String backup, String source) {
        node.api().createTopic(topic, 1, Map.of());
        TestQueue writer = new TestQueue(node.api(), topic);
        writer.produce(1, _ -> "{'value':'history'}");
        cli(backup);
        for (String start : List.of("earliest", "latest")) {
            new TestQueue(node.api(), topic + "-" + start)
                    .put("", "{'topics':['%s'],'configs':{'share.auto.offset.reset':'%s'}}".formatted(topic, start))
                    .orFail();
            cli("queue pause " + topic + "-" + start);
        }

        assertThat(
                cli("topic delete " + topic, "restore " + source),
                allOf(containsString("skips the restored records"), containsString("delivers the restored records")));
        cli("queue resume " + topic + "-earliest", "queue resume " + topic + "-latest");
        writer.produce(1, _ -> "{'value':'new'}");
        assertThat(TestQueue.valuesOf(new TestQueue(node.api(), topic + "-latest").receive(1)), contains("new"));
        assertThat(TestQueue.valuesOf(new TestQueue(node.api(), topic + "-earliest").receive(1)), contains("history"));
        cli("queue delete " + topic + "-earliest", "queue delete " + topic + "-latest");
    }
}
