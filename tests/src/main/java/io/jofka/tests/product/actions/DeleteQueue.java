package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;

/** Deletes a queue. A later one with its name starts over. */
final class DeleteQueue extends Action {
    DeleteQueue() {
        super(Kind.OPTIONAL, 2, Parameter.QUEUE);
    }

    @Override
    public void run(World world, Step step) {
        boolean existed = world.model().queues().remove(step.text("queue")) != null;
        world.api().change(Request.delete("/queues/" + step.text("queue"))).expectOnce(existed, "unknown-queue");
    }
}
