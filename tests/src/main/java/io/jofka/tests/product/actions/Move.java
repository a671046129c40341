package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;

/** Begins to move a partition to other replicas. Later steps run beside the move. */
final class Move extends Action {
    Move() {
        super(
                Kind.MAINTENANCE,
                3,
                Parameter.TOPIC,
                Parameter.PARTITION,
                Parameter.required("to", "1,2,3", "2,3,1", "3,1,2", "1,2", "2,3", "3,1"));
    }

    @Override
    public void run(World world, Step step) {
        if (world.site().members().size() == 1) {
            return;
        }
        world.model().topic(step.text("topic")).ifPresent(topic -> {
            List<Integer> replicas =
                    step.list("to").stream().map(Integer::valueOf).toList();
            Map<String, Object> move = Map.of(
                    "topic",
                    topic.name(),
                    "partition",
                    step.number("partition") % topic.partitions(),
                    "replicas",
                    replicas);
            begin(world, List.of(move));
        });
    }

    /** A node that is down or draining gets no new replica. After a pause of the machine, any node may count as down for a moment. */
    static void begin(World world, List<Map<String, Object>> moves) {
        Request request = Request.post("/reassignments", Map.of("moves", moves));
        world.site().repeatUntil(() -> "a cluster without faults rejects " + request, () -> {
            Response response = world.api().change(request);
            if (!response.isOk()) {
                response.expect(false, "invalid-replica-assignment");
                world.site().settle();
            }
            return response.isOk();
        });
    }
}
