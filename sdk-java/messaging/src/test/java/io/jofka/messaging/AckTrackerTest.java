package io.jofka.messaging;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.messaging.AckTracker.Delivery;
import io.jofka.sdk.TopicPartition;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

class AckTrackerTest {
    private static final TopicPartition FIRST = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);

    private final AckTracker deliveries = new AckTracker();

    private Delivery deliver(TopicPartition partition, long offset) {
        deliveries.read(partition, offset);
        return deliveries.deliver(partition, offset, offset);
    }

    @Test
    void anOffsetStopsAtTheFirstMessageOfItsPartitionThatIsNotAcknowledged() {
        Delivery five = deliver(FIRST, 5);
        Delivery nine = deliver(FIRST, 9);
        deliveries.settle(nine, true);
        deliveries.settle(deliver(SECOND, 0), true);
        assertThat(deliveries.committable(), is(Map.of(FIRST, 5L, SECOND, 1L)));
        assertThat(deliveries.size(), is(2));
        assertThat(deliveries.unacknowledgedBefore(5), is(Optional.empty()));
        assertThat(deliveries.unacknowledgedBefore(6), is(Optional.of(five)));

        deliveries.settle(five, true);
        assertThat(deliveries.committable(), is(Map.of(FIRST, 10L, SECOND, 1L)));
        assertThat(deliveries.size(), is(0));
    }

    @Test
    void aNackHoldsTheOffsetBackButIsNotWaitedFor() {
        Delivery nacked = deliver(FIRST, 0);
        deliveries.settle(deliver(FIRST, 1), true);
        assertThat(deliveries.awaitsOutcome(Set.of(FIRST)), is(true));
        assertThat(deliveries.awaitsOutcome(Set.of(SECOND)), is(false));

        deliveries.settle(nacked, false);
        assertThat(deliveries.awaitsOutcome(Set.of(FIRST)), is(false));
        assertThat(deliveries.committable(), is(Map.of(FIRST, 0L)));
    }

    @Test
    void anAcknowledgementFromAnEarlierAssignmentCommitsNothing() {
        Delivery earlier = deliver(FIRST, 3);
        deliveries.remove(Set.of(FIRST));
        deliveries.settle(earlier, true);
        assertThat(deliveries.committable(), is(Map.of()));

        deliver(FIRST, 3);
        deliveries.settle(earlier, true);
        assertThat(deliveries.committable(), is(Map.of(FIRST, 3L)));
        assertThat(deliveries.size(), is(1));
    }
}
