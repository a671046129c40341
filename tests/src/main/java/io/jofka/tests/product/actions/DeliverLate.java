package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.TransactionOwner;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;
import java.util.List;

/** An answered request of a REST transaction arrives again, as a proxy's retry does. It must have no effect. */
final class DeliverLate extends Action {
    DeliverLate() {
        super(
                Kind.BASIC,
                8,
                Parameter.TRANSACTION,
                Parameter.optional("back", "1", "2", "2", "3", "4").or(Parameter.NUMBER));
    }

    @Override
    public void run(World world, Step step) {
        List<Request> answered = TransactionOwner.of(world, step.text("id")).answered();
        if (!answered.isEmpty()) {
            world.api().sendOnce(answered.get(Math.max(0, answered.size() - step.number("back"))));
        }
    }
}
