package io.jofka.tests.product.standby;

import io.jofka.tests.product.clients.PlainTopics;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.Rule;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.Site;
import io.jofka.tests.product.site.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A link with which the active site follows a topic of the other one, while that follows the active site with ACLs and schemas. */
public final class ReverseLink {
    private static final List<String> OPTIONS = List.of("acls", "registry");

    private final World world;
    private final String name;
    private final TopicFacts topic;

    private ReverseLink(World world, TopicFacts topic) {
        this.world = world;
        this.topic = topic;
        name = world.other().name() + Site.REVERSE;
    }

    /** Checks that the link is rejected with either option, and creates it with the defaults. */
    public static ReverseLink create(World world, String purpose) {
        List<TopicFacts> topics = new ArrayList<>();
        world.at(world.other(), () -> topics.add(PlainTopics.create(world, Site.LOCAL + world.nextId(), 1)));
        var link = new ReverseLink(world, topics.getFirst());
        Map<String, Object> spec = Map.of("name", link.name, "purpose", purpose, "topics", List.of(link.topic.name()));
        for (String option : OPTIONS) {
            Map<String, Object> copying = new HashMap<>(spec);
            copying.put(option, true);
            link.send(Request.post("/links", copying)).expect(false, "policy-violation");
        }
        Response created = link.send(Request.post("/links", spec));
        Rule.ANSWER.check(created.isOk() || created.wasRepeated(), created::toString);
        OPTIONS.forEach(option ->
                link.send(Request.patch(link.path(), Map.of(option, true))).expect(false, "policy-violation"));
        return link;
    }

    private String path() {
        return "/links/" + name;
    }

    /** A link rejects a request if its source is slow. */
    private Response send(Request request) {
        List<Response> responses = new ArrayList<>();
        world.site().repeatUntil(() -> String.valueOf(responses.getLast()), () -> {
            responses.add(world.api().change(request));
            return !responses.getLast().problem().equals("precondition-failed");
        });
        return responses.getLast();
    }

    /** Posts a record at the other site, and reads it at the active one. */
    public void copyRecord() {
        world.at(world.other(), () -> PlainTopics.post(world, topic, 0, Rule.ANSWER));
        var comparison = new Comparison(new SiteView(world.other()), new SiteView(world.site()));
        world.site()
                .eventually(
                        Rule.COPIED,
                        () -> topic.name() + " is not copied: " + world.api().get(path()),
                        () -> comparison.ofLogs(topic.name()).isEmpty());
        topic.checkComplete(RestReads.all(world, topic, ""), _ -> true);
    }

    /** Checks that the active site has the rights of the model. */
    public void checkRights() {
        Rule.RIGHTS.check(
                new SiteView(world.site()).rights().equals(world.model().rights()),
                () -> "links in both directions have changed the rights to " + new SiteView(world.site()).rights());
    }

    /** Deletes the link, and the topic at both sites. */
    public void delete() {
        send(Request.patch(path(), Map.of("paused", true))).orFail();
        PlainTopics.delete(world.other(), topic.name());
        world.site()
                .repeatUntil(() -> "the link cannot be deleted: " + world.api().get(path()), () -> {
                    // a round that was under way may create the copy once more
                    PlainTopics.delete(world.site(), topic.name());
                    Response response = world.api().change(Request.delete(path()));
                    return response.isOk() || response.status() == 404;
                });
    }
}
