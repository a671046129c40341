package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.SiteLink;

/** Waits until the other site equals the active one, and reads its copies. */
final class CatchUp extends LinkAction {
    CatchUp() {
        super(8);
    }

    @Override
    void run(World world, Step step, SiteLink link) {
        link.catchUp();
    }
}
