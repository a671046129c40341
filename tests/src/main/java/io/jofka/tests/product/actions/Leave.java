package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;

/** The REST member of a group leaves without a commit. */
final class Leave extends Action {
    Leave() {
        super(Kind.BASIC, 6, Parameter.GROUP);
    }

    @Override
    public void run(World world, Step step) {
        RestMember.of(world, step.text("group")).leave();
    }
}
