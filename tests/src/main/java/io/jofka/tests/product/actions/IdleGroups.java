package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.KafkaClients;
import io.jofka.tests.product.clients.PlainTopics;
import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;

/**
 * All members leave for longer than {@code jofka.groups.offset-retention}. Their groups must keep their offsets, while those of two
 * witnesses, whose records are deleted, must expire.
 */
final class IdleGroups extends Action {
    /** One for each coordinator, so that each has looked for expired offsets when the action ends. */
    private static final List<String> WITNESSES = List.of("/groups/witness-a/offsets", "/groups/witness-b/offsets");

    IdleGroups() {
        super(Kind.OPTIONAL, 3);
    }

    @Override
    public void run(World world, Step step) {
        world.site().settle();
        world.clients(RestMember.class).forEach(RestMember::leave);
        String topic = Site.LOCAL + world.nextId();
        PlainTopics.post(world, PlainTopics.create(world, topic, 1), 0, Rule.ANSWER);
        KafkaClients.awaitMetadata(world);
        for (String witness : WITNESSES) {
            world.api()
                    .change(Request.patch(witness, Map.of("to", "earliest", "topics", List.of(topic))))
                    .orFail();
        }
        world.api()
                .change(Request.post("/topics/" + topic + "/partitions/0/truncate", Map.of("beforeOffset", 1)))
                .orFail();
        Actions.run(world, "pass time=8d");
        // a coordinator ignores a jump of the calendar until it is loaded again
        Actions.run(world, "restart node=each");
        world.site().settle();
        for (String witness : WITNESSES) {
            world.site()
                    .eventually(
                            Rule.CLEANUP,
                            () -> witness + " do not expire",
                            () -> world.api()
                                    .send(Request.get(witness))
                                    .json()
                                    .path("items")
                                    .isEmpty());
        }
        PlainTopics.delete(world.site(), topic);
    }
}
