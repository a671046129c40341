package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.List;

/** Kills one node, or all. */
final class Kill extends Action {
    static final Parameter VICTIM = Parameter.optional("node", "1", "2", "3", "leader", "controller", "all");

    Kill() {
        super(Kind.FAULT, 3, VICTIM);
    }

    @Override
    public void run(World world, Step step) {
        kill(world.site(), step);
    }

    static List<Integer> kill(Site site, Step step) {
        List<Integer> nodes = step.is("node", "all") ? site.members() : List.of(site.node(step.text("node")));
        nodes.forEach(site::kill);
        return nodes;
    }
}
