package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.NumberedProducers;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;

/** A new producer sends batches with sequence numbers, or the oldest one does, which survives a switch of the sites. */
final class ProduceNumbered extends Action {
    ProduceNumbered() {
        super(
                Kind.SITES,
                12,
                Parameter.required("producer", "oldest", "new"),
                Parameter.optional("batches", "1", "6", "6").or(Parameter.NUMBER));
    }

    @Override
    public void run(World world, Step step) {
        NumberedProducers.of(world).send(step.is("producer", "new"), step.number("batches"));
    }
}
