package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;

/** Deletes a topic, and may create one with the same name at once. */
final class DeleteTopic extends Action {
    DeleteTopic() {
        super(Kind.OPTIONAL, 6, Parameter.TOPIC, Parameter.optional("recreate", "no", "yes", "yes"));
    }

    @Override
    public void run(World world, Step step) {
        String name = step.text("topic");
        world.api()
                .change(Request.delete("/topics/" + name))
                .expectOnce(world.model().topic(name).isPresent(), "unknown-topic-or-partition");
        world.model().deleteTopic(name);
        if (step.is("recreate", "yes")) {
            Actions.run(world, "create-topic partitions=2 topic=" + name);
        }
    }
}
