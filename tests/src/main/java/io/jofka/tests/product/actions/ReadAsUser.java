package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.KafkaClients;
import io.jofka.tests.product.model.Model;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.TopicAuthorizationException;

/** The ordinary user reads a topic, and gets its records exactly if an ACL allows it. */
final class ReadAsUser extends Action {
    ReadAsUser() {
        super(Kind.BASIC, 6, Parameter.TOPIC, Parameter.optional("via", "rest", "kafka", "search"));
    }

    @Override
    public void run(World world, Step step) {
        world.model().topic(step.text("topic")).ifPresent(topic -> {
            boolean isAllowed = world.model().rights().contains(new Model.Right("read", topic.name()));
            boolean isServed = step.is("via", "kafka") ? withKafka(world, topic) : withRest(world, topic, step);
            Rule.RIGHTS.check(
                    isServed == isAllowed,
                    () -> "a read of " + topic.name() + " was " + (isServed ? "served" : "denied"));
        });
    }

    private static boolean withRest(World world, TopicFacts topic, Step step) {
        String path = "/topics/" + topic.name()
                + (step.is("via", "search") ? "/records/latest?key=k1&isolation=readCommitted" : "/records");
        return world.api().send(Request.get(path).as(Site.USER)).status() != 403;
    }

    private static boolean withKafka(World world, TopicFacts topic) {
        return KafkaClients.consume(world, Site.USER, Map.of(), consumer -> {
            TopicPartition first = KafkaClients.partitions(topic).getFirst();
            consumer.assign(List.of(first));
            // an offset beyond the end makes every fetch fail, with one error or the other
            consumer.seek(first, Long.MAX_VALUE);
            try {
                while (consumer.position(first) == Long.MAX_VALUE) {
                    consumer.poll(Duration.ofMillis(20));
                }
                return true;
            } catch (TopicAuthorizationException e) {
                return false;
            }
        });
    }
}
