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
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Restores and rewinds repeat exactly the lost times of schedules, keep their pauses, and name what they leave out. */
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

    @ParameterizedTest
    @CsvSource({"nightlyA, topic, --topic", "nightlyB, queue, --at 0s --queue"})
    void aRestoredScheduleStillSkipsItsTimesWhileItsLastJobWaits(String name, String deleted, String option) {
        TestQueue queue = TestQueue.create(node.api(), name, 1, "");
        queue.put("/schedules/tick", "{'cron':'* * * * * *','overlap':'skip'}").orFail();
        queue.awaitCount("ready", 1);
        cli("backup");
        awaitFurtherTimes(name);

        cli("queue pause " + name, deleted + " delete " + name, "restore " + option + " " + name);
        awaitFurtherTimes(name);

        assertThat(dueTimes(name).size(), is(1));
        cli("queue delete " + name);
    }

    private static void awaitFurtherTimes(String queue) {
        Instant later = Instant.now().plusSeconds(2);
        Await.until(
                TestQueue.DEADLINE,
                "further times",
                () -> Instant.parse(node.api()
                                .get("/queues/" + queue + "/schedules")
                                .json()
                                .at("/items/0/nextTime")
                                .asText())
                        .isAfter(later));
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

    @ParameterizedTest
    @CsvSource({
        "behindA, backup DIR/behind --topic behindA, DIR/behind",
        "behindB, backup, file:DIR/store --topic behindB"
    })
    void aScheduleThatWasCatchingUpAtTheBackupFiresEachTimeOnce(String name, String backup, String source) {
        TestQueue queue = TestQueue.create(node.api(), name, 1, "");
        long firstMs = (System.currentTimeMillis() / 60_000 - 300) * 60_000;
        queue.put("/schedules/tick", "{'cron':'* * * * *','since':'" + Instant.ofEpochMilli(firstMs - 1) + "'}")
                .orFail();
        cli(backup);
        queue.put("/schedules/tick", YEARLY).orFail();
        cli("queue pause " + name, "topic delete " + name, "restore " + source);

        Await.until(TestQueue.DEADLINE, "all times", () -> dueTimes(name).size() >= 300);
        assertThat(
                dueTimes(name).subList(0, 300),
                is(LongStream.range(0, 300).mapToObj(i -> firstMs + i * 60_000).toList()));
        cli("queue delete " + name);
    }

    @ParameterizedTest
    @CsvSource({"anewA, backup DIR/anew --topic anewA, DIR/anew", "anewB, backup, file:DIR/store --topic anewB"})
    void aRestoreNamesTheTimesOfAScheduleThatWasSetAnew(String name, String backup, String source) {
        TestQueue.create(node.api(), name, 1, "");
        String set = "schedule set " + name + " close @yearly x";
        cli(set, backup, "schedule delete " + name + " close", set, "queue pause " + name, "topic delete " + name);
        assertThat(
                cli("restore " + source), containsString("close of queue " + name + " cannot repeat its times from"));
    }

    @Test
    void aFolderKeepsTheEarlierExpressionsThePausesAndTheDeletionsOfSchedules() {
        TestQueue queue = TestQueue.create(node.api(), "history", 1, "");
        String old = "{'cron':'0 0 29 2 *','since':'2010-01-01T00:00:00Z'}";
        queue.put("/schedules/gone", old.replace("}", ",'paused':true}")).orFail();
        cli("schedule delete history gone", "config set --topic history max.message.bytes=70");
        queue.put("/schedules/close", old).orFail();
        queue.put("/schedules/close", "{'cron':'@daily','paused':true}").orFail();
        cli("backup DIR/history --topic history");

        cli("restore DIR/history --prefix new- --resume-queues --config max.message.bytes=100000");
        TestQueue restored = new TestQueue(node.api(), "new-history");
        assertThat(isPaused("new-history", "close"), is(true));
        assertThat(restored.put("/schedules/gone", old).text(), containsString("its times would run again"));
        cli("schedule resume new-history close");
        Await.until(
                TestQueue.DEADLINE,
                "the owed times",
                () -> dueTimes("new-history").size() >= 3);
        assertThat(
                dueTimes("new-history").subList(0, 3),
                is(Stream.of(2012, 2016, 2020)
                        .map(year -> Instant.parse(year + "-02-29T00:00:00Z").toEpochMilli())
                        .toList()));
        cli("queue delete history", "queue delete new-history");
    }

    @ParameterizedTest
    @CsvSource({"movedA, backup DIR/moved --topic movedA, DIR/moved", "movedB, backup, file:DIR/store --topic movedB"})
    void aQueueThatWasCreatedAgainGetsItsSchedulesButKeepsOneOnAnotherTopic(String name, String backup, String source) {
        TestQueue queue = TestQueue.create(node.api(), name, 1, "");
        List.of("/schedules/lost", "/schedules/moved")
                .forEach(path -> queue.put(path, YEARLY).orFail());
        cli(backup, "queue delete " + name, "topic create " + name + "-2");
        queue.put("", "{'topics':['%s','%s-2'],'configs':{'queue.paused':true}}".formatted(name, name))
                .orFail();
        queue.put("/schedules/moved", "{'cron':'@yearly','topic':'" + name + "-2'}")
                .orFail();

        assertThat(cli("topic delete " + name, "restore " + source), containsString("writes to topic " + name + "-2"));
        assertThat(
                node.api().get("/queues/" + name + "/schedules").json().findValuesAsText("topic"),
                contains(name, name + "-2"));
    }

    @Test
    void aNewerBackupAfterAnOlderOneRepeatsNoTime() {
        TestQueue queue = TestQueue.create(node.api(), "twice", 1, "");
        queue.put("/schedules/tick", "{'cron':'* * * * * *'}").orFail();
        cli("backup DIR/older --topic twice");
        int older = dueTimes("twice").size();
        Await.until(TestQueue.DEADLINE, "later times", () -> dueTimes("twice").size() > older + 1);
        cli("schedule pause twice tick", "backup DIR/newer --topic twice", "queue pause twice");
        cli("topic delete twice", "restore DIR/older", "topic delete twice", "restore DIR/newer");
        int restored = dueTimes("twice").size();
        cli("schedule resume twice tick");
        Await.until(TestQueue.DEADLINE, "a new time", () -> dueTimes("twice").size() > restored);
        List<Long> times = dueTimes("twice");
        assertThat(times, is(times.stream().distinct().toList()));
        cli("queue delete twice");
    }

    @Test
    void aTopicThatWasEmptyAtTheBackupCountsAsRestoredIfItWasCreatedAgain() {
        TestQueue.create(node.api(), "void", 1, "");
        cli("backup DIR/void --topic void", "queue pause void", "topic delete void", "topic create void");
        assertThat(
                cli("restore DIR/void"),
                containsString("Jobs that were finished or cancelled after the backup are open again"));
    }

    @ParameterizedTest
    @CsvSource({"grownA, topic list, --queue grownA", "grownB, topic delete grownB, --topic grownB"})
    void aRestoreNamesTheTopicsInWhichAQueueKeepsItsProgress(String name, String before, String selection) {
        TestQueue queue = TestQueue.create(node.api(), name, 1, "");
        cli("backup", "topic create " + name + "-2");
        queue.put("", "{'topics':['%s','%s-2']}".formatted(name, name)).orFail();
        assertThat(
                cli("queue pause " + name, before, "restore file:DIR/store " + selection),
                containsString("are open again, except in topic " + name + "-2, where the queue keeps its progress."));
    }

    @Test
    void onlyTheJobsThatARestoreDoesNotBringBackStayExpired() {
        TestQueue queue = TestQueue.create(node.api(), "returned", 1, "");
        queue.produce(4);
        queue.acknowledge(queue.receive(1), ",'action':'reject'").orFail();
        cli("backup");
        queue.produce(2);
        queue.awaitCount("ready", 5);
        cli("topic delete returned");
        queue.awaitCount("expired", 6);
        cli("restore file:DIR/store --topic returned");
        queue.awaitCount("ready", 3);
        queue.awaitCount("expired", 2);
    }

    @Test
    void neitherARewindNorANewExpressionSkipsOwedTimes() {
        TestQueue queue = TestQueue.create(node.api(), "owing", 1, "");
        cli("config set --topic owing retention.ms=-1");
        queue.put("/schedules/close", "{'cron':'@yearly','since':'2020-06-01T00:00:00Z','missed':'latest'}")
                .orFail();
        Await.until(
                TestQueue.DEADLINE, "the latest time", () -> dueTimes("owing").size() == 1);
        long latestMs = dueTimes("owing").getFirst();
        cli("config set --topic owing max.message.bytes=70");
        queue.patch("/schedules/close", "{'rewindTo':'2020-06-01T00:00:00Z'}").orFail();
        queue.patch("/schedules/close", "{'rewindTo':'2024-06-01T00:00:00Z'}").orFail();
        queue.put("/schedules/close", "{'cron':'0 0 29 2 *','missed':'latest'}").orFail();
        cli("config set --topic owing max.message.bytes=100000");

        List<Long> expected = new ArrayList<>(List.of(latestMs));
        for (int year = 2021; expected.size() == 1 || expected.getLast() < latestMs; year++) {
            expected.add(Instant.parse(year + "-01-01T00:00:00Z").toEpochMilli());
        }
        Await.until(TestQueue.DEADLINE, "all times", () -> dueTimes("owing").size() >= expected.size());
        assertThat(dueTimes("owing"), is(expected));
    }

    @Test
    void aScheduleCanSkipTimesWhileItsLastJobIsUnfinished() {
        TestQueue queue = TestQueue.create(node.api(), "slow", 1, "'share.record.lock.duration.ms':600000");
        queue.put("/schedules/sync", "{'cron':'@yearly','since':'2020-06-01T00:00:00Z','overlap':'skip'}")
                .orFail();
        Await.until(
                TestQueue.DEADLINE,
                "the later times are skipped",
                () -> node.api()
                                .get("/queues/slow/schedules")
                                .json()
                                .at("/items/0/nextTime")
                                .asText()
                                .compareTo(Instant.now().toString())
                        > 0);
        assertThat(
                dueTimes("slow"), contains(Instant.parse("2021-01-01T00:00:00Z").toEpochMilli()));

        queue.acknowledge(queue.receive(1), "").orFail();
        cli("schedule set slow sync @hourly x --overlap skip");
        queue.put("/schedules/sync", "{'cron':'* * * * * *','overlap':'skip'}").orFail();

        assertThat(queue.receive(1).size(), is(1));
        cli("queue delete slow");
    }

    @Test
    void moreSchedulesThanAPageAreListedAndSaved() {
        TestQueue queue = TestQueue.create(node.api(), "many", 1, "");
        IntStream.range(0, 1_010)
                .parallel()
                .forEach(i -> queue.put("/schedules/customer-" + i, YEARLY).orFail());

        cli("backup", "queue delete many", "restore --queue many --at 0s");

        assertThat(cli("schedule list many").lines().count(), is(1_011L));
        cli("queue delete many");
    }
}
