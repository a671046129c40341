package io.jofka.tests.product.actions;

import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;
import java.util.Map;

/** Creates a topic with the cluster's default replicas. */
final class CreateTopic extends Action {
    CreateTopic() {
        super(
                Kind.BASIC,
                8,
                CleanupSettings.PARAMETERS,
                Parameter.optional("partitions", "1", "2", "3").or(Parameter.NUMBER));
    }

    @Override
    public void run(World world, Step step) {
        String name = step.text("topic");
        TopicFacts.Cleanup cleanup = CleanupSettings.of(step);
        int partitions = step.number("partitions");
        Map<String, Object> body =
                Map.of("name", name, "partitions", partitions, "configs", CleanupSettings.configs(step, cleanup));
        boolean isNew = world.model().topic(name).isEmpty();
        world.api().change(Request.post("/topics", body)).expectOnce(isNew, "topic-already-exists");
        if (isNew) {
            world.model().createTopic(name, partitions, cleanup);
        }
    }
}
