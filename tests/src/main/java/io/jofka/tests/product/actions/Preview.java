package io.jofka.tests.product.actions;

import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;
import java.util.Map;
import java.util.stream.Stream;

/** Asks what a deletion would do. */
final class Preview extends Action {
    Preview() {
        super(Kind.MAINTENANCE, 4, Parameter.TOPIC, Parameter.GROUP);
    }

    @Override
    public void run(World world, Step step) {
        String topic = "/topics/" + step.text("topic");
        String group = "/groups/" + step.text("group");
        boolean exists = world.model().topic(step.text("topic")).isPresent();
        Stream.of(
                        Request.delete(topic + "?dryRun=true"),
                        Request.patch(topic + "/configs?dryRun=true", Map.of("configs", Map.of("retention.ms", 1))))
                .forEach(request -> world.api().send(request).expect(exists, "unknown-topic-or-partition"));
        // these are rejected in some states
        world.api().send(Request.post(topic + "/truncate?dryRun=true"));
        world.api().send(Request.patch(group + "/offsets?dryRun=true", Map.of("to", "latest")));
        world.api().send(Request.delete(group + "?dryRun=true"));
    }
}
