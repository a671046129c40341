package io.jofka.node.controller.runtime;

import static org.hamcrest.MatcherAssert.assertThat;
import static org.hamcrest.Matchers.contains;
import static org.hamcrest.Matchers.containsInAnyOrder;
import static org.hamcrest.Matchers.empty;
import static org.hamcrest.Matchers.is;

import io.jofka.node.metadata.ImageReplay;
import io.jofka.node.metadata.MetadataCommand.FenceNode;
import io.jofka.node.metadata.MetadataImage;
import io.jofka.node.metadata.MetadataRecord;
import io.jofka.node.metadata.NodeImage;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.junit.jupiter.api.Test;

/** Two brokers, 1 in use and 2 fenced, and a controller that is none, as of index 10; a session is 100 ns. */
final class LivenessTest {
    private static final UUID LIFE = new UUID(1, 1);
    private static final UUID NEW_LIFE = new UUID(1, 2);

    private final Liveness liveness = new Liveness(100, 30);
    private final MetadataImage image = image(false, true);

    private static MetadataImage image(boolean firstFenced, boolean secondFenced) {
        ImageReplay replay = new ImageReplay(MetadataImage.empty());
        replay.replay(new MetadataRecord.NodeRegistered(node(1, true, firstFenced)), 0, 1);
        replay.replay(new MetadataRecord.NodeRegistered(node(2, true, secondFenced)), 1, 1);
        replay.replay(new MetadataRecord.NodeRegistered(node(3, false, false)), 2, 1);
        replay.advance(10, 1);
        return replay.image();
    }

    private static NodeImage node(int id, boolean broker, boolean fenced) {
        return new NodeImage(id, LIFE, broker, true, fenced, "", Map.of(), List.of());
    }

    @Test
    void aSilentNodeIsFencedWhenItsSessionIsOver() {
        liveness.startLeading(1_000);
        liveness.received(1, LIFE, 10, true, 1_050);
        assertThat(liveness.dueFenceChanges(image, 1_150), is(empty()));
        assertThat(liveness.dueFenceChanges(image, 1_151), contains(new FenceNode(1, LIFE, true)));
    }

    @Test
    void aNodeThatServesNoMoreIsFencedAtOnce() {
        liveness.startLeading(0);
        liveness.received(1, LIFE, 10, false, 10);
        assertThat(liveness.dueFenceChanges(image, 11), contains(new FenceNode(1, LIFE, true)));
    }

    @Test
    void aNewLeaderGivesEverybodyAWholeSession() {
        liveness.startLeading(0);
        liveness.received(1, LIFE, 10, true, 10);
        liveness.startLeading(500);
        assertThat(liveness.dueFenceChanges(image, 600), is(empty()));
        assertThat(liveness.dueFenceChanges(image, 601), contains(new FenceNode(1, LIFE, true)));
    }

    @Test
    void theWordOfAnotherLifeCountsNothing() {
        liveness.startLeading(0);
        liveness.received(1, NEW_LIFE, 10, true, 90);
        assertThat(liveness.dueFenceChanges(image, 101), contains(new FenceNode(1, LIFE, true)));
    }

    @Test
    void aFencedNodeIsUsedWhenItIsReadyAndKnowsTheImageThatFencedIt() {
        liveness.startLeading(0);
        liveness.received(1, LIFE, 10, true, 50);
        liveness.received(2, LIFE, 10, false, 50);
        assertThat(liveness.dueFenceChanges(image, 51), is(empty()));
        liveness.received(2, LIFE, 9, true, 52);
        assertThat(liveness.dueFenceChanges(image, 53), is(empty()));
        liveness.received(2, LIFE, 10, true, 54);
        assertThat(liveness.dueFenceChanges(image, 55), contains(new FenceNode(2, LIFE, false)));
    }

    @Test
    void whoMissesAHeartbeatIsAskedAndControllersAreNot() {
        liveness.startLeading(0);
        liveness.received(1, LIFE, 10, true, 1);
        assertThat(liveness.nodesToProbe(image, Set.of(), 31), is(empty()));
        assertThat(liveness.nodesToProbe(image, Set.of(), 32), contains(1));
        liveness.received(1, LIFE, 10, true, 32);
        assertThat(liveness.nodesToProbe(image, Set.of(), 60), is(empty()));
        assertThat(liveness.nodesToProbe(image, Set.of(1), 60), contains(1));
    }

    @Test
    void whoWasNotHeardByANewControllerIsAskedAtOnce() {
        liveness.received(1, LIFE, 10, true, 0);
        liveness.startLeading(1);
        assertThat(liveness.nodesToProbe(image, Set.of(), 1), contains(1));
    }

    @Test
    void whoStaysFencedForASessionIsNamedOnce() {
        MetadataImage bothFenced = image(true, true);
        liveness.startLeading(0);
        assertThat(liveness.dueFenceChanges(bothFenced, 50), is(empty()));
        liveness.received(1, LIFE, 10, false, 140);
        assertThat(liveness.dueFenceChanges(bothFenced, 150), is(empty()));
        assertThat(
                liveness.dueFenceChanges(bothFenced, 151),
                containsInAnyOrder(new FenceNode(1, LIFE, true), new FenceNode(2, LIFE, true)));
        assertThat(liveness.dueFenceChanges(bothFenced, 5_000), is(empty()));
    }
}
