package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.List;

/** Stops a node gracefully and starts it again, or does so with each node in turn. */
final class Restart extends Action {
    Restart() {
        super(Kind.MAINTENANCE, 3, Parameter.optional("node", "1", "2", "3", "leader", "controller", "each"));
    }

    @Override
    public void run(World world, Step step) {
        Site site = world.site();
        for (int node : step.is("node", "each") ? site.members() : List.of(site.node(step.text("node")))) {
            site.settle();
            site.stop(node);
            site.heal();
        }
    }
}
