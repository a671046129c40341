package io.jofka.node.boot;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.is;

import io.jofka.node.metadata.BareImage;
import io.jofka.node.metadata.NodeImage;
import io.jofka.node.metadata.PartitionImage;
import io.jofka.node.metadata.TopicImage;
import io.jofka.node.sim.SimulatedClock;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.Test;

final class SyncCheckTest {
    private final SimulatedClock clock = new SimulatedClock();
    private List<PartitionImage> partitions = List.of();
    private boolean fenced;
    private final SyncCheck check = new SyncCheck(1, () -> new Image(partitions, fenced), clock, 1_000);

    private record Image(List<PartitionImage> partitions, boolean fenced) implements BareImage {
        @Override
        public Collection<NodeImage> nodes() {
            return List.of(new NodeImage(1, new UUID(0, 1), true, true, fenced, "", Map.of(), List.of()));
        }

        @Override
        public long index() {
            return 1;
        }

        @Override
        public Collection<TopicImage> topics() {
            return List.of(new TopicImage("t", new UUID(0, 1), false, partitions, Map.of(), 0, 0));
        }
    }

    private static PartitionImage partition(int leader, Integer... isr) {
        return new PartitionImage(0, List.of(1, 2), List.of(isr), List.of(), leader, 1, 1);
    }

    @Test
    void aNodeIsReadyOnceItsReplicasAreInSyncAndStaysReady() {
        partitions = List.of(partition(2, 2));
        assertThat(check.isDone(), is(false));
        partitions = List.of(partition(2, 1, 2));
        assertThat(check.isDone(), is(true));
        partitions = List.of(partition(2, 2));
        assertThat(check.isDone(), is(true));
    }

    @Test
    void aFencedNodeIsNotReadyAlthoughItHasNoReplicas() {
        fenced = true;
        assertThat(check.isDone(), is(false));
        fenced = false;
        assertThat(check.isDone(), is(true));
    }

    @Test
    void aPartitionWithoutLeaderDoesNotCount() {
        partitions = List.of(partition(-1, 2));
        assertThat(check.isDone(), is(true));
    }

    @Test
    void theWaitIsLimited() {
        partitions = List.of(partition(2, 2));
        assertThat(check.isDone(), is(false));
        clock.advanceMs(1_000);
        assertThat(check.isDone(), is(true));
    }
}
