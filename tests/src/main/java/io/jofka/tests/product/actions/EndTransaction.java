package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.TransactionOwner;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;

/** Commits or aborts a running transaction, or lets another process take its id over. */
final class EndTransaction extends Action {
    EndTransaction() {
        super(
                Kind.BASIC,
                14,
                Parameter.TRANSACTION,
                Parameter.required("by", "commit", "commit", "commit", "abort", "takeover"));
    }

    @Override
    public void run(World world, Step step) {
        world.existingClient(TransactionOwner.class, step.text("id")).ifPresent(owner -> {
            if (step.is("by", "takeover")) {
                owner.takeOver();
            } else {
                owner.end(step.is("by", "commit"));
            }
        });
    }
}
