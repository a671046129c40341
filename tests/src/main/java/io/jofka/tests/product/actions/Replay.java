package io.jofka.tests.product.actions;

import io.jofka.tests.product.model.QueueFacts;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;
import java.util.Map;
import java.util.stream.Collectors;

/** Runs all jobs again that are done. Cancelled ones stay away. */
final class Replay extends JobAction {
    Replay() {
        super(3);
    }

    @Override
    void run(World world, Step step, QueueFacts queue, TopicFacts topic) {
        world.api()
                .change(Request.post(
                        "/queues/" + queue.name() + "/redrive",
                        Map.of("state", "done", "finishedSince", "2000-01-01T00:00:00Z")))
                .orFail();
        queue.reopenAllBut(queue.outcomes().entrySet().stream()
                .filter(job -> job.getValue().equals("cancelled"))
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }
}
