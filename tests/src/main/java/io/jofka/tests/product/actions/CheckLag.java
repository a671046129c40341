package io.jofka.tests.product.actions;

import io.jofka.tests.product.clients.RestMember;
import io.jofka.tests.product.clients.RestReads;
import io.jofka.tests.product.plan.Parameter;
import io.jofka.tests.product.plan.Step;
import io.jofka.tests.product.site.Request;
import io.jofka.tests.product.site.Response;
import io.jofka.tests.product.site.World;

/** Compares the lag of a group with the model, for the topics of its member. */
final class CheckLag extends Action {
    CheckLag() {
        super(Kind.BASIC, 6, Parameter.GROUP);
    }

    @Override
    public void run(World world, Step step) {
        String group = step.text("group");
        RestMember member = RestMember.of(world, group);
        // the lag never waits for a new leader, and then shows an earlier end
        if (!member.hasJoined() || world.site().hasFaults()) {
            return;
        }
        for (String name : member.topics()) {
            world.model().topic(name).ifPresent(topic -> {
                RestReads.awaitEndedTransactions(world, topic);
                Response response = world.api().send(Request.get("/groups/" + group + "/lag"));
                if (response.orFail().path("unavailablePartitions").asInt() == 0) {
                    long lag = response.json()
                            .path("partitions")
                            .valueStream()
                            .filter(partition ->
                                    partition.path("topic").asText().equals(name))
                            .mapToLong(partition -> partition.path("lagRecords").asLong())
                            .sum();
                    world.model().group(group).checkLag(topic, lag);
                }
            });
        }
    }
}
