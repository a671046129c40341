package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.KafkaClients;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.QueueFacts;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Optional;

/** An action on the jobs of a queue. It does nothing unless the queue and its topic exist. */
abstract class JobAction extends Action {
    JobAction(int weight, Parameter... parameters) {
        super(Kind.BASIC, weight, List.of(Parameter.QUEUE), parameters);
    }

    abstract void run(World world, Step step, QueueFacts queue, TopicFacts topic);

    @Override
    public final void run(World world, Step step) {
        Optional.ofNullable(world.model().queues().get(step.text("queue")))
                .ifPresent(queue -> world.model().topic(queue.topicName()).ifPresent(topic -> {
                    RestReads.awaitEndedTransactions(world, topic);
                    KafkaClients.awaitMetadata(world);
                    run(world, step, queue, topic);
                }));
    }
}
