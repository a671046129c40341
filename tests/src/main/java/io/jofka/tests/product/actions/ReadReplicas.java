package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.Map;

/** Reads a topic from each of its replicas, which lead in turn. */
final class ReadReplicas extends Action {
    ReadReplicas() {
        super(Kind.MAINTENANCE, 1, Parameter.TOPIC);
    }

    @Override
    public void run(World world, Step step) {
        Site site = world.site();
        if (site.members().size() == 1) {
            return;
        }
        world.model().topic(step.text("topic")).ifPresent(topic -> {
            site.settle();
            for (int node : site.members()) {
                for (int partition = 0; partition < topic.partitions(); partition++) {
                    // rejected if the node leads already, or has no replica
                    String path = "/topics/" + topic.name() + "/partitions/" + partition + "/elect-leader";
                    world.api().sendOnce(Request.post(path, Map.of("node", node)));
                }
                topic.checkComplete(RestReads.all(world, topic, ""), _ -> true);
            }
        });
    }
}
