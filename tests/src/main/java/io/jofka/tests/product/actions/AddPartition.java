package io.jofka.tests.product.actions;

import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.util.Map;
import java.util.Optional;

/** Gives a topic one more partition. */
final class AddPartition extends Action {
    AddPartition() {
        super(Kind.OPTIONAL, 4, Parameter.TOPIC);
    }

    @Override
    public void run(World world, Step step) {
        Optional<TopicFacts> topic = world.model().topic(step.text("topic"));
        int partitions = topic.map(TopicFacts::partitions).orElse(1) + 1;
        Response response =
                world.api().change(Request.patch("/topics/" + step.text("topic"), Map.of("partitions", partitions)));
        if (!response.isOk()) {
            response.expectOnce(topic.isPresent(), "unknown-topic-or-partition|invalid-partitions");
        }
        topic.ifPresent(TopicFacts::addPartition);
        world.model().noteChange();
    }
}
