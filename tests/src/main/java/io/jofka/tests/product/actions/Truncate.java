package io.jofka.tests.product.actions;

import io.jofka.tests.product.model.RecordFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;

/** Deletes the older half of the records of a partition, or all of them. */
final class Truncate extends Action {
    Truncate() {
        super(Kind.OPTIONAL, 4, Parameter.TOPIC, Parameter.PARTITION, Parameter.optional("keep", "none", "half"));
    }

    @Override
    public void run(World world, Step step) {
        world.model().topic(step.text("topic")).ifPresent(topic -> {
            int partition = step.number("partition") % topic.partitions();
            List<Long> offsets = topic.required().stream()
                    .filter(record -> record.partition() == partition)
                    .map(RecordFacts::offset)
                    .sorted()
                    .toList();
            if (!offsets.isEmpty()) {
                long before = step.is("keep", "half") ? offsets.get(offsets.size() / 2) : offsets.getLast() + 1;
                String path = "/topics/" + topic.name() + "/partitions/" + partition + "/truncate";
                Response response = world.api().send(Request.post(path, Map.of("beforeOffset", before)));
                response.expect(topic.cleanup().deletes(), "policy-violation");
                if (response.isOk()) {
                    topic.truncate(partition, before);
                }
            }
        });
    }
}
