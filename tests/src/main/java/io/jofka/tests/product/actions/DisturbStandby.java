package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.SiteLink;

/** A fault or maintenance at the site that follows. It lasts until an action needs that site. */
final class DisturbStandby extends LinkAction {
    DisturbStandby() {
        super(
                4,
                Parameter.required(
                        "by", "kill", "cut-power", "restart", "wipe-disk", "fill-disk", "disturb-network", "drain"),
                Parameter.NODE);
    }

    @Override
    void run(World world, Step step, SiteLink link) {
        world.at(link.target(), () -> Actions.run(world, step.text("by") + " node=" + step.text("node")));
    }
}
