package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.clients.TransactionOwner;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;

/** The REST member of a group commits its position, by itself or in a transaction. */
final class Commit extends Action {
    Commit() {
        super(Kind.BASIC, 8, Parameter.GROUP, Parameter.optional("transaction", "none", "none", "commit", "abort"));
    }

    @Override
    public void run(World world, Step step) {
        RestMember member = RestMember.of(world, step.text("group"));
        if (member.hasJoined() && step.is("transaction", "none")) {
            member.commit();
        } else if (member.hasJoined()) {
            TransactionOwner owner = TransactionOwner.of(world, "offsets");
            owner.begin(false);
            member.commitInTransaction(owner, step.is("transaction", "commit"));
        }
    }
}
