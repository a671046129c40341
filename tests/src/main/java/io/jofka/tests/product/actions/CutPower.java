package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.SplittableRandom;

/**
 * Cuts the power of one node, or of all. The seed selects what is left of the writes that were not flushed. With {@code
 * durability=replicated}, a power cut may lose acknowledged records, so the nodes are only killed.
 */
final class CutPower extends Action {
    CutPower() {
        super(
                Kind.FAULT,
                4,
                Kill.VICTIM,
                Parameter.optional("seed", "1", "2", "3", "4", "5", "6", "7", "8")
                        .or(Parameter.NUMBER));
    }

    @Override
    public void run(World world, Step step) {
        Site site = world.site();
        for (int node : Kill.kill(site, step)) {
            if (site.isFlushed()) {
                site.cluster().losePower(node, new SplittableRandom(31L * step.number("seed") + node));
            }
        }
    }
}
