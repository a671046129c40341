package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.KafkaClients;
import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The member of a group leaves, and an administrator moves the offsets of a topic. */
final class ResetGroup extends Action {
    ResetGroup() {
        super(Kind.OPTIONAL, 6, Parameter.GROUP, Parameter.TOPIC, Parameter.required("to", "earliest", "latest"));
    }

    @Override
    public void run(World world, Step step) {
        String group = step.text("group");
        RestMember.of(world, group).leave();
        Optional<TopicFacts> topic = world.model().topic(step.text("topic"));
        topic.ifPresent(facts -> RestReads.awaitEndedTransactions(world, facts));
        KafkaClients.awaitMetadata(world);
        Map<String, Object> body = Map.of("to", step.text("to"), "topics", List.of(step.text("topic")));
        world.api()
                .change(Request.patch("/groups/" + group + "/offsets", body))
                .expect(topic.isPresent(), "unknown-topic-or-partition");
        topic.ifPresent(facts -> world.model().group(group).reset(facts, step.is("to", "latest")));
    }
}
