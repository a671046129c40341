package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.KafkaClients;
import io.jofka.tests.product.clients.PlainTopics;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import io.jofka.tests.product.standby.FormerSite;
import io.jofka.tests.product.standby.SiteLink;
import java.util.Optional;

/** After a promotion, a script creates a topic at both sites. It must stay writable at the site that has the link. */
final class DeployTopic extends Action {
    DeployTopic() {
        super(Kind.SITES, 3);
    }

    @Override
    public void run(World world, Step step) {
        Optional<SiteLink> link = SiteLink.of(world);
        if (link.filter(running -> running.hasPromoted() && !running.adopts()).isPresent()) {
            link.get().catchUp();
            world.at(world.other(), () -> deploy(world, link));
        } else if (link.isEmpty() && FormerSite.of(world).isPresent()) {
            world.sites().forEach(Site::settle);
            deploy(world, link);
        }
    }

    private static void deploy(World world, Optional<SiteLink> link) {
        String name = SiteLink.PASSING + world.nextId();
        TopicFacts topic = PlainTopics.create(world, name, 1);
        world.at(world.other(), () -> PlainTopics.create(world, name, 1));
        KafkaClients.awaitMetadata(world);
        String path = "/links/" + world.other().name();
        world.site()
                .eventually(
                        Rule.COPIED,
                        () -> "the link does not decide: " + world.api().get(path),
                        () -> !SiteLink.topic(world.api().get(path), name)
                                .path("state")
                                .asText()
                                .equals("planned"));
        PlainTopics.post(world, topic, 0, Rule.MOVED);
        // a round that still sees the topic at the source would copy it as soon as it is deleted here
        link.ifPresent(running -> running.awaitStateOfRound(name, "skipped"));
        PlainTopics.delete(world.other(), name);
        link.ifPresent(running -> running.awaitStateOfRound(name, ""));
        PlainTopics.delete(world.site(), name);
    }
}
