package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.TransactionOwner;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.FormerSite;
import io.jofka.tests.product.standby.SiteLink;

/** Stops the clients, promotes all copies while the link is still copying, and starts the clients at the other site. */
final class SwitchSites extends LinkAction {
    SwitchSites() {
        super(3);
    }

    @Override
    void run(World world, Step step, SiteLink link) {
        world.clients(TransactionOwner.class).forEach(owner -> owner.end(true));
        stopJobsAndMembers(world, link);
        link.catchUp();
        workUntilTheLastMoment(world);
        boolean mayLackRights = link.mayHoldBack();
        link.promoteAll();
        FormerSite.leave(world, link, false, mayLackRights);
        checkQueues(world, link);
    }
}
