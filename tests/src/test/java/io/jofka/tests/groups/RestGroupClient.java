package io.jofka.tests.groups;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.hasItem;
import static org.hamcrest.Matchers.is;
import static org.hamcrest.Matchers.not;

import io.jofka.tests.FailoverClient;
import io.jofka.tests.harness.Await;
import io.jofka.tests.harness.NumberedRecords;
import io.jofka.tests.harness.Rest;
import io.jofka.tests.harness.TestCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Two members over REST behind a load balancer. Nothing is lost, nothing that was committed comes again, and no node says that it
 * does not know a member.
 */
public final class RestGroupClient extends FailoverClient {
    private static final String TOPIC = "rest-work";
    private static final int PARTITIONS = 6;
    private static final int STEP = 2 * PARTITIONS;

    private final Progress progress = new Progress();
    private final AtomicInteger sent = new AtomicInteger();
    private final List<RestConsumer> members = new ArrayList<>();

    public RestGroupClient(TestCluster cluster) {
        super(cluster);
    }

    @Override
    public void start() {
        createTopics(PARTITIONS, TOPIC);
        List<Rest> nodes = cluster.rest().stream()
                .map(uri -> new Rest(uri, Duration.ofSeconds(20)))
                .toList();
        List.of("one", "two").forEach(name -> members.add(new RestConsumer(nodes, "workers", name, TOPIC, progress)));
        Await.until(
                DEADLINE,
                "both have partitions",
                () -> members.stream().allMatch(member -> member.assigned() == PARTITIONS / 2));
        work.start("producer", this::produce);
    }

    private void produce() throws Exception {
        try (var producer = NumberedRecords.producer(cluster.bootstrap(), "all")) {
            while (nextStep()) {
                NumberedRecords.await(NumberedRecords.send(producer, TOPIC, sent.get(), sent.get() + STEP, ""));
                sent.addAndGet(STEP);
            }
        }
    }

    @Override
    public Map<String, Integer> roles() {
        return Map.ofEntries(coordinator("/groups/workers"));
    }

    @Override
    protected void awaitProgress() {
        awaitMore("records", 2 * STEP, this::read);
    }

    /** The number of different records that were read. Fails if a member has failed. */
    private int read() {
        members.forEach(RestConsumer::assigned);
        return progress.records();
    }

    @Override
    public void check() {
        work.finish();
        Await.until(DEADLINE, progress::toString, () -> read() >= sent.get());
        members.forEach(RestConsumer::close);
        System.out.println("REST members: " + progress);
        assertThat(progress.lateRepeats(), empty());
        assertThat(progress.rejoined(), not(hasItem("unknown-member-id")));
        assertThat(progress.records(), is(sent.get()));
    }

    @Override
    public void close() {
        super.close();
        members.forEach(RestConsumer::close);
    }
}
