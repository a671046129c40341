package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.Batch;
import io.jofka.tests.product.clients.TransactionOwner;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;

/** Adds records to the running transaction of an id, or begins one. It stays open across later steps. */
final class ProduceInTransaction extends Action {
    ProduceInTransaction() {
        super(Kind.OPTIONAL, 20, Batch.PARAMETERS, Parameter.TRANSACTION, Parameter.optional("via", "rest", "kafka"));
    }

    @Override
    public void run(World world, Step step) {
        TransactionOwner owner = TransactionOwner.of(world, step.text("id"));
        owner.send(Batch.of(world, step, owner.begin(step.is("via", "kafka"))));
    }
}
