package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.RestJobWorker;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.QueueFacts;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import java.util.Optional;

/** Receives some jobs of a queue and ends them, or accepts jobs until none is left. */
final class Work extends Action {
    Work() {
        super(
                Kind.BASIC,
                16,
                Parameter.QUEUE,
                Parameter.optional("jobs", "all", "1", "1", "3", "3").or(Parameter.NUMBER),
                Parameter.optional("action", "accept", "accept", "accept", "release", "abandon"));
    }

    @Override
    public void run(World world, Step step) {
        QueueFacts queue = world.model().queues().get(step.text("queue"));
        if (queue == null) {
            return;
        }
        Optional<TopicFacts> topic = world.model().topic(queue.topicName());
        if (!step.is("jobs", "all") || topic.isEmpty()) {
            RestJobWorker.work(world, queue, step.is("jobs", "all") ? 1 : step.number("jobs"), step.text("action"));
            return;
        }
        TopicFacts facts = topic.orElseThrow();
        RestReads.awaitEndedTransactions(world, facts);
        world.site().repeatUntil(() -> queue.name() + " does not deliver " + queue.owed(facts), () -> {
            RestJobWorker.checkCount(world, queue, facts);
            RestJobWorker.work(world, queue, 100, "accept");
            return queue.owed(facts).isEmpty();
        });
    }
}
