package io.jofka.node.groups.coordinator;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.common.Outcome;
import io.jofka.node.groups.message.GroupResponse.Listed;
import io.jofka.node.groups.message.GroupResponse.Listing;
import io.jofka.node.groups.message.GroupState;
import io.jofka.node.groups.message.GroupType;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class GroupListingsTest {
    @Test
    void aGroupWhoseCoordinatorMovesIsListedOnce() {
        Listed group = new Listed("g", GroupType.CONSUMER, GroupState.STABLE, "consumer");
        Outcome<Listing> listing = new Outcome.Ok<>(new Listing(List.of(group)));
        CompletableFuture<Outcome<?>> response = CompletableFuture.completedFuture(listing);
        assertThat(GroupListings.merged(List.of(response, response)).join(), is(listing));
    }
}
