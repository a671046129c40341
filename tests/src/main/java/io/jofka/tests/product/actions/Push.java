package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.Endpoint;
import io.jofka.tests.product.clients.RestJobWorker;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.QueueFacts;
import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Posts all jobs of a queue to an endpoint, which may fail the first attempt of each, and ends the push. */
final class Push extends JobAction {
    Push() {
        super(3, Parameter.optional("fails", "no", "once"));
    }

    @Override
    void run(World world, Step step, QueueFacts queue, TopicFacts topic) {
        String path = "/queues/" + queue.name() + "/push";
        Set<RecordFacts> posted = new HashSet<>();
        try (Endpoint endpoint = new Endpoint(step.is("fails", "once"))) {
            Runnable read = () -> endpoint.take().forEach(job -> posted.add(queue.receive(topic, RestReads.seen(job))));
            world.api()
                    .change(Request.put(path, Map.of("url", endpoint.url(), "body", "record", "timeoutMs", 1_000)))
                    .orFail();
            world.site()
                    .repeatUntil(() -> queue.name() + " has posted only " + posted + " of " + queue.owed(topic), () -> {
                        read.run();
                        return posted.containsAll(queue.owed(topic));
                    });
            world.api().change(Request.delete(path)).expectOnce(true, "not-found");
            world.site().settle();
            RestJobWorker.awaitIdle(world, queue);
            read.run();
        }
        // a job whose acknowledgement was lost is open again
        posted.stream()
                .filter(job -> !RestJobWorker.lookUp(world, queue, job)
                        .path("state")
                        .asText()
                        .matches("ready|delayed"))
                .forEach(job -> queue.end(job, "done"));
    }
}
