package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.model.ReaderFacts;
import io.jofka.tests.product.model.TopicFacts;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.World;
import java.util.List;
import java.util.Optional;

/** Continues to read a topic from the cursor of the last such step. */
final class Follow extends Action {
    /** A cursor, and the topic to which it belongs. */
    private static final class Follower {
        final TopicFacts topic;
        final ReaderFacts facts;
        Optional<String> cursor = Optional.empty();

        Follower(World world, TopicFacts topic) {
            this.topic = topic;
            facts = new ReaderFacts("a cursor", world.calendar());
        }
    }

    Follow() {
        super(Kind.BASIC, 6, Parameter.TOPIC);
    }

    @Override
    public void run(World world, Step step) {
        world.model().topic(step.text("topic")).ifPresent(topic -> {
            String path = "/topics/" + topic.name() + "/records?maxRecords=3";
            List<Follower> followers = world.clients(Follower.class).stream()
                    .filter(follower -> follower.topic.name().equals(topic.name()))
                    .toList();
            if (!followers.isEmpty() && followers.getLast().topic != topic) {
                // its offsets mean nothing in the new topic
                String cursor = followers.getLast().cursor.orElseThrow();
                world.api().send(Request.get(path + "&cursor=" + cursor)).expect(false, ".+");
            }
            Follower follower = followers.stream()
                    .filter(existing -> existing.topic == topic)
                    .findAny()
                    .orElseGet(
                            () -> world.client(Follower.class, "" + world.nextId(), () -> new Follower(world, topic)));
            RestReads.awaitEndedTransactions(world, topic);
            follower.cursor = Optional.of(RestReads.pages(
                    world, path, follower.cursor, page -> RestReads.receive(page, follower.facts, _ -> topic)));
            follower.facts.reachEnd(topic);
        });
    }
}
