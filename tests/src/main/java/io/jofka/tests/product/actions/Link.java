package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.SiteLink;

/**
 * Lets the other site follow the active one, unless it does. After a switch it adopts its old topics: the operator deletes the finished
 * links and resets what has diverged, or saves the lost records and has the link discard them.
 */
final class Link extends Action {
    Link() {
        super(
                Kind.SITES,
                30,
                Parameter.optional("purpose", "migration", "standby"),
                Parameter.optional("topics", "named", "all"),
                Parameter.optional("back", "reset", "discard"));
    }

    @Override
    public void run(World world, Step step) {
        if (world.hasTwoSites() && SiteLink.of(world).isEmpty()) {
            SiteLink.create(world, step);
        }
    }
}
