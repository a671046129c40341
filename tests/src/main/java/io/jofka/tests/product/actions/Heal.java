package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;

/** Ends all faults and starts all nodes. Unless it waits, the next steps run while they catch up. */
final class Heal extends Action {
    Heal() {
        super(Kind.BASIC, 4, Parameter.optional("wait", "yes", "no"));
    }

    @Override
    public void run(World world, Step step) {
        if (step.is("wait", "yes")) {
            world.site().settle();
        } else {
            world.site().heal();
        }
    }
}
