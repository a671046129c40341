package io.jofka.tests.product.clients;

import io.jofka.tests.harness.Background;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.model.TransactionFacts;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;

/** Posts to a topic of its own at every node, whatever its faults, so that a request is always under way. It stays at the first site. */
public final class BackgroundLoad implements AutoCloseable {
    public static final String TOPIC = "load";
    private static final Duration PAUSE = Duration.ofMillis(40);

    private final World world;
    private final Site site;
    private final TopicFacts topic;
    private final Background thread = new Background();
    private int posts;

    public BackgroundLoad(World world) {
        this.world = world;
        site = world.site();
        topic = PlainTopics.create(world, TOPIC, 2);
        thread.start("load", this::run);
    }

    private void run() {
        while (thread.running()) {
            var _ = post();
            LockSupport.parkNanos(PAUSE.toNanos());
        }
    }

    /** Returns whether the record was acknowledged. */
    private boolean post() {
        int number = posts++;
        var record = new RecordFacts(
                "load" + number, null, "load " + number, world.calendar().millis(), TransactionFacts.none());
        topic.send(record);
        Batch batch = new Batch(TOPIC, Optional.of(topic), 0, List.of(record));
        List<Integer> nodes = site.members();
        Request post = Request.post("/topics/" + TOPIC + "/records?timeoutMs=1000", Map.of("records", batch.json()));
        batch.note(site.api().sendTo(nodes.get(number % nodes.size()), post), 0);
        return record.offset() >= 0;
    }

    /** Ends the load, and checks its topic. */
    public void finish() {
        site.heal();
        thread.finish();
        site.repeatUntil(() -> "no post of the background load is acknowledged", this::post);
        world.at(site, () -> topic.checkComplete(RestReads.all(world, topic, ""), _ -> true));
    }

    @Override
    public void close() {
        thread.close();
    }
}
