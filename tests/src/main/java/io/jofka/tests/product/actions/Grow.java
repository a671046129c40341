package io.jofka.tests.product.actions;

import com.fasterxml.jackson.databind.JsonNode;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Grows a single node into three, by the steps of the manual. */
final class Grow extends Action {
    Grow() {
        super(Kind.MAINTENANCE, 1);
    }

    @Override
    public void run(World world, Step step) {
        Site site = world.site();
        if (site.members().size() > 1) {
            return;
        }
        site.settle();
        site.listThreeControllers();
        site.settle();
        for (JsonNode topic : world.api().get("/topics?internal=false").path("items")) {
            String name = topic.path("name").asText();
            List<Map<String, Object>> moves = IntStream.range(
                            0, topic.path("partitions").asInt())
                    .mapToObj(partition ->
                            Map.<String, Object>of("topic", name, "partition", partition, "replicas", site.members()))
                    .toList();
            Move.begin(world, moves);
            site.settle();
        }
        world.model().noteChange();
        site.repeatUntil(
                () -> "the cluster does not survive the loss of a node: "
                        + world.api().get("/resilience"),
                () -> world.api().get("/resilience").path("survivesAnyNode").asBoolean());
    }
}
