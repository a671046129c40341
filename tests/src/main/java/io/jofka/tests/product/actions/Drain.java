package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;

/** Moves all leadership away from a node. The node resumes when the faults are healed. */
final class Drain extends Action {
    Drain() {
        super(Kind.MAINTENANCE, 3, Parameter.NODE);
    }

    @Override
    public void run(World world, Step step) {
        Site site = world.site();
        if (site.members().size() > 1) {
            site.settle();
            String path = "/nodes/" + site.node(step.text("node"));
            world.api().change(Request.post(path + "/drain")).orFail();
            site.afterHealing(
                    () -> world.api().send(Request.post(path + "/resume")).orFail());
        }
    }
}
