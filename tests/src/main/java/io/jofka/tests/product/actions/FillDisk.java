package io.jofka.tests.product.actions;

import io.jofka.tests.harness.NodeDisk;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.World;

/** The disk of a node has no room for records. */
final class FillDisk extends Action {
    FillDisk() {
        super(Kind.FAULT, 2, Parameter.NODE);
    }

    @Override
    public void run(World world, Step step) {
        NodeDisk disk = world.site().cluster().disk(world.site().node(step.text("node")));
        disk.begin(NodeDisk.Fault.FULL);
        world.site().addFault(disk::heal);
    }
}
