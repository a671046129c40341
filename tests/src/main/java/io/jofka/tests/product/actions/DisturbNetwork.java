package io.jofka.tests.product.actions;

import io.jofka.tests.harness.Links;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.time.Duration;

/** Disturbs the connections between one node and the others. What was held back arrives late, or is lost. */
final class DisturbNetwork extends Action {
    private static final Duration DELAY = Duration.ofMillis(100);

    DisturbNetwork() {
        super(
                Kind.FAULT,
                4,
                Parameter.NODE,
                Parameter.optional("by", "isolation", "isolation", "muting", "deafness", "delay"),
                Parameter.optional("held", "late", "lost"));
    }

    @Override
    public void run(World world, Step step) {
        Site site = world.site();
        if (site.members().size() == 1) {
            return;
        }
        int node = site.node(step.text("node"));
        Links links = site.cluster().links();
        for (int other : site.cluster().others(node)) {
            switch (step.text("by")) {
                case "muting" -> links.cutOneWay(node, other);
                case "deafness" -> links.cutOneWay(other, node);
                case "delay" -> links.delay(node, other, DELAY);
                default -> links.cut(node, other);
            }
        }
        site.addNetworkFault(node, step.is("held", "late") ? links::heal : links::healWithNewConnections);
    }
}
