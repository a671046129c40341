package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.SiteLink;

/** Reads a copy, which has a prefix of the records of its source, however far it is behind. */
final class ReadCopy extends LinkAction {
    ReadCopy() {
        super(6, Parameter.TOPIC);
    }

    @Override
    void run(World world, Step step, SiteLink link) {
        world.model().topic(step.text("topic")).ifPresent(link::checkPrefix);
    }
}
