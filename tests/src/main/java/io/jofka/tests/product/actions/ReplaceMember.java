package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;

/** A second process takes the name of the REST member of a group, and continues from the committed offsets. */
final class ReplaceMember extends Action {
    ReplaceMember() {
        super(Kind.BASIC, 4, Parameter.GROUP);
    }

    @Override
    public void run(World world, Step step) {
        RestMember member = RestMember.of(world, step.text("group"));
        if (member.hasJoined()) {
            member.replace();
        }
    }
}
