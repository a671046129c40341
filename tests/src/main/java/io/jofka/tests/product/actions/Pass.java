package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.KafkaClients;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;

/** Lets time pass: the calendar of all nodes jumps ahead, also of those that are down. */
final class Pass extends Action {
    Pass() {
        super(
                Kind.OPTIONAL,
                12,
                Parameter.required("time", "2h", "2h", "2d", "2d", "21d").or(Parameter.DURATION));
    }

    @Override
    public void run(World world, Step step) {
        // a node needs a moment to apply a change, and no real node is given weeks before it does
        KafkaClients.awaitMetadata(world);
        world.calendar().advance(step.duration("time"));
        world.model().noteChange();
    }
}
