package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.KafkaClients;
import io.jofka.tests.product.clients.PlainTopics;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.SeenRecord;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.SiteLink;
import java.util.List;
import java.util.Map;

/**
 * Rehearses a failover. Either a topic for that purpose is promoted and deleted, or the copy of a topic in use gets records and commits
 * in a rehearsal, of which nothing may stay.
 */
final class Rehearse extends LinkAction {
    Rehearse() {
        super(4, Parameter.required("by", "promotion", "rehearsal", "rehearsal"), Parameter.TOPIC);
    }

    @Override
    void run(World world, Step step, SiteLink link) {
        link.catchUp();
        if (step.is("by", "promotion")) {
            TopicFacts topic = PlainTopics.create(world, SiteLink.PASSING + world.nextId(), 1);
            link.awaitState(topic.name(), "following");
            var _ = link.promote(Map.of("topics", List.of(topic.name()), "acceptLoss", true));
            world.at(link.target(), () -> PlainTopics.post(world, topic, 0, Rule.MOVED));
            world.sites().forEach(site -> PlainTopics.delete(site, topic.name()));
        } else {
            world.model().topic(step.text("topic")).ifPresent(topic -> rehearse(world, link, topic.copy(topic.name())));
        }
    }

    private static void rehearse(World world, SiteLink link, TopicFacts topic) {
        var _ = link.promote(Map.of("topics", List.of(topic.name()), "rehearsal", true));
        world.at(link.target(), () -> {
            PlainTopics.post(world, topic, 0, Rule.MOVED);
            topic.checkComplete(RestReads.all(world, topic, ""), _ -> true);
            var _ = KafkaClients.consume(
                    world, Site.ADMIN, Map.of("group.id", "early", "group.protocol", "consumer"), consumer -> {
                        consumer.subscribe(List.of(topic.name()));
                        List<SeenRecord> seen = KafkaClients.pollToEnd(consumer, topic);
                        consumer.commitSync();
                        return seen;
                    });
        });
        link.reset(topic.name());
        link.catchUp();
    }
}
