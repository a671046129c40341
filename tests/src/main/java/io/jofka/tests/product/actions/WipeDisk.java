package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;

/** One of three nodes, all of which are in sync, is killed and loses its disk. */
final class WipeDisk extends Action {
    WipeDisk() {
        super(Kind.FAULT, 2, Parameter.NODE);
    }

    @Override
    public void run(World world, Step step) {
        Site site = world.site();
        if (site.members().size() > 1) {
            site.settle();
            site.wipe(site.node(step.text("node")));
        }
    }
}
