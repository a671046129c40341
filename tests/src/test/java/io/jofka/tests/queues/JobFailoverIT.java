package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.hamcrest.Matchers.oneOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Background;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A schedule, a rate limit and cancellations on three nodes that are killed in turn, for at least {@code -Dsoak.seconds}. */
@Tag("cluster")
class JobFailoverIT {
    private static final Duration RECOVERY = Duration.ofMinutes(2);
    private static final int RATE = 50;
    private static final int BURST = 10;

    /** The records were locked at some time between the request and its response. */
    private record Receive(long sentNanos, long answeredNanos, int records) {}

    private final Queue<Receive> receives = new ConcurrentLinkedQueue<>();
    private final NavigableSet<Long> started = new ConcurrentSkipListSet<>();
    private final Set<Long> cancelled = ConcurrentHashMap.newKeySet();

    @Test
    void eachSecondFiresOnceTheLimitHoldsAndNoCancelledJobStarts() {
        long soakSeconds = Long.getLong("soak.seconds", 0);
        try (TestCluster cluster = TestCluster.start(
                        "job-failover",
                        3,
                        options -> options.withLongSessions()
                                .withProperty("jofka.groups.partitions", "1")
                                .withProperty("jofka.queues.partitions", "3"));
                Background work = new Background()) {
            for (String name : List.of("ticks", "jobs")) {
                cluster.createTopic(name, 1, 3, Map.of());
                new TestQueue(cluster.node(1).api(), name)
                        .put(
                                "",
                                "{'topics':['" + name + "'],'configs':{'queue.rate.limit':" + RATE
                                        + ",'share.record.lock.duration.ms':3600000}}")
                        .orFail();
            }
            cluster.awaitInSync("__jofka.queues", 3);
            new TestQueue(cluster.node(1).api(), "ticks")
                    .put("/schedules/second", "{'cron':'* * * * * *'}")
                    .orFail();
            long firstMs = System.currentTimeMillis();
            IntStream.range(0, 10 + (int) soakSeconds / 50)
                    .forEach(_ -> new TestQueue(cluster.node(1).api(), "jobs").produce(5_000));
            cluster.rest()
                    .forEach(node -> work.start("worker", () -> work(new TestQueue(new Rest(node), "jobs"), work)));
            long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(soakSeconds);
            int kills = 0;
            for (; kills < 3 || System.nanoTime() - endNanos < 0; kills++) {
                awaitProgress(work);
                cluster.process(1 + kills % 3).kill();
                awaitProgress(work);
                cluster.start(1 + kills % 3);
                List.of("ticks", "jobs", "__jofka.queues").forEach(topic -> cluster.awaitInSync(topic, 3));
            }
            work.finish();
            long endMs = System.currentTimeMillis();
            Await.until(
                    RECOVERY, "the schedule catches up", () -> dueTimes(cluster).getLast() >= endMs);
            List<Long> times = dueTimes(cluster);
            assertThat(times.getFirst(), lessThanOrEqualTo(firstMs + 1_000));
            assertThat(
                    times,
                    is(LongStream.range(0, times.size())
                            .mapToObj(i -> times.getFirst() + i * 1_000)
                            .toList()));
            assertThat(cancelled.stream().filter(started::contains).toList(), empty());
            assertThat(largestBurst(), lessThanOrEqualTo((long) BURST));
            System.out.println(kills + " kills, " + times.size() + " due times, " + started.size() + " started, "
                    + cancelled.size() + " cancelled, largest burst " + largestBurst());
        }
    }

    private void awaitProgress(Background work) {
        int jobs = started.size();
        int cancellations = cancelled.size();
        work.await(
                RECOVERY,
                () -> "jobs and cancellations",
                () -> started.size() > jobs + RATE && cancelled.size() > cancellations);
    }

    /** Also cancels jobs that are about to be delivered. */
    private void work(TestQueue queue, Background work) {
        while (work.running()) {
            try {
                long sentNanos = System.nanoTime();
                Rest.Answer answer = queue.post("/receive", "{'maxRecords':100,'waitMs':500}");
                assertThat(answer.text(), answer.status(), oneOf(200, 503, 504));
                List<JsonNode> jobs = answer.status() == 200 ? TestQueue.records(answer) : List.of();
                if (!jobs.isEmpty()) {
                    receives.add(new Receive(sentNanos, System.nanoTime(), jobs.size()));
                    jobs.forEach(job -> started.add(job.path("offset").asLong()));
                    var _ = queue.acknowledge(jobs, "");
                    long next = started.last() + 1 + ThreadLocalRandom.current().nextInt(2 * BURST);
                    if (next % 3 == 0
                            && queue.post(
                                                    "/discard",
                                                    "{'records':[{'topic':'jobs','partition':0,'offset':" + next
                                                            + "}]}")
                                            .status()
                                    == 200) {
                        cancelled.add(next);
                    }
                }
            } catch (UncheckedIOException killed) {
                Await.until(
                        RECOVERY.multipliedBy(3),
                        "the node is back",
                        () -> !work.running() || queue.api().ready());
            }
        }
    }

    /** The most by which the receives that lie wholly within any period exceed the rate. */
    private long largestBurst() {
        List<Receive> byEnd = receives.stream()
                .sorted(Comparator.comparingLong(Receive::answeredNanos))
                .toList();
        long largest = 0;
        for (int from = 0; from < byEnd.size(); from++) {
            long startNanos = byEnd.get(from).sentNanos;
            long records = 0;
            for (Receive one : byEnd.subList(from, byEnd.size())) {
                records += one.sentNanos >= startNanos ? one.records : 0;
                largest = Math.max(
                        largest, records - Math.ceilDiv((one.answeredNanos - startNanos) * RATE, 1_000_000_000L));
            }
        }
        return largest;
    }

    private static List<Long> dueTimes(TestCluster cluster) {
        return TestQueue.records(
                        cluster.node(1).api().get("/topics/ticks/partitions/0/records?offset=0&maxRecords=10000"))
                .stream()
                .map(record -> record.at("/headers/1/value").asLong())
                .toList();
    }
}
