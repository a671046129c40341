package io.jofka.tests.queues;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.lessThanOrEqualTo;
import static org.hamcrest.Matchers.oneOf;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.FailoverClient;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.io.UncheckedIOException;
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
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Each due time of a schedule has one record, a rate limit holds, and no cancelled job starts. */
public final class JobsClient extends FailoverClient {
    private static final int RATE = 50;
    private static final int BURST = 10;

    /** The records were locked at some time between the request and its response. */
    private record Receive(long sentNanos, long answeredNanos, int records) {}

    private final Queue<Receive> receives = new ConcurrentLinkedQueue<>();
    private final NavigableSet<Long> started = new ConcurrentSkipListSet<>();
    private final Set<Long> cancelled = ConcurrentHashMap.newKeySet();
    private long firstMs;

    public JobsClient(TestCluster cluster) {
        super(cluster);
    }

    @Override
    public void start() {
        for (String name : List.of("ticks", "jobs")) {
            createTopics(1, name);
            queue(name)
                    .put(
                            "",
                            "{'topics':['" + name + "'],'configs':{'queue.rate.limit':" + RATE
                                    + ",'share.record.lock.duration.ms':3600000}}")
                    .orFail();
        }
        queue("ticks").put("/schedules/second", "{'cron':'* * * * * *'}").orFail();
        firstMs = System.currentTimeMillis();
        IntStream.range(0, 10 + Integer.getInteger("soak.seconds", 0) / 50)
                .forEach(_ -> queue("jobs").produce(5_000));
        cluster.rest().forEach(node -> work.start("worker", () -> work(new TestQueue(new Rest(node), "jobs"))));
    }

    private TestQueue queue(String name) {
        return new TestQueue(cluster.node(1).api(), name);
    }

    @Override
    public Map<String, Integer> roles() {
        return Map.ofEntries(coordinator("/queues/ticks"), coordinator("/queues/jobs"));
    }

    @Override
    protected void awaitProgress() {
        int jobs = started.size();
        awaitMore("cancellations", 1, cancelled::size);
        work.await(DEADLINE, () -> "more jobs", () -> started.size() > jobs + 2 * BURST);
    }

    @Override
    public void check() {
        work.finish();
        long endMs = System.currentTimeMillis();
        Await.until(DEADLINE, "the schedule catches up", () -> dueTimes().getLast() >= endMs);
        List<Long> times = dueTimes();
        assertThat(times.getFirst(), lessThanOrEqualTo(firstMs + 1_000));
        assertThat(
                times,
                is(LongStream.range(0, times.size())
                        .mapToObj(i -> times.getFirst() + i * 1_000)
                        .toList()));
        assertThat(cancelled.stream().filter(started::contains).toList(), empty());
        assertThat(largestBurst(), lessThanOrEqualTo((long) BURST));
        System.out.println(times.size() + " due times, " + started.size() + " started, " + cancelled.size()
                + " cancelled, largest burst " + largestBurst());
    }

    /** Also cancels jobs that are about to be delivered. */
    private void work(TestQueue queue) {
        while (nextStep()) {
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
                // the worker asks again until its node is back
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

    private List<Long> dueTimes() {
        return TestQueue.records(
                        cluster.node(1).api().get("/topics/ticks/partitions/0/records?offset=0&maxRecords=10000"))
                .stream()
                .map(record -> record.at("/headers/1/value").asLong())
                .toList();
    }
}
