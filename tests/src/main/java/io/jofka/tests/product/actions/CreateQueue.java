package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.KafkaClients;
import io.jofka.tests.product.model.QueueFacts;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Creates a queue on a topic, unless one with that name exists. Its jobs never die, and return without a back-off. */
final class CreateQueue extends Action {
    CreateQueue() {
        super(Kind.OPTIONAL, 10, Parameter.QUEUE, Parameter.TOPIC);
    }

    @Override
    public void run(World world, Step step) {
        String name = step.text("queue");
        String topicName = step.text("topic");
        if (world.model().queues().containsKey(name)) {
            return;
        }
        Map<String, Object> configs = Map.of(
                "share.delivery.count.limit", 1_000, "queue.backoff.ms", "1", "share.auto.offset.reset", "earliest");
        Optional<TopicFacts> topic = world.model().topic(topicName);
        KafkaClients.awaitMetadata(world);
        Response response = world.api()
                .change(Request.put("/queues/" + name, Map.of("topics", List.of(topicName), "configs", configs)));
        response.expect(topic.isPresent(), "unknown-topic-or-partition");
        if (response.isOk()) {
            world.model().queues().put(name, new QueueFacts(name, topicName, topic));
        }
    }
}
