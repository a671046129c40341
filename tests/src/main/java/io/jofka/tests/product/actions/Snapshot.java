package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;

/** Takes a snapshot of the metadata, from which the next start loads it. */
final class Snapshot extends Action {
    Snapshot() {
        super(Kind.MAINTENANCE, 1);
    }

    @Override
    public void run(World world, Step step) {
        world.api().send(Request.post("/raft/snapshots")).orFail();
    }
}
