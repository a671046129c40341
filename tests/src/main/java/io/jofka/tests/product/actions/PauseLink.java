package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.SiteLink;

/** The link falls behind, until an action needs it to catch up. */
final class PauseLink extends LinkAction {
    PauseLink() {
        super(3);
    }

    @Override
    void run(World world, Step step, SiteLink link) {
        link.pause(true);
    }
}
